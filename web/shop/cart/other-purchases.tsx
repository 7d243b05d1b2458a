/** Says which lines of the cart another session is buying or has bought, and what can be done. */
import { signal } from '@preact/signals'
import type { CartBody } from '../../../buyer/api.ts'
import type { OtherPurchaseBody } from '../../../buyer/api/bodies.ts'
import { alreadyBoughtText } from '../../../buyer/api/cart.ts'
import { Button, Notice } from '../../kit/components.tsx'
import { abridged, isolated } from '../../kit/words.ts'
import { session } from '../buyer.ts'

/** The ids of the purchases whose items the buyer wants a second time. */
export const wantedAgain = signal<readonly string[]>([])

session.holder.subscribe(() => {
  wantedAgain.value = []
})

const isWanted = ({ purchaseId }: OtherPurchaseBody): boolean =>
  wantedAgain.value.includes(purchaseId)

export const wouldBuyTwice = ({ otherPurchases = [] }: CartBody): boolean =>
  !otherPurchases.every(isWanted)

export function OtherPurchases({ seen }: { readonly seen: CartBody }) {
  return (seen.otherPurchases ?? []).map((other) => {
    const want = (): void => {
      wantedAgain.value = [...wantedAgain.value, other.purchaseId]
    }
    const mayBeUnpaid = seen.paymentProvider === 'stripe' && !other.completed
    return (
      <Notice
        key={other.purchaseId}
        tone={isWanted(other) ? 'plain' : 'warning'}
        action={!isWanted(other) && <Button onClick={want}>Buy it again</Button>}
      >
        {alreadyBoughtText(other, seen, (name) => isolated(abridged(name)))}.{' '}
        {isWanted(other) && 'You have chosen to buy it again. '}
        <a href={`/purchases/${other.purchaseId}`}>
          {mayBeUnpaid ? 'Pay for that order, or cancel it.' : 'View that order.'}
        </a>
      </Notice>
    )
  })
}
