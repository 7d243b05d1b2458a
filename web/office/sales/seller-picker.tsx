/** A list of all sellers to choose from, with the marketplace itself. */
import { HOUSE_SELLER } from '../../../common/ids.ts'
import type { ManagedAccountBody } from '../../../office/api/bodies.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import { Select } from '../../kit/components.tsx'
import { call, office } from '../office.ts'
import { Problem } from '../parts/action.tsx'
import { uniqueNameOf } from '../parts/links.tsx'
import { useView } from '../views.ts'

async function allSellers(): Promise<ManagedAccountBody[]> {
  let page: PageBody<ManagedAccountBody> = await call('GET /v1/accounts', {
    role: 'seller',
    limit: 100,
  })
  const all = [...page.items]
  while (page.next !== null) {
    page = await office.nextPage<ManagedAccountBody>(page.next)
    all.push(...page.items)
  }
  return all.filter(({ deletion }) => deletion === null || deletion === 'waiting')
}

/** `value`: the seller's id, or empty. */
export function SellerPicker(props: {
  readonly value: string
  readonly onChange: (value: string) => void
}) {
  const { value: sellers = [], error } = useView('', allSellers)
  const named = sellers
    .map((seller) => [String(seller.id), uniqueNameOf(seller)] as const)
    .sort(([, a], [, b]) => a.localeCompare(b))
  const options = [['', 'Choose…'], ...named, [String(HOUSE_SELLER), 'The marketplace']] as const
  return (
    <>
      <Select label="Seller" options={options} {...props} />
      <Problem error={error} />
    </>
  )
}
