/**
 * What was bought together with the items of a purchase, for its answer. The lookup runs beside the
 * purchase, which never waits for it. If it is late or fails, the answer names nothing.
 */
import { LruMap } from '../../common/lru-map.ts'
import { AddressLimiter } from '../../platform/http/rate-limit.ts'
import type { Products } from '../../roles/server/groups.ts'
import type { Ports, Suggestion } from '../ports.ts'

/** Until then it is not looked up again. */
const FRESH_MS = 10_000
/** Until then it is better than nothing. */
const KEPT_MS = 60_000
const CARTS_MAX = 1_000
/** A busy server leaves most out. So they cannot take the time that purchases need. */
const LOOKUPS_PER_SECOND = 1
const LOOKUPS_BURST = 10
const TIMEOUT_MS = 1_000

type Known = { readonly atMs: number; others: readonly Suggestion[] }

export function createBoughtTogether(products: Products): Ports['boughtTogether'] {
  const known = new LruMap<string, Known>(CARTS_MAX)
  const lookups = new AddressLimiter(LOOKUPS_PER_SECOND, LOOKUPS_BURST)

  async function lookUp(ids: string[], entry: Known): Promise<void> {
    const deadline = { atUnixMs: Date.now() + TIMEOUT_MS }
    const found = await products
      .listBoughtTogether({ context: { local: true }, ids }, { deadline })
      .catch(() => undefined)
    if (found) entry.others = found.items.map(({ id, name }) => ({ itemId: id, name }))
  }

  return ({ lines }) => {
    const ids = lines.map(({ itemId }) => itemId)
    const atMs = performance.now()
    const found = known.get(ids.join())
    const ageMs = atMs - (found?.atMs ?? -Infinity)
    const others = found !== undefined && ageMs < KEPT_MS ? found.others : []
    if (ageMs > FRESH_MS && lookups.take('all', atMs).waitMs === 0) {
      const entry = { atMs, others }
      known.set(ids.join(), entry)
      void lookUp(ids, entry)
    }
    return others
  }
}
