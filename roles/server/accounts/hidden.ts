/**
 * What a buyer no longer sees after a reset through an unconfirmed address, because the account may
 * have passed to a stranger (db-customers/accounts/hidden.ts).
 */
import type { Deadline } from '../../../common/deadline.ts'
import { parsePurchaseId } from '../../../common/ids.ts'
import type { Account__Output } from '../../../db-customers/api.ts'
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

/**
 * Without what the buyer has written in it, and the answers, which may quote that or a name. Its
 * tracking numbers go too, because a carrier's page shows where the parcel goes.
 */
export function withoutWords(order: OrderBody, { untilMs }: Hidden): OrderBody {
  const { shipments, cancellation, returns, remarks, repayments } = order
  const isEarlier = (at: string): boolean => Date.parse(at) <= untilMs + PRODUCTS_LEAD_MS
  const hide = (words: string | null): string | null => words && HIDDEN_WORDS
  return {
    ...order,
    shipments: shipments.map(({ former: _, ...one }) => ({ ...one, trackingNumber: null })),
    ...(cancellation &&
      cancellation.by !== 'marketplace' && {
        cancellation: { ...cancellation, reason: hide(cancellation.reason) },
      }),
    returns: returns.map((one) => {
      if (!isEarlier(one.requestedAt)) return one
      const { appeal, verdict, answer, instructions } = one
      return {
        ...one,
        // Without these words, the pages would ask to send back what never came.
        reason: neverCame(one) ? `${NEVER_CAME} ${HIDDEN_WORDS}` : HIDDEN_WORDS,
        answer: hide(answer),
        ...(instructions && { instructions: HIDDEN_WORDS }),
        ...(appeal && { appeal: HIDDEN_WORDS }),
        ...(verdict && { verdict: HIDDEN_WORDS }),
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
