/**
 * The units of a purchase, at all their owners. Each owner decides for itself, and holds its units
 * under the purchase's id until it is told the outcome. So they can all be asked side by side, and
 * again after any failure. Nothing else connects them.
 *
 * An owner is one of our products groups, or a partner. The first group has the copies of the
 * partners' items. Its reservation says which partners to ask, and records that they must be told.
 */
import type { Deadline } from '../common/deadline.ts'
import { AppError, isRetryable } from '../common/errors.ts'
import { modeOfPayment } from '../common/ledger/modes.ts'
import { type Delivery, usualPickupRules } from '../common/orders/shipping.ts'
import { groupOfItem } from '../common/product-groups.ts'
import type { PartnerOwners } from '../integrations/consortium/consortium.ts'
import type { ReservationReply__Output, WantedDelivery } from '../db-products/api.ts'
import type { ProductGroup } from '../roles/server/groups.ts'
import { moneyOf } from '../roles/server/wire.ts'
import { refundsAt } from './refunds/owners.ts'
import type { Reservations, Reserved, ReserveRequest } from './ports.ts'
import { type AddressOf, withPostcode } from './postcodes.ts'
import { refusalText } from './refused-lines.ts'
import { idempotentStep } from './services.ts'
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
  const settle =
    (step: 'confirm' | 'release'): Reservations['confirm'] =>
    async ({ id: purchaseId, lines, checkout }, deadline) => {
      const mode = step === 'confirm' ? modeOfPayment(checkout) : undefined
      const request = {
        context: idempotentStep(step, purchaseId),
        purchaseId,
        ...(mode && { mode }),
      }
      await atEach(lines, async (group) => {
        const settled = await silence.watch(group, group[step](request, { deadline }))
        const outcome = step === 'confirm' ? 'sold' : 'released'
        for (const partner of partnersIn(settled.lines)) {
          const itemIds = settled.lines.flatMap((line) =>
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
    confirm: settle('confirm'),
    release: settle('release'),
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
