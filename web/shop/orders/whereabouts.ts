/** Says where the units of an order are, and what the buyer has asked for. */
import { unitsIn } from '../../../common/money.ts'
import { WITHDRAWAL_DAYS } from '../../../common/orders/withdrawal.ts'
import {
  awaitsSeller,
  requestedIn,
  isDeclinedBySeller,
  isPartlyRefunded,
  isUnpaid,
  hasGotPart,
  keptOf,
  nameOfReturn,
  neverCame,
  openOf,
  type OrderReturn,
  shipmentText,
  stageOf,
  toPack,
  unitsBy,
  waitingReturns,
  wordsAbout,
} from '../../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../../roles/api/orders.ts'
import { withRight } from '../../../roles/api/withdrawal.ts'
import { isEnding } from '../../../roles/api/pickups.ts'
import { capitalized, isolated } from '../../kit/words.ts'

export type Whereabouts = {
  readonly kind: 'waiting' | 'store' | 'shipped' | 'cancelled' | 'return'
  readonly title: string
  readonly units: OrderUnits
  /** Sentences, which may quote the buyer or the seller. */
  readonly notes?: readonly string[]
  readonly carrier?: string | null
  readonly trackingNumber?: string | null
  readonly at?: string
  readonly orderReturn?: OrderReturn
}

export const cancellable = (order: OrderBody): OrderUnits =>
  openOf(order, order.cancellation?.lines)

/** What the operator has declined or paid in part cannot be requested again (J15). */
export function returnable(order: OrderBody): OrderUnits {
  const ruled = order.returns.filter(
    (one) => one.byOperator && (stageOf(one) === 'declined' || isPartlyRefunded(one)),
  )
  return keptOf(
    order,
    [...waitingReturns(order), ...ruled].flatMap((one) => requestedIn(order, one)),
  )
}

/** The server decides by its own clock. */
export function withdrawable(order: OrderBody): OrderUnits {
  const endsAt = order.withdrawal?.endsAt
  if (endsAt !== undefined && Date.parse(endsAt) < Date.now()) return []
  return withRight(order, [...cancellable(order), ...returnable(order)])
}

type Refund = { readonly lines: OrderUnits; readonly kind?: string | undefined }

/** `refunds`: those of this order. */
export function whereaboutsOf(order: OrderBody, refunds: readonly Refund[] = []): Whereabouts[] {
  const { pickup, parts, shipments, returns } = order
  if (order.isUntracked) {
    const notes = ['It does not have your address, and takes no cancellations or returns here.']
    return [{ kind: 'waiting', title: 'This partner does not provide tracking', units: [], notes }]
  }
  const withSeller = toPack(order)
  const title = pickup ? `Being prepared for pickup at ${isolated(pickup.name)}` : 'Not shipped yet'
  const waiting: Whereabouts =
    pickup && order.readyAt
      ? { kind: 'store', title: `Ready for pickup at ${isolated(pickup.name)}`, units: withSeller }
      : { kind: 'waiting', title, units: withSeller }
  return [
    ...shipments.map((shipment) => ofShipment(shipment, order)),
    ...parts.map((part) => ofPart(part, order)),
    ...(withSeller.length > 0 ? [waiting] : []),
    ...(order.withdrawal?.made ?? []).map(({ lines: units, at }): Whereabouts => {
      return { kind: 'return', title: 'We have received your withdrawal', units, at }
    }),
    ...ofCancellations(order, refunds),
    ...returns.map((orderReturn) => ofReturn(orderReturn, order)),
    ...(order.remarks ?? []).map(({ by, text, at }): Whereabouts => {
      return { kind: 'return', title: 'Refund', units: [], notes: quoted(speakers[by], text), at }
    }),
  ]
}

function ofShipment(shipment: OrderBody['shipments'][number], order: OrderBody): Whereabouts {
  const { lines: units, carrier, trackingNumber, shippedAt: at } = shipment
  const title = capitalized(shipmentText(order, shipment, isolated))
  if (shipment.isUncollected) {
    const notes = ['Perishable goods that are not collected are not refunded.']
    return { kind: 'cancelled', title: 'Not collected', units, notes, at }
  }
  return { kind: 'shipped', title, units, carrier, trackingNumber, at }
}

function ofPart(part: OrderBody['parts'][number], { pickup }: OrderBody): Whereabouts {
  const { state, storeName, lines: units } = part
  const store = storeName ? isolated(storeName) : 'A store'
  if (state === 'waiting') return { kind: 'waiting', title: 'Waiting for a store', units }
  if (state === 'offered')
    return { kind: 'waiting', title: `${store} has yet to confirm it`, units }
  const title = pickup ? `Ready for pickup at ${store}` : `${store} has it, and will deliver it`
  return { kind: 'store', title, units }
}

const quoted = (who: string, words: string | null): string[] =>
  words ? [`${who}: “${isolated(words)}”`] : []

function ofCancellations(order: OrderBody, refunds: readonly Refund[]): Whereabouts[] {
  const units = unitsBy(order, ({ cancelled }) => cancelled)
  const done: Whereabouts = { kind: 'cancelled', title: 'Cancelled', units }
  const earlier = units.length > 0 ? [done] : []
  if (order.cancellation === null) return earlier
  const { state, by, reason, lines = [] } = order.cancellation
  if (isEnding(order)) {
    const notes = [
      'It was not collected in time. We will tell you when the store has confirmed that.',
    ]
    return [
      ...earlier,
      { kind: 'waiting', title: 'The seller is ending this order', units: lines, notes },
    ]
  }
  if (state === 'requested') {
    const outcome = isUnpaid(order) ? 'you do not pay for it' : 'you get a refund'
    const notes = [
      awaitsSeller(order)
        ? `It is ready, so the seller decides. If it agrees, ${outcome}.`
        : `It may have shipped already. If it has not, ${outcome}.`,
    ]
    const title = `Cancellation requested${by === 'buyer' ? '' : ` by the ${by}`}`
    return [...earlier, { kind: 'waiting', title, units: lines, notes }]
  }
  if (isDeclinedBySeller(order)) {
    const [title, notes] = ['The seller has declined to cancel', quoted('The seller', reason)]
    return [...earlier, { kind: 'cancelled', title, units: [], notes }]
  }
  if (state === 'declined') {
    const notes = ['It had already shipped. You can request a return.']
    return [...earlier, { kind: 'cancelled', title: 'Too late to cancel', units: [], notes }]
  }
  if (order.cancellation.isUncollected)
    return [{ ...done, notes: ['It was not collected in time.'] }]
  if (by === 'marketplace') return [{ ...done, notes: reason ? [reason] : [] }]
  const [who, says] = by === 'buyer' ? ['you', 'You'] : ['the seller', 'The seller']
  const notes = quoted(says, reason)
  // An order knows only its latest cancellation. A refund of fewer units shows that it had others.
  const hadOthers = refunds.some(
    (refund) =>
      refund.kind !== 'return' && refund.lines.length > 0 && unitsIn(refund.lines) < unitsIn(units),
  )
  if (hadOthers) return [{ ...done, notes: [`The latest cancellation was by ${who}.`, ...notes] }]
  return [{ ...done, title: `Cancelled by ${who}`, notes }]
}

const speakers = { buyer: 'You', seller: 'The seller', operator: 'The marketplace' }

const returnTitles = (name: string) => ({
  requested: `${name} requested. The seller has yet to answer`,
  accepted: `${name} accepted. You get your refund when the items are back`,
  appealed: `The marketplace will decide about your ${name}`,
  refunded: `${name} refunded`,
  declined: `${name} declined`,
  withdrawn: `${name} withdrawn`,
})

function ofReturn(orderReturn: OrderReturn, order: OrderBody): Whereabouts {
  if (orderReturn.isWithdrawal && stageOf(orderReturn) === 'requested') {
    const title = `Return the items within ${WITHDRAWAL_DAYS} days`
    const notes = ['The seller will say where to. You get your refund when they are back.']
    return { kind: 'return', title, units: orderReturn.lines, notes, orderReturn }
  }
  const title =
    capitalized(titleOf(orderReturn, order)) + (orderReturn.byOperator ? ' by the marketplace' : '')
  const notes = wordsAbout(orderReturn).flatMap(({ by, text }) => quoted(speakers[by], text))
  return { kind: 'return', title, units: orderReturn.lines, notes, orderReturn }
}

function titleOf(orderReturn: OrderReturn, { owed, bounced }: OrderBody): string {
  const name = nameOfReturn(orderReturn)
  const stage = stageOf(orderReturn)
  const isPart = isPartlyRefunded(orderReturn)
  // The order does not say which of its refunds the buyer has yet to get.
  if (stage === 'refunded' && (owed || bounced)) return `${isPart ? 'partial ' : ''}refund approved`
  if (isPart) return `${name} partly refunded`
  if (stage === 'accepted' && neverCame(orderReturn))
    return `${name} accepted. Its refund is yet to come`
  if (stage === 'declined' && hasGotPart(orderReturn))
    return `the rest of your ${name} was declined`
  return returnTitles(name)[stage]
}
