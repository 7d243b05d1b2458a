/** The fields that the dialogs about money have in common. */
import { useState } from 'preact/hooks'
import { NOTE_LENGTH_MAX } from '../../../common/ledger/entries.ts'
import { Field } from '../../kit/components.tsx'
import { exampleAmount, settings } from '../../kit/market.ts'
import { MoneyField, moneyFrom } from '../../kit/money-field.tsx'
import { fieldProblem } from '../../kit/words.ts'

type TypedAmount = {
  readonly text: string
  readonly setText: (text: string) => void
  /** In minor units. Undefined unless the text is an amount above 0. */
  readonly amount: number | undefined
}

export function useAmount(first = ''): TypedAmount {
  const [text, setText] = useState(first)
  return { text, setText, amount: moneyFrom(text)?.amount }
}

type AmountProps = {
  readonly typed: TypedAmount
  readonly error: unknown
  /** In the request. */
  readonly name?: string
  readonly label?: string
  readonly hint?: string
}

export function AmountField({
  typed,
  error,
  name = 'amount',
  label = 'Amount',
  hint,
}: AmountProps) {
  // What is half typed is not wrong yet.
  const isWrong = typed.amount === undefined && !/^\s*(0*|\d+[.,]0*)$/.test(typed.text)
  const advice = `Enter an amount above 0, like ${exampleAmount(1999)}.`
  return (
    <MoneyField
      label={`${label} in ${settings.currency}`}
      value={typed.text}
      hint={hint}
      problem={isWrong ? advice : fieldProblem(error, name)}
      onText={typed.setText}
    />
  )
}

const labels = { reference: 'Bank reference', reason: 'Reason' }

type LineProps = {
  readonly name: keyof typeof labels
  readonly error: unknown
  readonly hint: string
}

/** A line that goes into a ledger. */
export function LineField({ name, error, hint }: LineProps) {
  return (
    <Field
      {...{ name, hint }}
      label={labels[name]}
      required
      dir="auto"
      autocomplete="off"
      maxLength={NOTE_LENGTH_MAX}
      problem={fieldProblem(error, name)}
    />
  )
}

/** Stands in place of the fields while `useOnce` has an earlier request. */
export function Unanswered({ what }: { readonly what: string }) {
  return (
    <p>
      Your {what} has had no answer yet. Try again to find out whether it went through. That cannot
      make it happen twice.
    </p>
  )
}
