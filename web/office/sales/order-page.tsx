/** The page of an order: its goods, where they go, and what has happened to them. */
import { ReceiptText } from 'lucide-preact'
import type { ManagedOrderBody } from '../../../office/api/bodies.ts'
import { slow } from '../../../office/api/client.ts'
import { wholeReceipt } from '../../../roles/api/order-client.ts'
import { isUnpaid, shipmentText, stageText, wordsAbout } from '../../../roles/api/order-progress.ts'
import { Badge } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { moneyText } from '../../kit/market.ts'
import { Address, OrderBadges, TrackingLink, unitsText } from '../../kit/orders.tsx'
import { ReceiptPage } from '../../kit/receipt/page.tsx'
import { lineMoneyText, repaymentEvents, returnMoneyText } from '../../kit/refunds/words.ts'
import { capitalized, isolated, listed, timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { Card, Detail, Entry, Facts, TallEntry, Words } from '../parts/layout.tsx'
import { ItemLink, Party, PurchaseLink, Seller } from '../parts/links.tsx'
import { asOperator } from '../session.ts'
import { useRefresh, useView } from '../views.ts'
import { Refunding } from './failed-refund.tsx'
import { DecideReturn, Disputes, RefundOrder } from './order-decisions.tsx'

type Props = { readonly order: ManagedOrderBody }

export function OrderPage({ id }: { readonly id: string }) {
  const view = useView(id, () => call('GET /v1/orders/{id}', Number(id)))
  useRefresh(view, view.value?.refunding ? 1_000 : undefined)
  return (
    <Detail title="Order" from={view}>
      {(order) => <Order order={order} />}
    </Detail>
  )
}

export function OrderReceiptPage({ id }: { readonly id: string }) {
  return (
    <ReceiptPage
      id={id}
      load={(orderId) =>
        asOperator(() =>
          wholeReceipt((query) => call('GET /v1/orders/{id}/receipt', orderId, query, slow)),
        )
      }
      back={{ href: `/orders/${id}`, text: 'Back to order' }}
    />
  )
}

function Order({ order }: Props) {
  const { id, purchaseId, buyer, boughtAt, postage, total, refunded } = order
  return (
    <>
      <Heading title={`Order ${id}`}>
        <div class="row">
          <OrderBadges order={order} />
          <a class="button" href={`/orders/${id}/receipt`}>
            <ReceiptText size={18} /> Receipt
          </a>
          <RefundOrder order={order} />
        </div>
      </Heading>
      <Refunding order={order} />
      <Disputes order={order} />
      <div class="with-side">
        <div class="stack wide">
          <Lines order={order} />
          <History order={order} />
        </div>
        <div class="stack wide">
          <Card title="Payment">
            <Facts
              of={{
                Seller: <Seller of={order} />,
                Buyer: <Party account={buyer} partner={boughtAt} />,
                Shipping: moneyText(postage),
                Total: moneyText(total),
                Paid: order.atPickup && (isUnpaid(order) ? 'No' : 'To the seller, at pickup'),
                Refunded: refunded.amount > 0 && moneyText(refunded),
              }}
            />
            {boughtAt === undefined ? (
              <PurchaseLink id={purchaseId}>View payment and refunds</PurchaseLink>
            ) : (
              <small class="muted">The buyer has paid at {boughtAt}.</small>
            )}
          </Card>
          <Card title="Delivery">
            <Destination order={order} />
            <Facts
              of={{
                'Collected by': order.collector && <bdi>{order.collector}</bdi>,
                Email: order.buyerEmail,
                Note: order.note && <Words text={order.note} />,
              }}
            />
          </Card>
        </div>
      </div>
    </>
  )
}

const places = ['open', 'shipped', 'cancelled', 'returned'] as const

function Lines({ order }: Props) {
  return (
    <Card title="Items">
      <ul class="lines">
        {order.lines.map((line) => (
          <Entry
            key={line.itemId}
            title={<ItemLink id={line.itemId} name={line.name} />}
            about={[`${line.quantity} × ${moneyText(line.price)}`, lineMoneyText(line)]
              .filter(Boolean)
              .join(' · ')}
            end={places.map(
              (place) =>
                line[place] > 0 && (
                  <Badge key={place}>
                    {line[place]} {place}
                  </Badge>
                ),
            )}
          />
        ))}
      </ul>
    </Card>
  )
}

function Destination({ order: { address, contact, pickup, delivery } }: Props) {
  if (address !== null) {
    return (
      <>
        <Address address={address} />
        {contact && <Facts of={{ Contact: <bdi>{contact}</bdi> }} />}
      </>
    )
  }
  if (pickup !== null) {
    return (
      <p>
        Pickup at <bdi>{pickup.name}</bdi>, <bdi>{pickup.where}</bdi>
      </p>
    )
  }
  return (
    <p class="muted">
      {delivery === 'shipping' ? 'The address has been erased.' : 'The buyer has given no address.'}
    </p>
  )
}

const speakers = { buyer: 'The buyer', seller: 'The seller', operator: 'The marketplace' }

function History({ order }: Props) {
  const { placedAt, parts, shipments, cancellation, returns } = order
  return (
    <Card title="Timeline">
      <ul class="lines">
        <Entry title="Ordered" about={timeText(placedAt)} />
        {parts.map(({ id, state, storeName, lines }) => (
          <Entry
            key={`part ${id}`}
            title={
              storeName === null || state === 'waiting'
                ? 'Waits for a store'
                : `${state === 'offered' ? 'Offered to' : 'Accepted by'} ${isolated(storeName)}`
            }
          >
            {unitsText(order, lines)}
          </Entry>
        ))}
        {shipments.map((shipment, place) => (
          <Entry
            key={`shipment ${place}`}
            title={capitalized(shipmentText(order, shipment, isolated))}
            about={
              <>
                {timeText(shipment.shippedAt)}
                {shipment.trackingNumber && ' · '}
                <TrackingLink parcel={shipment} order={order} />
              </>
            }
          >
            {unitsText(order, shipment.lines)}
            {shipment.former && (
              <small class="muted">
                Corrected from{' '}
                {listed(
                  shipment.former.map((one) =>
                    isolated(
                      [one.carrier, one.trackingNumber].filter(Boolean).join(' ') || 'no tracking',
                    ),
                  ),
                )}
                .
              </small>
            )}
          </Entry>
        ))}
        {cancellation && (
          <Entry title={`Cancellation by the ${cancellation.by}: ${cancellation.state}`}>
            <Words text={cancellation.reason} />
          </Entry>
        )}
        {returns.map((orderReturn) => (
          <TallEntry
            key={`return ${orderReturn.number}`}
            title={`Return ${stageText(orderReturn, order)}`}
          >
            <small class="muted">
              {timeText(orderReturn.requestedAt)} · {unitsText(order, orderReturn.lines)}
            </small>
            {orderReturn.isWithdrawal && (
              <span>The buyer has withdrawn in time, and needs no reason.</span>
            )}
            {returnMoneyText(orderReturn) && <span>{returnMoneyText(orderReturn)}</span>}
            {wordsAbout(orderReturn).map(({ by, text }, place) => (
              <span key={place}>
                {speakers[by]}: <Words text={text} />
              </span>
            ))}
            <DecideReturn order={order} orderReturn={orderReturn} />
          </TallEntry>
        ))}
        {order.remarks?.map(({ by, text, at }, place) => (
          <Entry key={`remark ${place}`} title={`Refund by the ${by}`} about={timeText(at)}>
            <Words text={text} />
          </Entry>
        ))}
        {repaymentEvents(order).map(({ title, text, at }, place) => (
          <Entry key={`repayment ${place}`} title={title} about={timeText(at)}>
            {text}
          </Entry>
        ))}
      </ul>
    </Card>
  )
}
