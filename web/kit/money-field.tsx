/** The field in which money is typed. It reads amounts as the import does, and asks when in doubt. */
import type { ComponentProps } from 'preact'
import { useRef } from 'preact/hooks'
import type { Money } from '../../common/money.ts'
import { readTypedAmount } from '../../seller/import/read/values/numbers.ts'
import { Button, Field } from './components.tsx'
import { amountText, moneyText, settings } from './market.ts'

/** In minor units, 0 or more. Undefined: the text is no amount, or the field asks about it. */
export function amountFrom(text: string): number | undefined {
  const typed = readTypedAmount(text, settings)
  return typed.kind === 'amount' ? typed.amount : undefined
}

/** Undefined unless it is a price, and so above 0. */
export function moneyFrom(text: string): Money | undefined {
  const amount = amountFrom(text)
  return amount ? { amount, currency: settings.currency } : undefined
}

type PassedOn = 'aria-label' | 'placeholder' | 'required' | 'readOnly' | 'onBlur' | 'onKeyDown'

type Props = Pick<ComponentProps<typeof Field>, 'label' | 'hint' | 'problem' | PassedOn> & {
  readonly value: string
  readonly onText: (text: string) => void
  /** Gets the reading that was chosen, as a text that has only one. Default: `onText`. */
  readonly onChoice?: (text: string) => void
}

/** `problem` gives way to what the field finds. A text that is no number may just be half typed. */
export function MoneyField({ onText, onChoice = onText, problem, ...field }: Props) {
  const box = useRef<HTMLDivElement>(null)
  const typed = readTypedAmount(field.value, settings)
  const choose = (amount: number): void => {
    // The button is about to go away, and the keyboard would lose its place.
    box.current?.querySelector('input')?.focus()
    onChoice(amountText(amount))
  }
  return (
    <div ref={box}>
      <Field
        inputMode="decimal"
        autocomplete="off"
        {...field}
        problem={'message' in typed ? typed.message : problem}
        onInput={(event) => onText(event.currentTarget.value)}
      />
      {typed.kind === 'ambiguous' && (
        <div class="readings">
          {typed.readings.map(({ amount, isRounded }) => (
            <Button key={amount} onClick={() => choose(amount)}>
              {moneyText({ amount })}
              {isRounded && ' (rounded)'}
            </Button>
          ))}
        </div>
      )}
    </div>
  )
}
