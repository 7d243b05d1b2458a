/** What all pages of the desk share: the client, the session, and the updates from the feed. */
import { batch, signal } from '@preact/signals'
import { createSellerClient } from '../../seller/api.ts'
import type { ChangeBody } from '../../seller/api/change-bodies.ts'
import type { SellerOperations } from '../../seller/operations/all.ts'
import { callsOf } from '../../roles/api/account-client.ts'
import type { ItemBody } from '../../roles/api/bodies.ts'
import { sleep } from '../kit/client-runtime.ts'
import { toast } from '../kit/frame.tsx'
import { clientOptions, moneyText } from '../kit/market.ts'
import { Session } from '../kit/session.ts'
import { loadWithheldPicturesAs } from '../kit/withheld.ts'
import { abridged, hasCode, isolated } from '../kit/words.ts'

export const seller = createSellerClient(clientOptions)
/** Calls any operation by its route. */
export const { call } = callsOf<SellerOperations>(seller)
export const session = new Session('seller', seller)
loadWithheldPicturesAs(seller)

/** Items as they are now, if they have changed since a list was loaded. Null: it is removed. */
export const changedItems = signal<ReadonlyMap<string, ItemBody | null>>(new Map())

/** Counters that trigger a reload. */
export const updates = { items: signal(0), sales: signal(0), rating: signal(0), orders: signal(0) }

export const isLive = signal(true)

/** Beyond this, loading the list again is cheaper than keeping track. */
const changedItemsMax = 2_000

export function noteItems(changes: readonly (readonly [id: string, now: ItemBody | null])[]): void {
  const all = new Map([...changedItems.value, ...changes])
  changedItems.value = all.size > changedItemsMax ? new Map() : all
  if (all.size > changedItemsMax) updates.items.value += 1
}

function apply(changes: readonly ChangeBody[]): void {
  const items = changes.filter((change) => change.kind === 'item')
  const sales = changes.filter((change) => change.kind === 'sale')
  const edits = items.filter(({ op }) => op !== 'ADD')
  if (edits.length > 0)
    noteItems(edits.map(({ op, key, data }) => [key, op === 'DELETE' ? null : data]))
  // Suspending a seller, and undoing it, changes all the seller's items.
  const isStopped = session.account.value?.standing !== undefined
  if (edits.some(({ data }) => (data?.hidden?.by === 'seller') !== isStopped))
    void session.refreshAccount()
  if (edits.length < items.length) updates.items.value += 1
  if (sales.length > 0) updates.sales.value += 1
  // A vote is a change of its item.
  if (changes.length > 0) updates.rating.value += 1
  // A refund changes its sale.
  for (const { data } of sales.filter(({ op }) => op === 'ADD').slice(-3)) {
    toast(`Sold: ${data.quantity} × ${isolated(abridged(data.name))} at ${moneyText(data.price)}`)
  }
}

/** The feed has nothing from before its cursor. */
function loadEverythingAgain(): void {
  changedItems.value = new Map()
  for (const counter of Object.values(updates)) counter.value += 1
}

/** Reads the feed for as long as this session lasts. Its cursor is good at any server. */
async function follow(token: string): Promise<void> {
  let cursor = 'now'
  while (seller.token === token) {
    try {
      const page = await session.call(() => seller.listChanges({ cursor, wait: cursor !== 'now' }))
      if (seller.token !== token) return
      batch(() => (cursor === 'now' ? loadEverythingAgain() : apply(page.items)))
      cursor = page.cursor
      isLive.value = true
      if (page.next === null) await sleep(200)
    } catch (error) {
      if (hasCode(error, 'CURSOR_EXPIRED')) cursor = 'now'
      isLive.value = false
      await sleep(1_000)
    }
  }
}

session.holder.subscribe((holder) => holder && void follow(holder.token))
