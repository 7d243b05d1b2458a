/** The form for an address. The browser holds its values, so no autofill can go unnoticed. */
import { useEffect, useId, useMemo, useRef, useState } from 'preact/hooks'
import type { DeliveryRequest } from '../../../buyer/api.ts'
import { Button, Field } from '../../kit/components.tsx'
import { countryOptions } from '../../kit/orders.tsx'
import { fieldProblem } from '../../kit/words.ts'
import { type Draft, keepDraft, keptDraft } from './draft.ts'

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

function requestOf({ contact, ...typed }: Draft): DeliveryRequest {
  const { name = '', line1 = '', city = '', country = '' } = typed
  return { address: { ...typed, name, line1, city, country }, contact }
}

export function AddressForm({ given, isBusy, error, onSubmit, onCancel }: Props) {
  const [initial] = useState(() => keptDraft() ?? given ?? {})
  const form = useRef<HTMLFormElement>(null)
  useEffect(() => {
    if (error) form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
  }, [error])
  const field = (name: keyof Draft, token: string) =>
    ({
      name,
      autocomplete: `shipping ${token}`,
      dir: 'auto',
      spellcheck: false,
      defaultValue: initial[name] ?? '',
      problem: fieldProblem(error, name === 'contact' ? name : `address.${name}`),
    }) as const
  return (
    <form
      ref={form}
      class="stack"
      aria-label="Address"
      onInput={({ currentTarget }) => keepDraft(typedInto(currentTarget))}
      onSubmit={(event) => {
        event.preventDefault()
        onSubmit(requestOf(typedInto(event.currentTarget)))
      }}
    >
      <Field label="Full name" required {...field('name', 'name')} />
      <Field label="Street address" required {...field('line1', 'address-line1')} />
      <Field label="Apartment, floor or company (optional)" {...field('line2', 'address-line2')} />
      <Field label="City" required {...field('city', 'address-level2')} />
      <div class="pair">
        <Field label="Region (if any)" {...field('region', 'address-level1')} />
        <Field label="Postal code (if any)" {...field('postalCode', 'postal-code')} />
      </div>
      <Country initial={initial.country} />
      <Field
        label="Phone or email (optional)"
        hint="For the carrier."
        {...field('contact', 'tel')}
      />
      <div class="row grown">
        <Button type="submit" look="primary" isBusy={isBusy}>
          Use this address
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
