/** The options of a new listing, and a row for each of its variants. */
import { Plus, X } from 'lucide-preact'
import { codeDetails, inheritedDetails } from '../../../common/item-details.ts'
import { OPTIONS_MAX, type Option, optionsText } from '../../../common/listings.ts'
import { Button, Check, Field } from '../../kit/components.tsx'
import { MoneyField } from '../../kit/money-field.tsx'
import { fieldProblem, isolated } from '../../kit/words.ts'
import type { Draft } from './draft.ts'
import { fieldLabel } from './fields.tsx'
import {
  combinationsOf,
  type Plan,
  planProblem,
  type Row,
  type RowField,
  rowKey,
  rowPath,
  type TypedOption,
} from './plan.ts'

type Props = {
  readonly plan: Plan
  /** Has the price, the units and the tax rate for rows that give none. */
  readonly pattern: Draft
  readonly error: unknown
  onChange(plan: Plan): void
  onOptions(options: readonly TypedOption[]): void
}

export const codeFields: readonly RowField[] = ['sku', ...codeDetails]
export const rowFields: readonly RowField[] = [
  'price',
  'quantity',
  ...inheritedDetails,
  ...codeFields,
]

const examples = [
  ['Size', 'S, M, L'],
  ['Colour', 'Blue, Sand'],
  ['Material', 'Linen, Cotton'],
]

export function PlanFields(props: Props) {
  const { plan, onOptions } = props
  const { options } = plan
  const combinations = combinationsOf(plan)
  const add = () => onOptions([...options, { name: '', values: '' }])
  return (
    <>
      {options.map((option, place) => (
        <OptionFields key={place} option={option} place={place} {...props} />
      ))}
      {options.length < OPTIONS_MAX && (
        <div class="row">
          <Button icon={Plus} onClick={add}>
            Add an option
          </Button>
        </div>
      )}
      {combinations.length > 0 ? (
        <ul class="lines" aria-label="Each variant">
          {combinations.map((one) => (
            <VariantRow key={rowKey(one)} options={one} {...props} />
          ))}
        </ul>
      ) : (
        options.length > 0 && <p class="muted">{planProblem(plan)}</p>
      )}
    </>
  )
}

function OptionFields(props: Props & { readonly option: TypedOption; readonly place: number }) {
  const { plan, error, onOptions, option, place } = props
  const [name, values] = examples[place] ?? []
  const typed = (field: keyof TypedOption) => ({
    value: option[field],
    required: true,
    onInput: ({ currentTarget: { value } }: { currentTarget: HTMLInputElement }) =>
      onOptions(plan.options.with(place, { ...option, [field]: value })),
  })
  const ofAll = place === plan.options.length - 1 ? fieldProblem(error, 'options') : undefined
  const ofValues = fieldProblem(error, `options.${place}.value`)
  const isOwn = plan.options.some((_, any) => fieldProblem(error, `options.${any}`))
  return (
    <div class="option">
      <Field
        label={`Option ${place + 1}`}
        dir="auto"
        placeholder={name}
        problem={isOwn ? fieldProblem(error, `options.${place}.name`) : ofAll}
        {...typed('name')}
      />
      <Field
        label={`Values of option ${place + 1}`}
        dir="auto"
        placeholder={values}
        hint="With a comma and a space between them."
        problem={ofValues}
        {...typed('values')}
      />
      <Button
        look="quiet"
        icon={X}
        label={`Remove option ${place + 1}`}
        onClick={() => onOptions(plan.options.toSpliced(place, 1))}
      />
    </div>
  )
}

function VariantRow(props: Props & { readonly options: readonly Option[] }) {
  const { plan, pattern, error, onChange, options } = props
  const key = rowKey(options)
  const row = plan.rows[key] ?? {}
  const name = optionsText(options)
  const change = (changed: Row): void =>
    onChange({ ...plan, rows: { ...plan.rows, [key]: { ...row, ...changed } } })
  const bound = (field: RowField) => ({
    label: fieldLabel(field),
    'aria-label': `${fieldLabel(field)} of ${isolated(name)}`,
    value: row[field] ?? '',
    problem: fieldProblem(error, rowPath(options, field)),
    ...(!codeFields.includes(field) && {
      placeholder: pattern[field],
      inputMode: 'decimal' as const,
    }),
  })
  return (
    <li class="variant-row">
      <Check
        label={<bdi>{name}</bdi>}
        isOn={!row.isLeftOut}
        onChange={(isOn) => change({ isLeftOut: !isOn })}
      />
      {row.isLeftOut ? (
        <small class="muted">Unavailable</small>
      ) : (
        <div class="variant-fields">
          <MoneyField {...bound('price')} onText={(price) => change({ price })} />
          {rowFields
            .filter((field) => field !== 'price')
            .map((field) => (
              <Field
                key={field}
                {...bound(field)}
                onInput={(event) => change({ [field]: event.currentTarget.value })}
              />
            ))}
        </div>
      )}
    </li>
  )
}
