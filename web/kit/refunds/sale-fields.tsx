/** What the refund of a sale and that of a purchase ask and tell alike. */
import { Choice } from '../components.tsx'
import { moneyText } from '../market.ts'

const sources = [
  ['shipped', 'Shipped'],
  ['open', 'Not shipped'],
] as const

/** For the refund of a sale whose order has both. Nothing is chosen at first. */
export function SourceChoice(props: {
  readonly from: string
  readonly onChange: (from: string) => void
}) {
  return (
    <>
      <p>Some items are shipped, and some are not. Which do you mean?</p>
      <Choice label="Which items" value={props.from} options={sources} onChange={props.onChange} />
    </>
  )
}

/** `amount`: the `postage` of previewOfSales(). */
export function FollowingPostage({ amount }: { readonly amount: number }) {
  if (amount === 0) return null
  return <p>Fewer items are shipped, so {moneyText({ amount })} for shipping goes back, too.</p>
}
