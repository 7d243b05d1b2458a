/**
 * The units of a purchase, at all their owners. Each owner decides for itself, and holds its units
 * under the purchase's id until it is told the outcome. So they can all be asked side by side, and
 * again after any failure. Nothing else connects them.
 *
 * An owner is one of our products groups, or a partner. The first group has the copies of the
 * partners' items. Its reservation says which partners to ask, and records that they must be told.
 */
import type { Deadline } from '../../common/deadline.ts'
import { AppError, isRetryable } from '../../common/errors.ts'
import { modeOfPayment } from '../../common/ledger/modes.ts'
import { parseOrderRefundId } from '../../common/orders/refunds.ts'
import { type Delivery, usualPickupRules } from '../../common/orders/shipping.ts'
import { groupNumbers, groupOfItem, groupOfNumber } from '../../common/product-groups.ts'
import { refundIdOf, type StoreOrderBody } from '../../common/stores.ts'
import type { ReservationReply__Output, WantedDelivery } from '../../db-products/api.ts'
import type { PartnerOwners } from '../../integrations/consortium/consortium.ts'
import type { ProductGroup } from '../../roles/server/groups.ts'
import { moneyOf } from '../../roles/server/wire.ts'
import type { ListedRefund, Refund, Reservations, Reserved, ReserveRequest } from '../ports.ts'
import { type AddressOf, withPostcode } from './postcodes.ts'
import { refusalText } from './refused-lines.ts'
import { contextOf, idempotentStep } from './records.ts'
import { Silence } from './silence.ts'

const HINT_WITHIN_MS = 1_000

/** The items of former partners may still be in carts. */
const noPartners: PartnerOwners = {
  hasPartners: () => false,
  hold: () => Promise.reject(new AppError('PARTNER_UNAVAILABLE')),
  sendOutcome: () => undefined,
}

export function reservations(
  groups: readonly ProductGroup[],
  partners = noPartners,
  currencyDecimals?: number,
  addressOf?: AddressOf,
  pickupRules = usualPickupRules,
): Reservations {
  const at = (number: number): ProductGroup => {
    const group = groups[number - 1]
    if (group !== undefined) return group
    const message = `This server does not know products group ${number}. See PRODUCT_GROUPS`
    throw new AppError('UNAVAILABLE', { message })
  }
  const silence = new Silence(groups)
  /** Calls each group that has some of these lines, with its own. */
  const atEach = <Line extends { readonly itemId: string }, Reply>(
    lines: readonly Line[],
    call: (group: ProductGroup, own: Line[]) => Promise<Reply>,
  ): Promise<Reply[]> =>
    Promise.all(
      groupsOf(lines).map(async (number) => {
        const own = lines.filter(({ itemId }) => groupOfItem(itemId) === number)
        return await call(at(number), own)
      }),
    )
  /** Empty if a group does not answer. `local`: what its replica has, which may be older. */
  const itemsOf = async (
    lines: readonly { readonly itemId: string }[],
    context: { readonly local?: true },
    deadline: Deadline,
  ) => {
    const lists = await atEach(lines, (group, own) =>
      group.getItems({ context, ids: own.map(({ itemId }) => itemId) }, { deadline }),
    ).catch(() => [])
    return lists.flatMap((list) => list.items)
  }
  const endReservation =
    (step: 'confirm' | 'release'): Reservations['confirm'] =>
    async ({ id: purchaseId, lines, checkout }, deadline) => {
      const mode = step === 'confirm' ? modeOfPayment(checkout) : undefined
      const request = {
        context: idempotentStep(step, purchaseId),
        purchaseId,
        ...(mode && { mode }),
      }
      await atEach(lines, async (group) => {
        const ended = await silence.watch(group, group[step](request, { deadline }))
        const outcome = step === 'confirm' ? 'sold' : 'released'
        for (const partner of partnersIn(ended.lines)) {
          const itemIds = ended.lines.flatMap((line) =>
            line.soldBy === partner ? line.idAtPartner : [],
          )
          partners.sendOutcome(partner, { purchaseId, outcome, itemIds })
        }
      })
    }

  return {
    get hasSeveralOwners() {
      return groups.length > 1 || partners.hasPartners()
    },
    needsSilentGroup: ({ lines }) =>
      lines.some(({ itemId }) => silence.has(groups[groupOfItem(itemId) - 1])),
    outageOfAll: () => silence.outageOfAll(),
    async seemInStock({ lines }, ofPurchase) {
      const deadline = { ...ofPurchase, atUnixMs: Date.now() + HINT_WITHIN_MS }
      const items = await itemsOf(lines, { local: true }, deadline)
      const leftOf = (itemId: string) => items.find(({ id }) => id === itemId)?.quantity ?? Infinity
      return lines.every(({ itemId, quantity }) => leftOf(itemId) >= quantity)
    },
    async reserve(query, deadline) {
      const { purchaseId, buyerId, lines, delivery } = query
      // It is part of the request id, under which the group may have stored a refusal.
      const step = delivery ? 'reserveForDelivery' : 'reserve'
      const payment = query.isPaidAtPickup && { atPickup: pickupRules }
      let othersMayHold = groupsOf(lines).length > 1
      const reserveAt = (group: ProductGroup, own: typeof lines) =>
        withPostcode({ group, delivery, addressOf, deadline }, (matches) => {
          // With other matches it is another request, and an earlier one may still arrive.
          const matched = matches?.sellers.length ? [JSON.stringify(matches)] : []
          othersMayHold ||= matched.length > 0
          const request = {
            context: idempotentStep(step, purchaseId, ...matched),
            purchaseId,
            buyerId,
            delivery: delivery ? { ...wantedDelivery(delivery), matches, ...payment } : null,
            lines: [...own],
          }
          return group.reserve(request, { deadline })
        })
      // The first refusal ends it. It does not wait for owners that are slow, or down.
      const reserved = await atEach(lines, async (group, own) => {
        const reply = await silence.watch(group, reserveAt(group, own))
        othersMayHold = true
        return await heldByPartners(reply, query, partners)
      }).catch(async (error: unknown) => {
        if (!(error instanceof AppError) || isRetryable(error)) throw error
        const message = await refusalText(
          error,
          (of) => itemsOf(of, {}, deadline),
          currencyDecimals,
        )
        const details = { ...error.details, othersMayHold }
        throw new AppError(error.code, { message, details, cause: error })
      })
      return {
        lines: reserved.flatMap((ofGroup) => ofGroup.lines),
        postage: reserved.flatMap((ofGroup) => ofGroup.postage),
      }
    },
    confirm: endReservation('confirm'),
    release: endReservation('release'),
    ...refundsAt({ groups, at, silence }),
  }
}

function wantedDelivery({ addressId, country, pickup, postage }: Delivery): WantedDelivery {
  const ceilings = postage.map(({ sender, amount }) => ({ sender, amount }))
  return { addressId, country, pickup: [...pickup], postage: ceilings }
}

function partnersIn(lines: ReservationReply__Output['lines']): string[] {
  return [...new Set(lines.map(({ soldBy }) => soldBy))].filter((name) => name !== '')
}

/** A group's reservation, once the partners hold their lines, and with their prices and postage. */
async function heldByPartners(
  { lines, month, postage }: ReservationReply__Output,
  { purchaseId, lines: requested, delivery }: ReserveRequest,
  partners: PartnerOwners,
): Promise<Reserved> {
  const wantedFrom = (partner: string) =>
    requested.flatMap(({ itemId: copyId, quantity, ceiling }) => {
      const line = lines.find((one) => one.itemId === copyId && one.soldBy === partner)
      if (line === undefined) return []
      return {
        itemId: line.idAtPartner,
        copyId,
        wordsHash: line.wordsHash || undefined,
        quantity,
        ceiling: ceiling.amount,
      }
    })
  const held = await Promise.all(
    partnersIn(lines).map((name) =>
      partners.hold(name, { purchaseId, month, lines: wantedFrom(name), delivery }),
    ),
  )
  const prices = new Map(held.flatMap((ofPartner) => [...ofPartner.prices]))
  const priced = lines.map((line) => {
    const { amount, currency } = moneyOf(line.price)
    return { ...line, price: { amount: prices.get(line.itemId) ?? amount, currency } }
  })
  return { lines: priced, postage: [...postage, ...held.flatMap((one) => one.postage)] }
}

function groupsOf(lines: readonly { readonly itemId: string }[]): number[] {
  return [...new Set(lines.map(({ itemId }) => groupOfItem(itemId)))]
}

type Owners = {
  readonly groups: readonly ProductGroup[]
  /** By its number. Throws UNAVAILABLE if this server does not know it. */
  at(number: number): ProductGroup
  readonly silence: Silence
}

/** Our products groups list the refunds that are due, and count those that are paid. */
function refundsAt({
  groups,
  at,
  silence,
}: Owners): Pick<Reservations, 'countRefund' | 'listDueRefunds' | 'closeDueRefund'> {
  return {
    async countRefund(refund, deadline) {
      const { id: refundId, purchaseId, restock, decision } = refund
      const context = contextOf('count refund', refundId)
      const postageOf = refund.postage.map(({ sender }) => sender)
      const isReturn = refund.kind === 'return'
      const countAt = async (number: number): Promise<void> => {
        const lines = refund.lines.filter(({ itemId }) => groupOfItem(itemId) === number)
        const request = {
          context,
          refundId,
          purchaseId,
          restock,
          lines,
          postageOf,
          isReturn,
          decision,
        }
        await at(number)
          .countRefund(request, { deadline })
          .catch((error: unknown) => {
            // A restore has lost the sale. The buyer has the money, so the refund must end.
            if (!(error instanceof AppError && error.code === 'NOT_REFUNDABLE')) throw error
          })
      }
      await Promise.all(groupsOfRefund(refund, groups.length).map(countAt))
    },
    async listDueRefunds(limit, deadline) {
      const listIn = async (group: ProductGroup): Promise<ListedRefund[]> => {
        // A local read does not wake an idle group, but cannot show that a silent one is back.
        const request = { context: { local: !silence.has(group) }, limit }
        const list = group.listOrdersToRefund(request, { deadline })
        try {
          const { json, refunds } = await (silence.has(group) ? silence.watch(group, list) : list)
          return [...json.map((order) => ofStoreOrder(JSON.parse(order))), ...refunds]
        } catch (error) {
          // A group that is down must not hold up the refunds of the others.
          if (error instanceof AppError && isRetryable(error)) return []
          throw error
        }
      }
      return (await Promise.all(groups.map(listIn))).flat()
    },
    async closeDueRefund({ id: refundId, storeOrder: id, decision, failure = '' }, deadline) {
      if (id === undefined) {
        const context = contextOf('close refund', refundId)
        const { orderId = 0 } = decision ?? parseOrderRefundId(refundId) ?? {}
        await at(groupOfNumber(orderId)).closeOrderRefund(
          { context, refundId, orderId, failure },
          { deadline },
        )
      } else {
        const context = contextOf('close order', String(id))
        await at(groupOfNumber(id)).closeStoreOrder({ context, id }, { deadline })
      }
    },
  }
}

/** Postage does not say which group has its order, unless that order has made the refund. */
function groupsOfRefund({ id, lines, postage, decision }: Refund, count: number): number[] {
  const { orderId } = decision ?? parseOrderRefundId(id) ?? {}
  if (orderId !== undefined) return [groupOfNumber(orderId)]
  const all = postage.length > 0 ? groupNumbers(count) : []
  return [...new Set([...lines.map(({ itemId }) => groupOfItem(itemId)), ...all])]
}

function ofStoreOrder({ id, purchaseId, lines, reason }: StoreOrderBody): ListedRefund {
  return { id: refundIdOf(id), purchaseId, lines, reason: reason ?? '', storeOrder: id }
}
