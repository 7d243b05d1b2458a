/** An import takes long. So its calls and what it keeps are bound to the seller who has begun it. */
import { type ReadonlySignal, signal } from '@preact/signals'
import type { CatalogueItem as OwnItem } from '../../../seller/api.ts'
import { listOwnItems } from '../../../seller/import/run.ts'
import { stored } from '../../kit/settings.ts'
import { seller, session } from '../seller.ts'

export const loadOwnItems = (): Promise<OwnItem[]> => session.call(() => listOwnItems(seller))

const currentId = (): number | undefined => session.holder.peek()?.id

export function forThisSeller() {
  const sellerId = currentId()
  return {
    sellerId,
    call<Value>(work: () => Promise<Value>): Promise<Value> {
      if (currentId() === sellerId) return session.call(work)
      return Promise.reject(new Error('You have logged out.'))
    },
  }
}

/** Browsers keep about 5 million characters for a site, and the session needs some, too. */
const STORED_LENGTH_MAX = 2_000_000

const fitsStorage = (value: unknown): boolean =>
  JSON.stringify(value ?? null).length <= STORED_LENGTH_MAX

type Kept<Value> = {
  /** Of the seller who is logged in. */
  readonly now: ReadonlySignal<Value | undefined>
  ofThisSeller(): { read(): Value | undefined; write(value: Value | undefined): void }
}

/** A value for each seller that outlasts a reload. One that is too large for that lasts until then. */
export function keptForSeller<Value>(name: string): Kept<Value> {
  const storeOf = (sellerId: number | undefined) => stored<Value>(`${name} of seller ${sellerId}`)
  const unstored = new Map<number | undefined, Value | undefined>()
  const read = (sellerId: number | undefined) => storeOf(sellerId).read() ?? unstored.get(sellerId)
  const now = signal<Value | undefined>(undefined)
  const refresh = (): void => {
    now.value = read(currentId())
  }
  session.holder.subscribe(refresh)
  // Another window may import, too.
  addEventListener('storage', refresh)
  return {
    now,
    ofThisSeller(sellerId = currentId()) {
      const store = storeOf(sellerId)
      const write = (value: Value | undefined): void => {
        // If the storage is full, the earlier value must not stay.
        store.write(undefined)
        if (fitsStorage(value)) store.write(value)
        unstored.set(sellerId, store.read() === undefined ? value : undefined)
        refresh()
      }
      return { read: () => read(sellerId), write }
    },
  }
}
