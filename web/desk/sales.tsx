/** The seller's sales, as they happen, and their refunds. */
import { ReceiptText, Undo2 } from 'lucide-preact'
import { useRef, useState } from 'preact/hooks'
import type { UnitSource } from '../../common/orders/refunds.ts'
import { hasBothKinds, takesOpenUnits } from '../../roles/api/order-progress.ts'
import type { SaleBody } from '../../seller/api.ts'
import { newKey } from '../kit/client-runtime.ts'
import { Badge, Button, Dialog, Empty, Field, Form, Notice } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { Loaded, Paged, useAction, useLoad } from '../kit/loading.tsx'
import { moneyText } from '../kit/market.ts'
import { YearlySales } from '../kit/money/statement.tsx'
import { EarlierRefunds } from '../kit/refunds/fields.tsx'
import { reportSaleRefund } from '../kit/refunds/outcome.ts'
import { useRestock } from '../kit/refunds/restock.tsx'
import { FollowingPostage, SourceChoice } from '../kit/refunds/sale-fields.tsx'
import { previewOfSales } from '../kit/refunds/sale-preview.ts'
import { isolated, isUndecided, problemText, timeText } from '../kit/words.ts'
import { canHaveOrder } from './orders/order-page.tsx'
import { LiveBadge, Overview } from './overview.tsx'
import { seller, session, updates } from './seller.ts'
import { CounterSales } from './stores/counter-sales.tsx'

function useSales(limit: number) {
  return useLoad(String(updates.sales.value), () => session.call(() => seller.listSales({ limit })))
}

export function SalesPage() {
  const sales = useSales(50)
  const [refunding, setRefunding] = useState<SaleBody>()
  return (
    <>
      <Heading title="Your sales">
        <LiveBadge />
      </Heading>
      <Overview />
      <YearlySales
        since={session.account.value?.createdAt}
        load={(year) => session.call(() => seller.yearlySales(year))}
      />
      <CounterSales />
      {refunding && <RefundDialog sale={refunding} onClose={() => setRefunding(undefined)} />}
      <Paged from={sales} nextPage={(next) => session.call(() => seller.nextPage<SaleBody>(next))}>
        {(all) =>
          all.length === 0 ? (
            <Empty icon={ReceiptText} title="No online sales yet">
              <p>A sale shows up here the moment it happens.</p>
            </Empty>
          ) : (
            <div class="card">
              <Sales sales={all} onRefund={setRefunding} />
            </div>
          )
        }
      </Paged>
    </>
  )
}

/** For the side of another page. */
export function LatestSales() {
  const sales = useSales(6)
  return (
    <section class="card stack" aria-label="Latest sales">
      <div class="row spread">
        <h2>Latest sales</h2>
        <LiveBadge />
      </div>
      <Loaded from={sales}>
        {({ items }) =>
          items.length === 0 ? (
            <p class="muted">A sale shows up here the moment it happens.</p>
          ) : (
            <Sales sales={items} />
          )
        }
      </Loaded>
    </section>
  )
}

type SalesProps = {
  readonly sales: readonly SaleBody[]
  readonly onRefund?: (sale: SaleBody) => void
}

function Sales({ sales, onRefund }: SalesProps) {
  return (
    <ul class="lines">
      {sales.map((sale) => {
        const { id, name, quantity, price, soldAt, refunded, purchaseId } = sale
        return (
          <li key={id} class="sale">
            <bdi>{name}</bdi>
            <strong class="figure">{moneyText({ amount: price.amount * quantity })}</strong>
            <div class="row">
              <small class="muted">{timeText(soldAt)}</small>
              {canHaveOrder(purchaseId) && (
                <a href={`/sales/order?${new URLSearchParams({ purchase: purchaseId })}`}>
                  <small>View order</small>
                </a>
              )}
              {refunded > 0 && (
                <Badge>{refunded === quantity ? 'Refunded' : `${refunded} refunded`}</Badge>
              )}
              {onRefund && refunded < quantity && (
                <Button
                  look="quiet"
                  icon={Undo2}
                  aria-label={`Refund ${isolated(name)}`}
                  onClick={() => onRefund(sale)}
                >
                  Refund
                </Button>
              )}
            </div>
            <small class="muted figure">
              {quantity} × {moneyText(price)}
            </small>
          </li>
        )
      })}
    </ul>
  )
}

type RefundProps = { readonly sale: SaleBody; readonly onClose: () => void }

function reloadSales(): void {
  updates.sales.value += 1
}

/** The dialog in which a seller refunds units of a sale. */
function RefundDialog({ sale, onClose }: RefundProps) {
  const left = sale.quantity - sale.refunded
  const [units, setUnits] = useState(String(left))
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
  const price = sale.price.amount * quantity
  const { goods, postage } =
    order && isReady
      ? previewOfSales(order, {
          units: [{ itemId, quantity }],
          unrefunded: [{ itemId, quantity: left }],
          from: mustAsk ? from : '',
        })
      : { goods: price, postage: 0 }
  // One for the whole dialog, so that trying again after no answer cannot refund twice.
  const idempotencyKey = useRef(newKey())
  const { isBusy, error, run } = useAction((error) => {
    if (!isUndecided(error)) idempotencyKey.current = newKey()
  })
  const isFixed = isBusy || isUndecided(error)
  // A sale without an order does not say whether its units have left.
  const cancels = !order || takesOpenUnits(order, [{ itemId, quantity }], mustAsk ? from : '')
  const { restock, field } = useRestock(cancels ? 'open' : 'shipped', isFixed)
  const canSend = isReady && restock !== undefined
  const send = () =>
    run(async () => {
      const request = {
        quantity,
        restock: restock === true,
        ...(mustAsk && { from: from as UnitSource }),
      }
      const write = { idempotencyKey: idempotencyKey.current }
      const opened = await session.call(() => seller.refund(sale.id, request, write))
      const { getRefund, getOrder } = seller
      const following = order && postage > 0 ? [order] : []
      void reportSaleRefund(opened, { getRefund, getOrder, following }).then(reloadSales)
      reloadSales()
      onClose()
    })
  return (
    <Dialog title={`Refund ${isolated(sale.name)}`} onClose={onClose}>
      <Form onSubmit={() => canSend && send()}>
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
        {(orders.value ?? orders.error) !== undefined && field}
        <small class="muted">Items that have not shipped are cancelled in their order.</small>
        {isReady && <EarlierRefunds amount={price - goods} />}
        <FollowingPostage amount={postage} />
        {error !== undefined && <Notice tone="bad">{problemText(error)}</Notice>}
        <Button type="submit" look="primary" isBusy={isBusy} isOff={!canSend}>
          Refund {isReady && moneyText({ amount: goods + postage })}
        </Button>
      </Form>
    </Dialog>
  )
}
