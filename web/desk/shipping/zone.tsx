/** One zone of the shipping terms: its countries or postcodes, and its postage. */
import { Trash2 } from 'lucide-preact'
import { OTHER_COUNTRIES, postageIn } from '../../../common/orders/shipping.ts'
import { Button, Select, TextArea } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { MoneyField } from '../../kit/money-field.tsx'
import { countryOptions } from '../../kit/orders.tsx'
import { countriesText } from './countries.tsx'
import {
  type AmountName,
  amountProblem,
  postcodesProblem,
  ratesFrom,
  type ZoneDraft,
} from './draft.ts'

const labels: readonly (readonly [AmountName, string])[] = [
  ['first', 'First item'],
  ['further', 'Each additional item'],
  ['freeFrom', 'Free shipping over'],
]

type Props = {
  readonly zone: ZoneDraft
  readonly number: number
  readonly isAlone: boolean
  readonly showsProblems: boolean
  /** What the server has said about a field. */
  readonly refusalOf: (name: AmountName) => string | undefined
  readonly onChange: (zone: ZoneDraft) => void
  readonly onCountries: () => void
  readonly onRemove: () => void
}

export function Zone(props: Props) {
  const { zone, number, showsProblems, onChange } = props
  const countries = countriesText(zone.countries, props.isAlone)
  const isLocal = zone.postcodes !== undefined
  const hasOneCountry = zone.countries.length === 1 && zone.countries[0] !== OTHER_COUNTRIES
  return (
    <section class="card stack" aria-label={`Zone ${number}`}>
      <div class="zone-head">
        <h3 class={countries === '' && showsProblems ? 'bad-text' : ''}>
          {isLocal ? 'Local delivery' : countries || 'Choose the countries of this zone.'}
        </h3>
        {!isLocal && <Button onClick={props.onCountries}>Countries</Button>}
        <Button
          look="quiet"
          icon={Trash2}
          label={`Remove zone ${number}`}
          onClick={props.onRemove}
        />
      </div>
      {isLocal && <Postcodes {...props} />}
      <div class="zone-amounts">
        {labels.map(([name, label]) => (
          <MoneyField
            key={name}
            label={label}
            placeholder={name === 'freeFrom' ? 'never' : undefined}
            value={zone[name]}
            problem={
              showsProblems ? (amountProblem(zone, name) ?? props.refusalOf(name)) : undefined
            }
            onText={(text) => onChange({ ...zone, [name]: text })}
          />
        ))}
      </div>
      <small class="muted">{exampleOf(zone)}</small>
      {hasOneCountry && !isLocal && (
        <div class="row">
          <Button onClick={() => onChange({ ...zone, postcodes: '' })}>Limit to postcodes</Button>
        </div>
      )}
    </section>
  )
}

function Postcodes({ zone, showsProblems, onChange }: Props) {
  const [country = ''] = zone.countries
  const example = country === 'GB' ? 'N1, N5 2, EC1A 1BB' : '80302, 804*, 80501-80504'
  return (
    <>
      <Select
        label="Country"
        required
        value={country}
        options={[['', 'Choose a country'], ...countryOptions()]}
        onChange={(code) => onChange({ ...zone, countries: code ? [code] : [] })}
      />
      <TextArea
        label="Postcodes"
        rows={2}
        autocapitalize="characters"
        value={zone.postcodes}
        hint={`Whole postcodes or their beginnings, with commas between them: ${example}.`}
        problem={showsProblems ? postcodesProblem(zone) : undefined}
        onInput={(event) => onChange({ ...zone, postcodes: event.currentTarget.value })}
      />
    </>
  )
}

function exampleOf(draft: ZoneDraft): string {
  const zone = ratesFrom(draft)
  if (zone === undefined) return 'An order pays shipping once, however many parcels it becomes.'
  const { first, further, freeFrom } = zone
  const amounts = { first: first.amount, further: further.amount }
  const amount = postageIn(amounts, { units: 3, total: 0 })
  if (amount === undefined) return 'That is more than an order may cost.'
  if (amount === 0 || freeFrom?.amount === 0) return 'Shipping there is free.'
  const unless = freeFrom ? `, or nothing if its items cost ${moneyText(freeFrom)} or more` : ''
  return `An order of 3 items pays ${moneyText({ amount })}${unless}.`
}
