/** The lost payments that wait for the operator, each with what its provider knows now. */
import { AppError, isRetryable } from '../../../../common/errors.ts'
import { HOUSE_SELLER } from '../../../../common/ids.ts'
import {
  creditedIn,
  type Goods,
  isWaitingState,
  type SoldLine,
} from '../../../../common/lost-payments.ts'
import { sumOfPostage } from '../../../../common/orders/shipping.ts'
import { hasLiveKey } from '../../../../integrations/stripe/config.ts'
import { page } from '../../../../roles/api/bodies.ts'
import { timeOf } from '../../../../roles/server/wire.ts'
import { lostKey, lostPayment, type LostPaymentBody } from '../../../api/money/lost-payments.ts'
import * as requests from '../../../api/requests.ts'
import type { AccountKey } from '../../../api/requests.ts'
import { operationsOf } from '../../define.ts'
import { buyerOf, lookUpNames, sellerOf } from '../../names.ts'
import { checked, type OfficeCall, pageOf, unlessNotFound } from '../../office.ts'
import { dashboardUrl } from '../problems.ts'
import { moneyAt, readSums } from '../sums.ts'
import { follow, type Followed, modeOf, recordedDetails } from './provider.ts'
import { type LostPayment, readLost, readLostPage } from './records.ts'
import { goodsOf, nothingToCredit, type Plan, planOf, sellerIdIn } from './shares.ts'

const define = operationsOf('Lost payments')

/** Stripe allows 25 requests a second. */
const AT_ONCE = 5
/** Of a request's time, so much is kept to show the list without the provider's details. */
const RESERVE_MS = 2_000

/** `failure`: why the provider could not be asked. */
type Seen = Followed & { readonly failure?: string }

/** By id. A page may be short, because those that have ended at the provider leave it. */
export const listLostPayments = define({
  route: 'GET /v1/lost-payments',
  summary: 'List the lost payments that wait for a decision',
  description:
    'The provider is asked about each. One that is refunded or disputed there is left out.',
  query: requests.page,
  answer: page(lostPayment),
  async run(call, query) {
    const { payments, nextCursor } = await readLostPage(call, {
      ...query,
      cursor: query.cursor ?? '',
    })
    const bodies: LostPaymentBody[] = []
    let failure: string | undefined
    for (let from = 0; from < payments.length; from += AT_ONCE) {
      const some = payments.slice(from, from + AT_ONCE)
      const seen = await Promise.all(some.map((lost) => see(call, lost, failure)))
      // A provider that is down would cost its time limit again and again.
      if (seen.every((one) => one.failure)) failure = seen[0]?.failure
      const waiting = seen.filter(({ lost }) => isWaitingState(lost.state))
      bodies.push(...(await Promise.all(waiting.map((one) => bodyOf(call, one)))))
    }
    return pageOf(bodies, '/v1/lost-payments', query, nextCursor)
  },
})

async function see(call: OfficeCall, lost: LostPayment, failure?: string): Promise<Seen> {
  const unasked = { lost, details: recordedDetails(lost) }
  if (failure !== undefined) return { ...unasked, failure }
  const { deadline: whole } = call.withDeadline()
  const deadline = { ...whole, atUnixMs: whole.atUnixMs - RESERVE_MS }
  try {
    return await follow({ ...call, withDeadline: () => ({ deadline }) }, lost)
  } catch (error) {
    if (!(error instanceof AppError && isRetryable(error))) throw error
    return { ...unasked, failure: error.message }
  }
}

/**
 * Who gets what if the operator keeps this payment. If a seller's account is lost, too, she must name
 * the sellers herself. Once the marketplace has real money, nobody is credited with a test payment.
 */
export async function planFor(call: OfficeCall, { lost, details }: Followed): Promise<Plan> {
  if (lost.kind === 'refund') return nothingToCredit
  if (
    modeOf(lost) === 'test' &&
    (hasLiveKey(call.office.config) || (await readSums(call)).isLive)
  ) {
    return nothingToCredit
  }
  const plan = planOf({ ...details, goods: goodsOf(lost, details), booked: lost.booked })
  const known = await Promise.all((plan.shares ?? []).map((one) => canBePaid(call, one.sellerId)))
  return known.every(Boolean) ? plan : { ...plan, shares: undefined }
}

/** In any state. PURCHASE_NOT_FOUND. */
export async function findLost(call: OfficeCall, given: string): Promise<LostPayment> {
  const { id } = checked(lostKey, { id: given })
  const [lost] = await readLost(call, { id })
  if (lost !== undefined) return lost
  throw new AppError('PURCHASE_NOT_FOUND', { message: `There is no lost payment ${id}.` })
}

/** What the shares of this payment must add up to. PURCHASE_NOT_FOUND, PAYMENT_UNAVAILABLE. */
export async function toCreditOf(call: OfficeCall, id: string): Promise<number> {
  const lost = await findLost(call, id)
  if (lost.state === 'keeping' || lost.state === 'kept') return creditedIn(lost.credits)
  return (await planFor(call, await follow(call, lost))).toCredit
}

export async function canBePaid(call: OfficeCall, id: number): Promise<boolean> {
  if (id === HOUSE_SELLER) return true
  const reply = await call.office.customers
    .getAccount({ context: {}, role: 'SELLER', id }, call.withDeadline())
    .catch(unlessNotFound)
  return ['', 'waiting'].includes(reply?.account?.deletion ?? 'lost')
}

async function bodyOf(call: OfficeCall, seen: Seen): Promise<LostPaymentBody> {
  const { lost, details, failure } = seen
  const { id, kind, purchaseId, checkoutId, booked, undone } = lost
  const { email, goods = undone ?? booked } = details
  const name = details.name || (await nameOfAccount(call, buyerOf(undone ?? {})))
  const money = moneyAt(call)
  const plan = await planFor(call, seen)
  const { lines, nameOf } = await linesOf(call, goods.lines, lost)
  const shares = plan.shares?.map(({ sellerId, amount, shipping }) => {
    const seller = nameOf(sellerOf({ sellerId }))
    return { sellerId, seller, amount: money(amount), shipping: money(shipping) }
  })
  return {
    id,
    kind,
    state: lost.state as LostPaymentBody['state'],
    purchaseId,
    checkoutId: checkoutId || null,
    amount: money(lost.amountLeft),
    charged: money(lost.amount),
    isTest: modeOf(lost) === 'test',
    foundAt: timeOf(lost.foundAtMs),
    paidAt: details.paidAtUnixMs > 0 ? timeOf(details.paidAtUnixMs) : null,
    cardLast4: details.last4 || null,
    buyer: name || email ? { name, email } : null,
    address: [...details.address],
    description: details.description || null,
    lines,
    shipping: money(sumOfPostage(goods.postage)),
    toCredit: money(plan.toCredit),
    shares: shares ?? null,
    url: checkoutId === '' ? null : dashboardUrl(modeOf(lost), details.id),
    advice: [adviceOn(lost, goods), ...adviceOnPartners(lost, goods)].filter(Boolean).join(' '),
    missing: failure === undefined ? [] : [`The provider's details are missing. ${failure}`],
  }
}

async function nameOfAccount(call: OfficeCall, key: AccountKey | undefined): Promise<string> {
  return (await lookUpNames(call, [key]))(key)?.name ?? ''
}

type Line = SoldLine & { readonly name?: string }

async function linesOf(call: OfficeCall, sold: readonly Line[], { booked }: LostPayment) {
  const ids = sold.map(({ itemId }) => itemId)
  const sellerIds = sold.flatMap(({ sender }) => sellerIdIn(sender) ?? [])
  const [found, nameOf] = await Promise.all([
    ids.length > 0
      ? call.office.products.getItems({ context: {}, ids }, call.withDeadline())
      : null,
    lookUpNames(
      call,
      sellerIds.map((sellerId) => sellerOf({ sellerId })),
    ),
  ])
  const lines = sold.map(({ itemId, sender, quantity, price, name }) => {
    const item = found?.items.find(({ id }) => id === itemId)
    const sellerId = sellerIdIn(sender) ?? null
    return {
      itemId,
      name: item?.name ?? (name || null),
      sellerId,
      seller: sellerId === null ? null : nameOf(sellerOf({ sellerId })),
      quantity,
      price: moneyAt(call)(price),
      hasOrder: booked.lines.some((line) => line.itemId === itemId),
      onSale: sellerId === null ? null : (item?.quantity ?? null),
    }
  })
  return { lines, nameOf }
}

const partnersIn = ({ lines }: Goods): string[] => [
  ...new Set(lines.flatMap(({ sender }) => sender.split('/').slice(0, -1))),
]

/** A partner has not lost its order, and no decision here reaches it. */
function adviceOnPartners({ kind, state }: LostPayment, goods: Goods): string[] {
  if (kind !== 'payment' || state !== 'open') return []
  return partnersIn(goods).map(
    (name) =>
      `Your partner ${name} still has an order, and will bill you. Keep the money for that bill, or ask ${name} to cancel before you refund.`,
  )
}

function adviceOn({ kind, state, booked }: LostPayment, { lines }: Goods): string {
  if (state === 'refunding') return 'Its refund was interrupted. Repeat it.'
  if (state === 'keeping') return 'Keeping it was interrupted. Repeat that.'
  switch (kind) {
    case 'refund':
      return (
        'The buyer has got this refund, but its order does not have it. If the seller repeats that ' +
        'cancellation or return, it leaves this list, and is not paid again. Otherwise write it off.'
      )
    case 'second_payment':
      return 'The buyer has paid twice for this purchase. Refund it, unless the goods were delivered twice.'
    case 'payment':
      if (lines.length > 0 && lines.every(({ sender }) => sellerIdIn(sender) === undefined))
        return ''
      return booked.lines.length > 0
        ? 'The seller has the order, but not the address. Keep the money if the goods have left. Otherwise refund it.'
        : 'None of your sellers has this order now. Keep the money if the seller has delivered, or agrees to. Otherwise refund it.'
  }
}
