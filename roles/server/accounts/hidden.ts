/**
 * What a buyer no longer sees after 0.5.0 has reset her password through an unconfirmed address,
 * because the account may have passed to a stranger (db-customers/accounts/hidden.ts).
 */
import type { Deadline } from '../../../common/deadline.ts'
import { parsePurchaseId } from '../../../common/ids.ts'
import type { Account__Output } from '../../../db-customers/api.ts'
import type { Order__Output } from '../../../db-products/api.ts'
import { NEVER_CAME, neverCame } from '../../api/order-progress.ts'
import type { OrderBody } from '../../api/orders.ts'
import { GROUP_TIME_STEP_MS } from '../claim.ts'
import type { Customers } from '../groups.ts'

/** The ids of the purchases that were opened until `untilMs`, among those that were asked for. */
export type Hidden = { readonly purchaseIds: ReadonlySet<string>; readonly untilMs: number }

export const nothingHidden: Hidden = { purchaseIds: new Set(), untilMs: 0 }

/** Stands for words that may name the buyer. */
export const HIDDEN_WORDS = '(hidden)'

/**
 * A reset has the time of the customers group, and an order's words that of a products group. Each
 * moves in steps of its own, so words from just before the reset can have a later time.
 */
const PRODUCTS_LEAD_MS = 3 * GROUP_TIME_STEP_MS

/** For nearly all accounts, it needs no call. */
export async function readHidden(
  customers: Pick<Customers, 'listHiddenPurchases'>,
  { hiddenUntilMs: untilMs }: Pick<Account__Output, 'hiddenUntilMs'>,
  purchaseIds: readonly string[],
  deadline: Deadline,
): Promise<Hidden> {
  if (!untilMs) return nothingHidden
  const ids = [...new Set(purchaseIds.flatMap((id) => parsePurchaseId(id) ?? []))]
  const found = await customers.listHiddenPurchases({ context: {}, ids }, { deadline })
  return { purchaseIds: new Set(found.ids), untilMs }
}

/** What the products group knows of when the texts of an order were written. */
type Written = Pick<Order__Output, 'laterWords'> & {
  readonly returns: readonly Pick<Order__Output['returns'][number], 'acceptedAtMs'>[]
}

/**
 * Without what the buyer had written in it before the reset, and the answers until then, which may
 * quote that or a name. Earlier tracking numbers go too, because they show where a parcel went.
 */
export function withoutWords(order: OrderBody, written: Written, { untilMs }: Hidden): OrderBody {
  const { shipments, cancellation, returns, remarks, repayments } = order
  const isEarlier = (at: string | number): boolean =>
    new Date(at).getTime() <= untilMs + PRODUCTS_LEAD_MS
  const hide = <Words extends string | null>(words: Words): Words | string =>
    !words || written.laterWords?.texts.includes(words) ? words : HIDDEN_WORDS
  return {
    ...order,
    shipments: shipments.map((one) => {
      const { former: _, ...fields } = one
      const trackingNumber = hide(one.trackingNumber) === HIDDEN_WORDS ? null : one.trackingNumber
      return isEarlier(one.shippedAt) ? { ...fields, trackingNumber } : one
    }),
    ...(cancellation &&
      cancellation.by !== 'marketplace' && {
        cancellation: { ...cancellation, reason: hide(cancellation.reason) },
      }),
    returns: returns.map((one, place) => {
      if (!isEarlier(one.requestedAt)) return one
      const { appeal, verdict, answer, instructions } = one
      const acceptedAtMs = written.returns[place]?.acceptedAtMs ?? 0
      return {
        ...one,
        // Without these words, the pages would ask to send back what never came.
        reason: neverCame(one) ? `${NEVER_CAME} ${HIDDEN_WORDS}` : HIDDEN_WORDS,
        answer: hide(answer),
        ...(instructions && isEarlier(acceptedAtMs) && { instructions: hide(instructions) }),
        ...(appeal && { appeal: hide(appeal) }),
        ...(verdict && { verdict: hide(verdict) }),
      }
    }),
    ...(repayments && {
      repayments: repayments.map((one) =>
        one.reference && isEarlier(one.at) ? { ...one, reference: HIDDEN_WORDS } : one,
      ),
    }),
    ...(remarks && {
      remarks: remarks.map((one) => (isEarlier(one.at) ? { ...one, text: HIDDEN_WORDS } : one)),
    }),
  }
}
