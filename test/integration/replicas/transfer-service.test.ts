/**
 * A replica gives its state to callers with the secret, and reports the transfer in its status.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createProductsClient } from '../../../db-products/api.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import type { Replica } from '../../../replication/replica/start.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import {
  chunksOf,
  decodeManifest,
  type Manifest,
} from '../../../replication/transfer/export-files.ts'
import { connectToSource, type StateSource } from '../../../replication/transfer/rpc.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { secret, startProductsReplica } from './replica-fixture.ts'

const logger = createLogger({ name: 'transfer-test', level: 'error' })
const never = new AbortController().signal
const wanted = (atLeast: number) => ({ atLeast: atLeast as LogIndex, resume: '' })
const sources: StateSource[] = []

const dataDir = folderForAll()
let replica: Replica

beforeAll(async () => {
  replica = await startProductsReplica(dataDir, logger)
})

afterAll(async () => {
  for (const source of sources) source.close()
  await replica.stop()
})

function sourceFor(group: string, itsSecret = secret): StateSource {
  const address = { host: '127.0.0.1', port: replica.port }
  const source = connectToSource(address, { group, secret: itsSecret, timeoutMs: 30_000 })
  sources.push(source)
  return source
}

async function ready(source: StateSource): Promise<Manifest> {
  for (;;) {
    const offer = await source.describe(wanted(1), never)
    if (offer.kind === 'ready') return decodeManifest(offer.manifest)
    await new Promise((resolve) => setTimeout(resolve, 20))
  }
}

it('gives its state, and its status shows it', async () => {
  const source = sourceFor('products')
  const manifest = await ready(source)
  expect(manifest.tables.map(({ name }) => name)).toContain('items')
  expect(manifest.position.index).toBeGreaterThan(0)
  const [first] = chunksOf(manifest)
  expect(first?.sizeBytes).toBeGreaterThan(0)
  expect(await source.fetchChunk(manifest.exportId, 0, never)).toHaveLength(first?.sizeBytes ?? 0)
  expect(await source.fetchChunk('0000000000000000', 0, never)).toBeUndefined()

  const members = [{ host: '127.0.0.1', port: replica.port }]
  const client = createProductsClient({ members, secret, logger })
  const deadline = { atUnixMs: Date.now() + 60_000 }
  const { json } = await client.getStatus({ metrics: false }, { deadline })
  client.close()
  const { index } = manifest.position
  expect(JSON.parse(json).stateExports).toMatchObject([{ kind: 'ready', index }])
})

it('refuses another group, callers without the secret, and positions that it has not applied', async () => {
  const other = sourceFor('customers').describe(wanted(1), never)
  await expect(other).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })
  const stranger = sourceFor('products', 'quite another secret').describe(wanted(1), never)
  await expect(stranger).rejects.toThrow('another CLUSTER_SECRET')
  const later = sourceFor('products').describe(wanted(1_000_000), never)
  await expect(later).rejects.toMatchObject({ code: 'UNAVAILABLE' })
})

it('an aborted request ends', async () => {
  const abort = new AbortController()
  const asked = sourceFor('products').describe(wanted(1), abort.signal)
  abort.abort()
  await expect(asked).rejects.toThrow()
})
