/** Whether an item is on sale, and the buttons with which its seller decides that. */
import { useRef } from 'preact/hooks'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { Badge, Button } from '../../kit/components.tsx'

type Offer = Pick<ItemBody, 'hidden' | 'isDraft' | 'doubts' | 'onHoliday' | 'quantity'>

export const doubtsText = (doubts: NonNullable<Offer['doubts']>): string =>
  doubts.map((field) => (field === 'price' ? 'price' : 'stock')).join(' and ')

/** A draft can be hidden or sold out, too. Then it has both. */
export function Status({ item }: { readonly item: Offer }) {
  const { hidden, isDraft, doubts, onHoliday, quantity } = item
  const isActive = !hidden && !isDraft && !onHoliday && quantity > 0
  return (
    <span class="item-status">
      {isActive && <Badge tone="good">Active</Badge>}
      {hidden && <Badge tone="bad">Hidden</Badge>}
      {isDraft && <Badge>Draft</Badge>}
      {doubts && <Badge tone="warning">Check {doubtsText(doubts)}</Badge>}
      {onHoliday && <Badge>On holiday</Badge>}
      {quantity === 0 && <Badge tone="warning">Sold out</Badge>}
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
