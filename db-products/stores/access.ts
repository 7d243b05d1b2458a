/** How calls name a store: its seller by its id, and its till by its id and its key. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { reportIdPattern } from '../../common/stores.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import * as field from '../fields.ts'
import type { StoreRow } from './tables.ts'

export const serialNumber = integer(1, Number.MAX_SAFE_INTEGER)
export const keyHash = z.string().regex(/^[0-9a-f]{64}$/, { error: 'must be a SHA-256 in hex' })

/** Cancels units without asking the till that has accepted them. */
export const force = unlessEmpty(z.literal(true))

export const sellersStore = z.object({ sellerId: field.accountId, storeId: serialNumber })
export const tillsStore = z.object({
  storeId: serialNumber,
  keyHash,
  /** Empty: the till has not named itself. Missing in the log entries of 0.5.0. */
  tillId: z.literal('').or(z.string().regex(reportIdPattern)).optional(),
})

export const noStore = (id: number) => ({ message: `You have no store ${id}` })

/** The store, if this is its till (T12). UNAUTHENTICATED, also if there is no such store. */
export function storeOfTill(
  store: StoreRow | undefined,
  { storeId, keyHash, tillId }: z.output<typeof tillsStore>,
): Outcome<StoreRow> {
  if (store?.key_hash !== keyHash) {
    const message = `This is not the key of store ${storeId}. Its seller can make a new one`
    return refuse('UNAUTHENTICATED', { message })
  }
  if (!store.till_id || tillId === undefined || tillId === store.till_id) return succeed(store)
  const message =
    `Another till uses this key, and store ${storeId} can have only one. ` +
    `To replace that till, the seller makes a new key: ./agora seller stores key ${storeId}`
  return refuse('UNAUTHENTICATED', { message })
}
