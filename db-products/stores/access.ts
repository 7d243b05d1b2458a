/** How calls name a store: its seller by its id, and its till by its id and its key. */
import { z } from 'zod'
import { integer } from '../../replication/replica/requests.ts'
import * as field from '../fields.ts'

export const serialNumber = integer(1, Number.MAX_SAFE_INTEGER)
export const keyHash = z.string().regex(/^[0-9a-f]{64}$/, { error: 'must be a SHA-256 in hex' })

export const sellersStore = z.object({ sellerId: field.accountId, storeId: serialNumber })
export const tillsStore = z.object({ storeId: serialNumber, keyHash })

export const noStore = (id: number) => ({ message: `You have no store ${id}` })

export const wrongKey = (storeId: number) => ({
  message: `This is not the key of store ${storeId}. Its seller can make a new one`,
})
