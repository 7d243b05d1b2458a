/** Whether an item is on sale, and the buttons with which its seller decides that. */
import { useRef } from 'preact/hooks'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { Badge, Button } from '../../kit/components.tsx'

type Offer = Pick<ItemBody, 'hidden' | 'isDraft' | 'quantity'>

/** A draft can be hidden, too. Then it has both. */
export function Status({ item: { hidden, isDraft, quantity } }: { readonly item: Offer }) {
  const isPublished = !hidden && !isDraft
  return (
    <span class="item-status">
      {hidden && <Badge tone="bad">Hidden</Badge>}
      {isDraft && <Badge>Draft</Badge>}
      {isPublished &&
        (quantity > 0 ? (
          <Badge tone="good">On sale</Badge>
        ) : (
          <Badge tone="warning">Sold out</Badge>
        ))}
    </span>
  )
}

type ButtonsProps = {
  /** Which of the two comes first. Enter in a field presses that one. */
  readonly isDraftFirst: boolean
  readonly isBusy: boolean
  readonly canSave: boolean
  readonly canPublish: boolean
}

/** "Publish" and "Save as draft", which both submit their form. `wantsDraft` says which has. */
export function usePublishing() {
  const pressed = useRef<'draft' | 'publish'>('draft')
  function buttons({ isDraftFirst, isBusy, canSave, canPublish }: ButtonsProps) {
    const button = (own: 'draft' | 'publish', text: string, isOn: boolean) => (
      <Button
        key={own}
        type="submit"
        look={own === (canPublish ? 'publish' : 'draft') ? 'primary' : 'plain'}
        isBusy={isBusy && pressed.current === own}
        isOff={isBusy || !isOn}
        onClick={() => {
          pressed.current = own
        }}
      >
        {text}
      </Button>
    )
    const both = [
      button('draft', 'Save as draft', canSave),
      button('publish', 'Publish', canPublish),
    ]
    return isDraftFirst ? both : both.toReversed()
  }
  return { buttons, wantsDraft: (): boolean => pressed.current === 'draft' }
}
