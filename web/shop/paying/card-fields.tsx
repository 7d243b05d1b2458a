/** The card for the mock payment service. With a provider's own page, the shop sees no card. */
import type { Card } from '../../../common/card.ts'
import { type CardBehaviour, testCards } from '../../../payment-soap/card.ts'
import { Field, Notice, Select } from '../../kit/components.tsx'
import { fieldProblem } from '../../kit/words.ts'

const declines = {
  CARD_DECLINED: 'Declined',
  INSUFFICIENT_FUNDS: 'Declined: insufficient funds',
  EXPIRED_CARD: 'Declined: expired',
  INCORRECT_SECURITY_CODE: 'Declined: wrong security code',
  PROCESSING_ERROR: 'Declined: error at the bank',
}
const approvals = {
  approve: 'Approved',
  'approve slowly': 'Approved, but slowly',
  'approve silently': 'Approved, but the answer is lost',
}

const whatHappens = (card: CardBehaviour): string =>
  card.kind === 'decline' ? declines[card.reason] : approvals[card.kind]
const inFours = (number: string): string => number.replace(/\d{4}(?=\d)/g, '$& ')
const cardOptions = [...testCards].map(
  ([number, card]) => [inFours(number), `${whatHappens(card)} (…${number.slice(-4)})`] as const,
)

/** A buyer who has signed up with an address has no name. */
export const testCardOf = (name: string): Card => ({
  name: name || 'Test Buyer',
  number: cardOptions[0]?.[0] ?? '',
  expiration: `12/${(new Date().getFullYear() + 3) % 100}`,
  securityCode: '123',
})

type Props = {
  readonly card: Card
  /** Of the last try. */
  readonly error: unknown
  readonly onChange: (card: Card) => void
}

export function CardFields({ card, error, onChange }: Props) {
  const field = (name: keyof Card) => ({
    value: card[name],
    required: true,
    problem: fieldProblem(error, `card.${name}`),
    onInput: (event: { currentTarget: HTMLInputElement }) =>
      onChange({ ...card, [name]: event.currentTarget.value }),
  })
  return (
    <>
      <Notice tone="plain">Test mode: no card is charged. Do not enter a real card.</Notice>
      <Select
        label="Test card"
        value={cardOptions.some(([number]) => number === card.number) ? card.number : ''}
        options={[...cardOptions, ['', 'Another card']]}
        onChange={(number) => onChange({ ...card, number })}
      />
      <Field label="Card number" inputMode="numeric" autocomplete="off" {...field('number')} />
      <Field label="Name on card" dir="auto" autocomplete="off" {...field('name')} />
      <div class="pair">
        <Field label="Expires (MM/YY)" autocomplete="off" {...field('expiration')} />
        <Field
          label="Security code"
          inputMode="numeric"
          autocomplete="off"
          {...field('securityCode')}
        />
      </div>
    </>
  )
}
