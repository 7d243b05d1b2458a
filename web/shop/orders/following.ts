/** Loads purchases and their orders, and loads them again and again while the page is seen. */
import { useEffect, useRef } from 'preact/hooks'
import type { PurchaseBody } from '../../../buyer/api.ts'
import { withNextPages } from '../../../common/pages.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { type Loading, useLoad } from '../../kit/loading.tsx'
import { buyer, loadCart, session } from '../buyer.ts'
import { noteChange } from '../catalog.ts'

export const pageSize = 10

/** Purchases and orders have their times from different groups. */
const clocksDifferMs = 3_600_000

/** When to load again. Undefined: not before the key changes. */
type Again = { readonly inMs: number; readonly evenIfHidden?: true } | undefined

const usually: Again = { inMs: 4_000 }

/** Like useLoad. It keeps the last value after an error, and the error until there is a value. */
function useFollowed<Value>(
  key: string,
  load: () => Promise<Value | undefined>,
  againAfter: (value: Value | undefined) => Again,
): Loading<Value> {
  // Any answer may be the first to tell of a sale or a refund, as after paying on Stripe's page.
  const { value, error, isBusy, reload } = useLoad(key, () =>
    session.call(load).finally(noteChange),
  )
  const last = useRef<{ value?: Value | undefined; error?: unknown }>({})
  if (!isBusy) last.current = { value: value ?? last.current.value, error }
  const { inMs, evenIfHidden } = (isBusy ? undefined : againAfter(last.current.value)) ?? {}
  useEffect(() => {
    if (inMs === undefined) return
    const again = (): void => {
      if (evenIfHidden || !document.hidden) reload()
    }
    const timer = setTimeout(again, inMs)
    document.addEventListener('visibilitychange', again)
    return () => {
      clearTimeout(timer)
      document.removeEventListener('visibilitychange', again)
    }
  }, [inMs, evenIfHidden, value, error])
  return { value: last.current.value, error: last.current.error, isBusy, reload }
}

/** Thousands may be waiting. Those who have long to wait ask less often. */
function askAgain({ state, place, payment }: PurchaseBody, seemsPaid: boolean): Again {
  if (!isOpen(state) || (payment !== undefined && !seemsPaid)) return usually
  const inMs = state === 'review' ? 3_000 : Math.min(700 + 10 * (place ?? 0), 5_000)
  return { inMs, evenIfHidden: true }
}

/** `seemsPaid`: the buyer has just come back from paying on the provider's page. */
export function usePurchase(id: string, seemsPaid: boolean): Loading<PurchaseBody> {
  const hasEnded = useRef(false)
  const load = async (): Promise<PurchaseBody> => {
    const purchase = await buyer.getPurchase(id)
    if (!isOpen(purchase.state) && !hasEnded.current) await loadCart().catch(() => undefined)
    hasEnded.current = !isOpen(purchase.state)
    return purchase
  }
  return useFollowed(id, load, (purchase) => purchase && askAgain(purchase, seemsPaid))
}

/** At least the latest `count` purchases. */
export function useHistory(count: number): Loading<PageBody<PurchaseBody>> {
  const load = async () => {
    const first = await buyer.listPurchases({ limit: Math.min(count, 100) })
    return await withNextPages(first, buyer.nextPage, (all) => all.length >= count)
  }
  return useFollowed(String(count), load, () => usually)
}

/**
 * The orders of one purchase, or of the latest ones. They are loaded apart, so that purchases show
 * even while a products group is down or being upgraded.
 */
export function useOrdersOf(purchases: readonly PurchaseBody[]): Loading<readonly OrderBody[]> {
  const bought = purchases.filter(({ state }) => state === 'completed')
  const load = async () => {
    const oldest = bought.at(-1)
    if (oldest === undefined) return undefined
    const sinceMs = Date.parse(oldest.transitions[0]?.at ?? '') - clocksDifferMs
    const query = bought.length === 1 ? { purchaseId: oldest.id } : { limit: 30 }
    const first = await buyer.listOrders(query)
    const isEnough = (all: readonly OrderBody[]): boolean =>
      all.some((one) => Date.parse(one.placedAt) < sinceMs)
    return (await withNextPages(first, buyer.nextPage, isEnough)).items
  }
  const again = bought.length > 0 ? usually : undefined
  return useFollowed<readonly OrderBody[]>(bought.map(({ id }) => id).join(), load, () => again)
}
