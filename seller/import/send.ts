/** Puts up or edits any number of items, in batches. */
import { sharedDetails } from '../../common/item-details.ts'
import { batchLimits } from '../../roles/api/batch-limits.ts'
import type { BatchResult, EditResult } from '../api/bodies.ts'
import type { ItemRequest, SellerClient } from '../api.ts'
import type { PlannedEdit } from './plan/types.ts'

type Entry = { readonly item: ItemRequest; readonly reach?: number }

/** One batch at a time: the items keep their order, and other people's writes get in between. */
export async function sendItems<Sent extends Entry>(
  client: Pick<SellerClient, 'createItems'>,
  entries: Iterable<Sent>,
  onResult: (result: BatchResult, entry: Sent) => void,
): Promise<void> {
  const bodyOf = ({ item }: Sent, before: Sent | undefined): ItemRequest =>
    item.handle && item.handle === before?.item.handle ? { ...item, ...withoutShared } : item
  for (const { sent, bodies } of batchesOf(entries, bodyOf)) {
    const results = await client.createItems(bodies)
    for (const [place, result] of results.entries()) onResult(result, sent[place] as Sent)
  }
}

/** A variant gets these from its listing. */
const withoutShared = Object.fromEntries(sharedDetails.map((name) => [name, undefined]))

export async function sendEdits(
  client: Pick<SellerClient, 'editItems'>,
  edits: Iterable<PlannedEdit>,
  onResult: (result: EditResult, edit: PlannedEdit) => void,
): Promise<void> {
  for (const { sent, bodies } of batchesOf(edits, ({ edit }) => edit)) {
    const results = await client.editItems(bodies)
    for (const [place, result] of results.entries()) onResult(result, sent[place] as PlannedEdit)
  }
}

type Batch<Sent, Body> = { sent: Sent[]; bodies: Body[]; sizeBytes: number; reach: number }

/** `bodyOf` also gets the entry before it in the batch. `reach`: how many items it concerns. */
function* batchesOf<Sent extends { readonly reach?: number }, Body>(
  entries: Iterable<Sent>,
  bodyOf: (entry: Sent, before: Sent | undefined) => Body,
): Generator<Batch<Sent, Body>> {
  const encoder = new TextEncoder()
  const sizeOf = (body: Body): number => encoder.encode(JSON.stringify(body)).length + 1
  const empty = () => ({ sent: [], bodies: [], sizeBytes: '{"items":[]}'.length, reach: 0 })
  let batch: Batch<Sent, Body> = empty()
  for (const entry of entries) {
    let body = bodyOf(entry, batch.sent.at(-1))
    let sizeBytes = sizeOf(body)
    const { reach = 1 } = entry
    if (
      batch.reach + reach > batchLimits.items ||
      batch.sizeBytes + sizeBytes > batchLimits.bytes
    ) {
      if (batch.sent.length > 0) yield batch
      batch = empty()
      body = bodyOf(entry, undefined)
      sizeBytes = sizeOf(body)
    }
    batch.sent.push(entry)
    batch.bodies.push(body)
    batch.sizeBytes += sizeBytes
    batch.reach += reach
  }
  if (batch.sent.length > 0) yield batch
}
