/** A card with a picture of the marketplace, which the operator can replace or remove. */
import { ImageUp, Trash2 } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { Button } from '../../kit/components.tsx'
import { PictureButton } from '../../kit/files.tsx'
import { toast } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { capitalized } from '../../kit/words.ts'
import { Problem } from '../parts/action.tsx'
import { Card } from '../parts/layout.tsx'

type Props = {
  readonly name: 'logo' | 'picture'
  readonly isThere: boolean
  /** Without a file, it removes the picture. */
  readonly save: (file?: File) => Promise<unknown>
  readonly children: ComponentChildren
}

export function PictureCard({ name, isThere, save, children }: Props) {
  const { isBusy, error, run } = useAction()
  const change = (file?: File) =>
    run(async () => {
      await save(file)
      toast(`The ${name} is ${file ? 'saved' : 'removed'}.`)
    })
  return (
    <Card title={capitalized(name)}>
      {children}
      <Problem error={error} />
      <div class="row">
        <PictureButton
          text="Choose a picture"
          input={{ 'aria-label': `File of the ${name}` }}
          icon={ImageUp}
          isBusy={isBusy}
          onPick={change}
        />
        {isThere && (
          <Button look="quiet" icon={Trash2} onClick={() => change()}>
            Remove the {name}
          </Button>
        )}
      </div>
    </Card>
  )
}
