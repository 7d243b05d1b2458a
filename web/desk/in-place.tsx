/** A value that is changed where it stands. Enter or leaving the field saves it, Escape does not. */
import { useState } from 'preact/hooks'
import { Field } from '../kit/components.tsx'
import { useAction } from '../kit/loading.tsx'
import { MoneyField } from '../kit/money-field.tsx'
import { isUndecided, problemText } from '../kit/words.ts'

type Props = {
  readonly label: string
  /** Whose value it is, for screen readers. */
  readonly of: string
  readonly value: string
  readonly isOff?: boolean
  /** An ambiguous amount is asked about. `save` must reject it, as `moneyFrom` does. */
  readonly isMoney?: boolean
  /** `seen`: the value when the typing began. Rejects with what is wrong. */
  readonly save: (typed: string, seen: string) => Promise<void>
}

export function InPlace({ label, of, value, isOff = false, isMoney = false, save }: Props) {
  const [draft, setDraft] = useState<{ readonly typed: string; readonly seen: string }>()
  const [isSaved, setSaved] = useState(false)
  // It may have been saved. Saving the same draft again could add its units twice.
  const { isBusy, error, run } = useAction((error) => isUndecided(error) && setDraft(undefined))
  const submit = (now = draft) =>
    now &&
    run(async () => {
      if (now.typed.trim() !== now.seen) {
        await save(now.typed.trim(), now.seen)
        setSaved(true)
      }
      setDraft(undefined)
    })
  const type = (typed: string) => {
    const now = { typed, seen: draft?.seen ?? value }
    setSaved(false)
    setDraft(now)
    return now
  }
  const undecided = isUndecided(error) ? 'No answer. Check whether it was saved.' : undefined
  const field = {
    label,
    'aria-label': `${label} of ${of}`,
    value: draft?.typed ?? value,
    readOnly: isBusy || isOff,
    hint: isBusy ? 'Saving …' : isSaved ? 'Saved.' : undefined,
    problem: undecided ?? (error !== undefined && draft ? problemText(error) : undefined),
    onBlur: () => submit(),
    onKeyDown({ key }: KeyboardEvent) {
      if (key === 'Enter') submit()
      if (key === 'Escape') setDraft(undefined)
    },
  }
  return isMoney ? (
    <MoneyField {...field} onText={type} onChoice={(text) => submit(type(text))} />
  ) : (
    <Field {...field} inputMode="decimal" onInput={(event) => type(event.currentTarget.value)} />
  )
}
