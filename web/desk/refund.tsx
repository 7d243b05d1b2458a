/** The dialog in which a seller refunds units of a sale. */
import { useRef, useState } from 'preact/hooks'
import type { UnitSource } from '../../common/orders/refunds.ts'
import { capped } from '../../roles/api/order-money.ts'
import { hasBothKinds } from '../../roles/api/order-progress.ts'
import type { SaleBody } from '../../seller/api.ts'
import { followRefund } from '../../roles/api/refunds.ts'
import { newKey } from '../kit/client-runtime.ts'
import { Button, Choice, Dialog, Field, Form, Notice } from '../kit/components.tsx'
import { postageFollowing } from '../kit/following-postage.ts'
import { toast, toastProblem } from '../kit/frame.tsx'
import { useAction, useLoad } from '../kit/loading.tsx'
import { moneyText } from '../kit/market.ts'
import { FollowingPostage, SourceChoice } from '../kit/refund-fields.tsx'
import { isolated, isUndecided, problemText } from '../kit/words.ts'
import { canHaveOrder } from './orders/order-page.tsx'
import { updates, seller, session } from './seller.ts'

type Props = { readonly sale: SaleBody; readonly onClose: () => void }

const fates = [
  ['restock', 'Restock them'],
  ['gone', 'Do not restock them'],
] as const

export function RefundDialog({ sale, onClose }: Props) {
  const left = sale.quantity - sale.refunded
  const [units, setUnits] = useState(String(left))
  const [fate, setFate] = useState('restock')
  const quantity = Number(units)
  const isValid = Number.isInteger(quantity) && quantity >= 1 && quantity <= left
  const { purchaseId, itemId } = sale
  const orders = useLoad(purchaseId, async () =>
    canHaveOrder(purchaseId)
      ? (await session.call(() => seller.listOrders({ purchaseId }))).items
      : [],
  )
  const order = orders.value?.[0]
  const [from, setFrom] = useState('')
  const mustAsk = isValid && order !== undefined && hasBothKinds(order, itemId, quantity)
  const isReady =
    isValid && (orders.value ?? orders.error) !== undefined && (!mustAsk || from !== '')
  const postage =
    order && isReady ? postageFollowing(order, [{ itemId, quantity }], mustAsk ? from : '') : 0
  const price = sale.price.amount * quantity + postage
  // One for the whole dialog, so that trying again after no answer cannot refund twice.
  const idempotencyKey = useRef(newKey())
  const { isBusy, error, run } = useAction((error) => {
    if (!isUndecided(error)) idempotencyKey.current = newKey()
  })
  const send = () =>
    run(async () => {
      const request = {
        quantity,
        restock: fate === 'restock',
        ...(mustAsk && { from: from as UnitSource }),
      }
      const write = { idempotencyKey: idempotencyKey.current }
      const opened = await session.call(() => seller.refund(sale.id, request, write))
      const ended = await followRefund(opened, seller.getRefund).catch(toastProblem)
      const how = ended?.state === 'completed' ? 'went' : 'is on its way'
      const rest = postage > 0 ? ' The shipping refund follows.' : ''
      if (ended) toast(`${moneyText(ended.total)} ${how} back to the buyer.${rest}`)
      updates.sales.value += 1
      onClose()
    })
  const isFixed = isBusy || isUndecided(error)
  return (
    <Dialog title={`Refund ${isolated(sale.name)}`} onClose={onClose}>
      <Form onSubmit={() => isReady && send()}>
        <Field
          label="Quantity"
          inputMode="numeric"
          value={units}
          readOnly={isFixed}
          hint={`The buyer has paid for ${left}, at ${moneyText(sale.price)} each.`}
          problem={isValid || isFixed ? undefined : `Enter a number from 1 to ${left}.`}
          onInput={(event) => setUnits(event.currentTarget.value)}
        />
        {mustAsk && <SourceChoice from={from} onChange={(chosen) => isFixed || setFrom(chosen)} />}
        <Choice
          label="The items"
          value={fate}
          options={fates}
          onChange={(chosen) => isFixed || setFate(chosen)}
        />
        <small class="muted">Items that have not shipped are cancelled in their order.</small>
        <FollowingPostage amount={postage} />
        {error !== undefined && <Notice tone="bad">{problemText(error)}</Notice>}
        <Button type="submit" look="primary" isBusy={isBusy} isOff={!isReady}>
          Refund{' '}
          {isValid && moneyText({ amount: order && !order.owed ? capped(order, price) : price })}
        </Button>
      </Form>
    </Dialog>
  )
}
