/** Puts up any number of items, in batches. */
import { batchLimits } from '../../shop/batch-limits.ts'
import type { ItemRequest as BatchItem, SellerClient } from '../api.ts'
import type { BatchResult } from '../bodies.ts'

type Entry = { readonly item: BatchItem }

/** One batch at a time: the items keep their order, and other people's writes get in between. */
export async function sendItems<Sent extends Entry>(
  client: Pick<SellerClient, 'createItems'>,
  entries: Iterable<Sent>,
  onResult: (result: BatchResult, entry: Sent) => void,
): Promise<void> {
  for (const batch of batchesOf(entries)) {
    const results = await client.createItems(batch.map(({ item }) => item))
    for (const [place, result] of results.entries()) onResult(result, batch[place] as Sent)
  }
}

function* batchesOf<Sent extends Entry>(entries: Iterable<Sent>): Generator<Sent[]> {
  const roomBytes = batchLimits.bytes - '{"items":[]}'.length
  let batch: Sent[] = []
  let sizeBytes = 0
  for (const entry of entries) {
    const ownBytes = new TextEncoder().encode(JSON.stringify(entry.item)).length + 1
    if (batch.length === batchLimits.items || sizeBytes + ownBytes > roomBytes) {
      yield batch
      batch = []
      sizeBytes = 0
    }
    batch.push(entry)
    sizeBytes += ownBytes
  }
  if (batch.length > 0) yield batch
}
