/** The choice between a card and paying the sellers at pickup. */
import { useId, useState } from 'preact/hooks'
import type { CartBody } from '../../../buyer/api.ts'
import { entries, keepField } from '../entries.ts'

/** `hosted`: by card, on the provider's page. */
export type Way = 'card' | 'hosted' | 'pickup'

const cardWayOf = ({ paymentProvider }: CartBody): Way =>
  paymentProvider === 'stripe' ? 'hosted' : 'card'

/** The card is chosen at first, if there is one. */
export function useWayToPay(seen: CartBody): readonly [Way, (way: Way) => void] {
  const [chosen, setChosen] = useState(entries().fields?.way)
  const choose = (way: Way): void => {
    keepField('way', way)
    setChosen(way)
  }
  const isAtPickup =
    seen.paymentProvider === 'pickup' || (seen.canPayAtPickup && chosen === 'pickup')
  return [isAtPickup ? 'pickup' : cardWayOf(seen), choose]
}

type Props = {
  readonly seen: CartBody
  readonly way: Way
  /** Undefined: a purchase is under way, so the choice is fixed. */
  readonly onChange: ((way: Way) => void) | undefined
}

export function WayToPay({ seen, way, onChange }: Props) {
  const name = useId()
  const options = [
    [cardWayOf(seen), 'Pay now, by card'],
    ['pickup', 'Pay at pickup'],
  ] as const
  return (
    <>
      {seen.canPayAtPickup && seen.paymentProvider !== 'pickup' && (
        <fieldset class="options" disabled={onChange === undefined}>
          <legend>How do you want to pay?</legend>
          {options.map(([value, text]) => (
            <label key={value} class="option">
              <input
                type="radio"
                name={name}
                checked={way === value}
                onChange={() => onChange?.(value)}
              />
              <strong>{text}</strong>
            </label>
          ))}
        </fieldset>
      )}
      {way === 'pickup' && (
        <p>
          You pay {seen.sellers.length > 1 ? 'each shop' : 'the shop'} when you collect your order.
          Nothing is charged now.
        </p>
      )}
    </>
  )
}
