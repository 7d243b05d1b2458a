/** The form for what receipts say about their issuer: a seller, or the marketplace itself. */
import { useState } from 'preact/hooks'
import { legalLimits } from '../../../common/ledger/payouts.ts'
import { parsePercent, percentOf } from '../../../common/ledger/rates.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { Button, Field, Form, Notice, TextArea } from '../components.tsx'
import { toast } from '../frame.tsx'
import { useAction } from '../loading.tsx'
import { fieldProblem, formProblem } from '../words.ts'

type Details = {
  readonly name: string
  readonly addressLines: string[]
  readonly taxId: string
  readonly taxPercent: number
}

type Draft = Readonly<Record<keyof Details, string>>

const draftOf = (details: Details | null): Draft => ({
  name: details?.name ?? '',
  addressLines: details?.addressLines.join('\n') ?? '',
  taxId: details?.taxId ?? '',
  taxPercent: String(details?.taxPercent ?? ''),
})

/** Throws what a server would, if the rate cannot be read. */
function detailsFrom({ name, addressLines, taxId, taxPercent }: Draft): Details {
  const taxPpm = parsePercent(taxPercent.replace(',', '.').replace('%', '').trim())
  if (taxPpm === undefined) {
    const message = 'Enter it like 20 or 8.875, from 0 to 100'
    throw new ApiProblem(400, { errors: [{ path: 'taxPercent', message }] })
  }
  const lines = addressLines.split('\n').map((line) => line.trim())
  return {
    name: name.trim(),
    addressLines: lines.filter(Boolean),
    taxId: taxId.trim(),
    taxPercent: percentOf(taxPpm),
  }
}

type Props = {
  /** Null: none have been entered. */
  readonly details: Details | null
  readonly save: (details: Details) => Promise<unknown>
}

export function LegalDetailsForm({ details, save }: Props) {
  const [saved, setSaved] = useState(() => draftOf(details))
  const [draft, setDraft] = useState(saved)
  const { isBusy, error, run } = useAction()
  const submit = () =>
    run(async () => {
      await save(detailsFrom(draft))
      setSaved(draft)
      toast('The legal details are saved. Receipts have them from the next sale on.')
    })
  const field = (name: keyof Draft) => ({
    value: draft[name],
    problem: fieldProblem(error, name),
    onInput: (event: { currentTarget: { value: string } }) =>
      setDraft({ ...draft, [name]: event.currentTarget.value }),
  })
  const problem = formProblem(error)
  return (
    <Form onSubmit={submit}>
      <Field label="Legal name" dir="auto" required {...field('name')} />
      <TextArea
        label="Address"
        dir="auto"
        rows={3}
        required
        hint={`As on an envelope, in at most ${legalLimits.lines} lines.`}
        {...field('addressLines')}
      />
      <div class="pair">
        <Field label="Tax ID" hint="Optional, such as a VAT number." {...field('taxId')} />
        <Field
          label="Tax rate in %"
          inputMode="decimal"
          required
          hint="0 if there is no tax."
          {...field('taxPercent')}
        />
      </div>
      <p class="muted">
        Prices and shipping include the tax, so this rate changes no price. It counts in every
        country, and for every item that has no tax rate of its own.
      </p>
      {problem && <Notice tone="bad">{problem}</Notice>}
      <div class="row">
        <Button type="submit" look="primary" isBusy={isBusy}>
          Save legal details
        </Button>
        {draft !== saved && <span class="muted">You have unsaved changes.</span>}
      </div>
    </Form>
  )
}
