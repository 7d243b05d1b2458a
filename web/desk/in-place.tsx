/** A value that is changed where it stands. Enter or leaving the field saves it, Escape does not. */
import { useState } from 'preact/hooks'
import { Field } from '../kit/components.tsx'
import { useAction } from '../kit/loading.tsx'
import { isUndecided, problemText } from '../kit/words.ts'

type Props = {
  readonly label: string
  /** Whose value it is, for screen readers. */
  readonly of: string
  readonly value: string
  readonly isOff?: boolean
  /** `seen`: the value when the typing began. Rejects with what is wrong. */
  readonly save: (typed: string, seen: string) => Promise<void>
}

export function InPlace({ label, of, value, isOff = false, save }: Props) {
  const [draft, setDraft] = useState<{ readonly typed: string; readonly seen: string }>()
  const [isSaved, setSaved] = useState(false)
  // It may have been saved. Saving the same draft again could add its units twice.
  const { isBusy, error, run } = useAction((error) => isUndecided(error) && setDraft(undefined))
  const submit = () =>
    draft &&
    run(async () => {
      if (draft.typed.trim() !== draft.seen) {
        await save(draft.typed.trim(), draft.seen)
        setSaved(true)
      }
      setDraft(undefined)
    })
  const undecided = isUndecided(error) ? 'No answer. Check whether it was saved.' : undefined
  return (
    <Field
      label={label}
      aria-label={`${label} of ${of}`}
      inputMode="decimal"
      value={draft?.typed ?? value}
      readOnly={isBusy || isOff}
      hint={isBusy ? 'Saving …' : isSaved ? 'Saved.' : undefined}
      problem={undecided ?? (error !== undefined && draft ? problemText(error) : undefined)}
      onInput={(event) => {
        setSaved(false)
        setDraft({ typed: event.currentTarget.value, seen: draft?.seen ?? value })
      }}
      onBlur={submit}
      onKeyDown={({ key }) => {
        if (key === 'Enter') submit()
        if (key === 'Escape') setDraft(undefined)
      }}
    />
  )
}
