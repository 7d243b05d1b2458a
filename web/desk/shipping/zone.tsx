/** One zone of the shipping terms: its countries and its postage. */
import { Trash2 } from 'lucide-preact'
import { postageIn } from '../../../common/orders/shipping.ts'
import { Button } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { MoneyField } from '../../kit/money-field.tsx'
import { countriesText } from './countries.tsx'
import { type AmountName, amountProblem, type ZoneDraft, zoneFrom } from './draft.ts'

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
  return (
    <section class="card stack" aria-label={`Zone ${number}`}>
      <div class="zone-head">
        <h3 class={countries === '' && showsProblems ? 'bad-text' : ''}>
          {countries || 'Choose the countries of this zone.'}
        </h3>
        <Button onClick={props.onCountries}>Countries</Button>
        <Button
          look="quiet"
          icon={Trash2}
          label={`Remove zone ${number}`}
          onClick={props.onRemove}
        />
      </div>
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
    </section>
  )
}

function exampleOf(draft: ZoneDraft): string {
  const zone = zoneFrom(draft)
  if (zone === undefined) return 'An order pays shipping once, however many parcels it becomes.'
  const { countries, first, further, freeFrom } = zone
  const amounts = { countries, first: first.amount, further: further.amount }
  const amount = postageIn(amounts, { units: 3, total: 0 })
  if (amount === undefined) return 'That is more than an order may cost.'
  if (amount === 0 || freeFrom?.amount === 0) return 'Shipping there is free.'
  const unless = freeFrom ? `, or nothing if its items cost ${moneyText(freeFrom)} or more` : ''
  return `An order of 3 items pays ${moneyText({ amount })}${unless}.`
}
