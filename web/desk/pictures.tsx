/** Choosing the picture of an item. */
import { Camera } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { whenPicked } from '../kit/files.tsx'

type Props = {
  readonly label: string
  readonly isBusy?: boolean
  readonly onPick: (file: File) => void
  /** The present picture. */
  readonly children: ComponentChildren
}

/** A click opens the choice of files. One can also drop a file on it. */
export function PictureInput({ label, isBusy, onPick, children }: Props) {
  return (
    <div class="picture-input" title={label}>
      {children}
      <span class="mark">{isBusy ? <span class="spinner" /> : <Camera size={14} />}</span>
      <input type="file" accept="image/*" aria-label={label} onChange={whenPicked(onPick)} />
    </div>
  )
}
