/** The form for an address. The browser holds its values, so no autofill can go unnoticed. */
import table from 'virtual:address-table'
import { useEffect, useId, useMemo, useRef, useState } from 'preact/hooks'
import type { DeliveryRequest } from '../../../buyer/api.ts'
import type { Address } from '../../../common/orders/address.ts'
import { Button, Field, Notice } from '../../kit/components.tsx'
import { countryOptions } from '../../kit/orders.tsx'
import { fieldProblem, listed } from '../../kit/words.ts'
import { type Draft, entries, keep } from '../entries.ts'
import { type FieldRule, missingIn, rulesFor } from './address-rules.ts'

type Props = {
  /** What it begins with, unless something has been typed since. */
  readonly given: Draft | undefined
  readonly isBusy: boolean
  /** Of the last try. */
  readonly error: unknown
  readonly onSubmit: (to: DeliveryRequest) => void
  /** Missing if there is no other address to go back to. */
  readonly onCancel: (() => void) | undefined
}

const typedInto = (form: HTMLFormElement): Draft => Object.fromEntries(new FormData(form))

function addressOf({ contact: _, replaces: _id, ...typed }: Draft): Address {
  const { name = '', line1 = '', city = '', country = '' } = typed
  return { ...typed, name, line1, city, country }
}

const isSameCode = (one: Draft, other: Draft | undefined): boolean =>
  one.country === other?.country && one.postalCode === other?.postalCode

const asked = ({ label, isRequired }: FieldRule) => ({
  label: isRequired ? label : `${label} (optional)`,
  required: isRequired,
  // Browsers take a space for a value.
  pattern: isRequired ? '.*\\S.*' : undefined,
})

export function AddressForm({ given, isBusy, error, onSubmit, onCancel }: Props) {
  const [initial] = useState(() => entries().draft ?? given ?? {})
  const form = useRef<HTMLFormElement>(null)
  const [typed, setTyped] = useState<Draft>(initial)
  /** A region that was autofilled or remembered stays visible, also where addresses have none. */
  const [hadRegion, setHadRegion] = useState(Boolean(initial.region))
  /** What was submitted with a doubtful postal code. The second time, the buyer is believed. */
  const [doubted, setDoubted] = useState<Draft>()
  const { region, postalCode } = rulesFor(typed.country ?? '', table)
  const doubt = isSameCode(typed, doubted) ? postalCode.doubt(typed.postalCode ?? '') : undefined
  useEffect(() => {
    if (error || doubted) form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
  }, [error, doubted])
  function read(from: HTMLFormElement): Draft {
    const now = typedInto(from)
    keep({ draft: now })
    setTyped(now)
    if (now.region) setHadRegion(true)
    return now
  }
  function submit(from: HTMLFormElement): void {
    const now = read(from)
    const rules = rulesFor(now.country ?? '', table)
    if (rules.postalCode.doubt(now.postalCode ?? '') && !isSameCode(now, doubted)) setDoubted(now)
    else onSubmit({ address: addressOf(now), contact: now.contact, replaces: now.replaces })
  }
  const field = (name: keyof Draft, token: string) =>
    ({
      name,
      autocomplete: `shipping ${token}`,
      dir: 'auto',
      spellcheck: false,
      defaultValue: initial[name] ?? '',
      problem: fieldProblem(error, name === 'contact' ? name : `address.${name}`),
    }) as const
  const code = field('postalCode', 'postal-code')
  const lacks = given?.country ? missingIn(addressOf(given), table) : []
  return (
    <form
      ref={form}
      class="stack"
      aria-label="Address"
      onInput={({ currentTarget }) => read(currentTarget)}
      // Some password managers send only this event.
      onChange={({ currentTarget }) => read(currentTarget)}
      onSubmit={(event) => {
        event.preventDefault()
        submit(event.currentTarget)
      }}
    >
      {lacks.length > 0 && (
        <Notice tone="warning">Please complete this address. Missing: {listed(lacks)}.</Notice>
      )}
      {initial.replaces && <input type="hidden" name="replaces" value={initial.replaces} />}
      <Field label="Full name" required {...field('name', 'name')} />
      <Country initial={initial.country} />
      <Field label="Street address" required {...field('line1', 'address-line1')} />
      <Field label="Apartment, floor or company (optional)" {...field('line2', 'address-line2')} />
      <Field label="City" required {...field('city', 'address-level2')} />
      {(region.isUsual || hadRegion) && (
        <Field {...asked(region)} {...field('region', 'address-level1')} />
      )}
      <Field {...asked(postalCode)} {...code} problem={code.problem ?? doubt} />
      <Field
        label="Phone or email (optional)"
        hint="For the carrier."
        {...field('contact', 'tel')}
      />
      <div class="row grown">
        <Button type="submit" look="primary" isBusy={isBusy}>
          {doubt ? 'Use this address anyway' : 'Use this address'}
        </Button>
        {onCancel && <Button onClick={onCancel}>Back</Button>}
      </div>
    </form>
  )
}

/** It guesses nothing: a browser's language says little about where its owner lives. */
function Country({ initial }: { readonly initial: string | undefined }) {
  const id = useId()
  const options = useMemo(
    () =>
      countryOptions().map(([code, name]) => (
        <option key={code} value={code} selected={code === initial}>
          {name}
        </option>
      )),
    [initial],
  )
  return (
    <div class="field">
      <label for={id}>Country</label>
      <select id={id} name="country" autocomplete="shipping country" required>
        <option value="">Choose …</option>
        {options}
      </select>
    </div>
  )
}
