/** Choosing files from the device. */
import type { LucideIcon } from 'lucide-preact'
import { useRef } from 'preact/hooks'
import { Button } from './components.tsx'

type OnPick = (first: File, all: readonly File[]) => void

/** The `onChange` of a file input. It empties the input, so that a file can be chosen again. */
export function whenPicked(onPick: OnPick) {
  return ({ currentTarget: input }: { readonly currentTarget: HTMLInputElement }): void => {
    const files = [...(input.files ?? [])]
    input.value = ''
    if (files[0] !== undefined) onPick(files[0], files)
  }
}

type Props = {
  readonly text: string
  readonly icon?: LucideIcon
  readonly isBusy?: boolean
  readonly onPick: OnPick
  /** Attributes of the hidden input. */
  readonly input: { 'aria-label'?: string; multiple?: true; webkitdirectory?: true }
}

/** Opens the choice of pictures. A browser's own button says "Choose File" for a folder, too. */
export function PictureButton({ text, input, onPick, ...button }: Props) {
  const ref = useRef<HTMLInputElement>(null)
  return (
    <>
      <input
        ref={ref}
        type="file"
        accept="image/*"
        hidden
        onChange={whenPicked(onPick)}
        {...input}
      />
      <Button {...button} onClick={() => ref.current?.click()}>
        {text}
      </Button>
    </>
  )
}
