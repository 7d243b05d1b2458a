/** Uploads, moving and pruning, over a bucket in memory. */
import { randomUUID } from 'node:crypto'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { itemId } from '../../common/ids.ts'
import { type Bucket, bucketError } from '../../platform/s3/bucket.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import type { ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { silent } from '../../platform/testing/log.ts'
import { CostlyCalls } from '../../replication/replica/costly-calls.ts'
import type { RequestContext } from '../../replication/state-machine/application.ts'
import { MemoryTables } from '../../replication/state-machine/memory-tables.fixture.ts'
import { groupTimeTable, resultsTable } from '../../replication/state-machine/state-tables.ts'
import type { ProductsCommand } from '../calls.ts'
import { noon, parse, putUp, reset, rowOf, run, seller, tables } from '../calls.fixture.ts'
import type { Context } from '../declare.ts'
import { removeItem } from '../editing/revise.ts'
import type { ItemReference } from '../fields.ts'
import { sellers } from '../sellers/tables.ts'
import { bucketCalls } from './bucket-calls.ts'
import { pictureCalls } from './calls.ts'
import { restoreGeneration } from './generations.ts'
import { PictureStorage, sha256, type WithPictures } from './storage.ts'
import { pictureObjects, pictures } from './tables.ts'

const DAY_MS = 86_400_000
const deadline = { atUnixMs: Number.POSITIVE_INFINITY }
const objects = new Map<string, { bytes: Buffer; writtenAtMs: number }>()
let nowMs: number
let bucket: Bucket
let storage: PictureStorage
/** Runs before the next upload is ordered. */
let meanwhile: (() => Promise<unknown>) | undefined

const source = {
  rows: { find: (table: never, key: never) => ({ row: tables.find(table, key) }) },
  pool: { query: async () => ({ rows: tables.all(pictures) }) },
} as unknown as ReadSource

async function submit({ requestId: request_id }: RequestContext, body: object) {
  const stored = tables.find(resultsTable, { request_id })
  if (stored !== undefined) return { outcome: stored.outcome, replayed: true }
  const outcome = await run(body as ProductsCommand)
  const times = { applied_at_ms: nowMs, kept_until_ms: nowMs }
  tables.put(resultsTable, { request_id, fingerprint: '', outcome, ...times })
  return { outcome, replayed: false }
}

function storageOver(
  given: Bucket | undefined,
  groupName = 'products',
  reads = source,
): PictureStorage {
  const replica = {
    log: {
      submit: (one: { request: RequestContext; body: object }) => submit(one.request, one.body),
    },
    groupTimeMs: () => nowMs,
    requestLog: createRequestLog(silent),
    reads,
    databaseWatch: { answer: <Value>(work: () => Promise<Value>) => work() },
  }
  return new PictureStorage(replica, { bucket: given, groupName, costlyReads: new CostlyCalls() })
}

function pass(days: number): void {
  nowMs += days * DAY_MS
  const others = { gap_from_ms: 0, gap_to_ms: 0, forgotten_ms: 0, corrected_ms: 0 }
  tables.put(groupTimeTable, { one: true, unix_ms: nowMs, ...others })
}

beforeEach(() => {
  reset()
  objects.clear()
  nowMs = noon
  pass(0)
  bucket = {
    put: async (key, bytes) => void objects.set(key, { bytes, writtenAtMs: nowMs }),
    read: async (key) => objects.get(key)?.bytes,
    remove: async (key) => void objects.delete(key),
    list: async (prefix, after, limit) =>
      [...objects]
        .filter(([key]) => key.startsWith(prefix) && key > after)
        .map(([key, { bytes, writtenAtMs }]) => ({ key, sizeBytes: bytes.length, writtenAtMs }))
        .sort((a, b) => (a.key < b.key ? -1 : 1))
        .slice(0, limit),
  }
  storage = storageOver(bucket)
})

function upload(
  { category, serial }: ItemReference,
  text: string,
  requestId: string = randomUUID(),
  change: object = {},
) {
  const own = { sellerId: seller, itemId: itemId(category, serial), ifVersion: 0 }
  const picture = { type: 'image/png', bytes: Buffer.from(text) }
  return storage.upload({
    request: { requestId, fingerprint: '', retention: 'day', submittedAtMs: nowMs },
    body: parse(pictureCalls.addPicture, { ...own, picture, picturesMaxBytes: 0, ...change }),
    deadline,
    async submit(request, body) {
      const first = meanwhile
      meanwhile = undefined
      await first?.()
      return await submit(request, body)
    },
  })
}

async function offer(text: string): Promise<ItemReference> {
  const item = await putUp()
  expect((await upload(item, text)).outcome.ok).toBe(true)
  return item
}

const remove = async (item: ItemReference) => removeItem(await rowOf(item), tables)

async function uploadInVain(text: string): Promise<void> {
  const item = await putUp()
  meanwhile = () => remove(item)
  await upload(item, text)
}

const context = () => ({ pictures: storage, groupTimeMs: () => nowMs }) as Context & WithPictures
const stored = (): string[] => [...objects.values()].map(({ bytes }) => `${bytes}`).sort()
const inRows = (): string[] => tables.all(pictures).map(({ bytes }) => `${bytes}`)
const shown = async (text: string) =>
  (await storage.find(sha256(text), { address: '', accountId: 0 }, source))?.bytes.toString()

async function open(raises: boolean, takesOver = false): Promise<string> {
  const outcome = await run(parse(bucketCalls.openPictureGeneration, { raises, takesOver }))
  return outcome.ok ? outcome.value.generation : ''
}

const usual = { cursor: '', limit: 16, unusedDays: 30, isDryRun: false, takesOver: false }
const pruneStep = (change: Partial<typeof usual> = {}) =>
  bucketCalls.prunePictures.answer({ ...usual, ...change }, source, context())

async function prune(change: Partial<typeof usual> = {}) {
  await open(true, change.takesOver)
  return await pruneStep(change)
}

describe('an upload', () => {
  it('leaves no bytes in the rows, and counts for the allowance', async () => {
    storage = storageOver(bucket, 'products2')
    await offer('lamp')
    expect([...objects.keys()]).toEqual([expect.stringMatching(`^products2/${sha256('lamp')}\\.`)])
    expect([inRows(), await shown('lamp')]).toEqual([[], 'lamp'])
    expect(tables.all(sellers)).toMatchObject([{ picture_bytes: 4 }])
  })

  it.each([
    ['of another seller', { sellerId: seller + 1 }, 'ITEM_NOT_FOUND'],
    ['for no item', { itemId: '3-99' }, 'ITEM_NOT_FOUND'],
    ['under another category', { itemId: '4-1' }, 'ITEM_NOT_FOUND'],
    ['for another version', { ifVersion: 99 }, 'VERSION_MISMATCH'],
    ['beyond the allowance', { picturesMaxBytes: 7 }, 'QUANTITY_LIMIT'],
  ])('%s writes no object, nor does another one with its key', async (_, change, code) => {
    const item = await offer('lamp')
    const first = await upload(item, 'shoe', 'key', change)
    expect(first).toMatchObject({ outcome: { code }, replayed: false })
    expect(await upload(item, 'sock', 'key')).toEqual({ ...first, replayed: true })
    expect(stored()).toEqual(['lamp'])
  })

  it('of a ninth picture writes no object, but one of the eight is repaired', async () => {
    const item = await putUp()
    for (const text of 'abcdefgh') await upload(item, text)
    objects.clear()
    expect((await upload(item, 'i')).outcome).toMatchObject({ code: 'QUANTITY_LIMIT' })
    expect((await upload(item, 'a')).outcome.ok).toBe(true)
    expect([stored(), await shown('a')]).toEqual([['a'], 'a'])
  })

  it('is accepted by a replica that lags, and only with its object', async () => {
    const item = await putUp()
    const empty = { rows: { find: () => ({ row: undefined }) } } as unknown as ReadSource
    storage = storageOver(bucket, 'products', empty)
    vi.spyOn(bucket, 'put').mockRejectedValueOnce(bucketError('It is down'))
    await expect(upload(item, 'lamp', 'key')).rejects.toThrow('It is down')
    expect((await rowOf(item)).pictures).toEqual([])
    const first = await upload(item, 'lamp', 'key')
    expect([first.outcome.ok, first.replayed, await shown('lamp')]).toEqual([true, false, 'lamp'])
    expect(await upload(item, 'lamp', 'key')).toEqual({ ...first, replayed: true })
  })

  it('has the allowance of a bucket only if it goes there', async () => {
    const item = await putUp()
    const fits = async () =>
      (await upload(item, 'lamp', undefined, { picturesMaxBytes: 3, bucketMaxBytes: 4 })).outcome.ok
    storage = storageOver(undefined)
    expect(await fits()).toBe(false)
    storage = storageOver(bucket)
    expect(await fits()).toBe(true)
  })

  it('orders nothing while the store is down, so its key can be used again', async () => {
    const item = await putUp()
    vi.spyOn(bucket, 'put').mockRejectedValueOnce(bucketError('It is down'))
    await expect(upload(item, 'lamp', 'key')).rejects.toThrow('It is down')
    expect(await upload(item, 'lamp', 'key')).toMatchObject({
      outcome: { ok: true },
      replayed: false,
    })
  })

  it('is put again if a prune deletes its object before it is ordered', async () => {
    const item = await putUp()
    meanwhile = async () => expect(await prune({ unusedDays: 0 })).toMatchObject({ deleted: 1 })
    const first = await upload(item, 'lamp', 'key')
    expect([first.outcome.ok, first.replayed, await shown('lamp')]).toEqual([true, false, 'lamp'])

    const before = await rowOf(item)
    await prune()
    for (const replica of [storage, storageOver(undefined)]) {
      storage = replica
      expect(await upload(item, 'lamp', 'key')).toEqual({ ...first, replayed: true })
    }
    expect(await rowOf(item)).toEqual(before)
  })

  it.each([false, true])('is not hit by a late DELETE (after a restore: %s)', async (restores) => {
    await remove(await offer('lamp'))
    const backup = new MemoryTables()
    backup.copyFrom(tables)
    pass(31)
    const late = vi.spyOn(bucket, 'remove').mockResolvedValue()
    await prune()
    if (restores) {
      tables.copyFrom(backup)
      await restoreGeneration(tables)
      storage = storageOver(bucket)
    }
    await offer('lamp')
    expect(late.mock.calls.map(([key]) => objects.delete(key))).toEqual([true])
    expect(await shown('lamp')).toBe('lamp')
  })
})

describe('a read', () => {
  it('shows no wrong bytes', async () => {
    await offer('lamp')
    for (const { bytes } of objects.values()) bytes.write('d')
    expect(await shown('lamp')).toBeUndefined()
  })

  it('downloads a picture once, and shows it only while an item has it', async () => {
    const item = await offer('lamp')
    const read = vi.spyOn(bucket, 'read')
    const views = await Promise.all(Array.from({ length: 100 }, () => shown('lamp')))
    expect(new Set([...views, await shown('lamp')])).toEqual(new Set(['lamp']))
    expect(read).toHaveBeenCalledOnce()
    await remove(item)
    expect(await shown('lamp')).toBeUndefined()
  })

  it('without the bytes needs no bucket', async () => {
    const item = await offer('lamp')
    storage = storageOver(undefined)
    const request = { hash: sha256('lamp'), withoutBytes: true, context: null }
    const find = async () =>
      (await pictureCalls.getPicture.answer(request, source, context())).picture
    expect(await find()).toMatchObject({ type: 'image/png' })
    await remove(item)
    expect(await find()).toBeNull()
  })

  it('that waits for the store holds up no read of the rows', async () => {
    const slow = Array.from({ length: 20 }, (_, number) => `slow ${number}`)
    for (const text of slow) await offer(text)
    storage = storageOver(undefined)
    await offer('lamp')
    storage = storageOver(bucket)
    let answer = (): void => undefined
    const answered = new Promise<undefined>((resolve) => {
      answer = () => resolve(undefined)
    })
    const read = vi.spyOn(bucket, 'read').mockReturnValue(answered)
    const waiting = slow.map(shown)
    await expect.poll(() => read.mock.calls.length).toBe(20)
    expect(read).toHaveBeenCalledWith(expect.anything(), expect.anything(), { isUrgent: true })
    expect(await shown('lamp')).toBe('lamp')
    answer()
    await Promise.all(waiting)
  })
})

describe('moving', () => {
  const copy = (generation: string) =>
    bucketCalls.copyPictures.answer({ cursor: '', limit: 16, generation }, source, context())
  const move = (generation: string, { pictures }: { pictures: object[] }) =>
    run(parse(bucketCalls.movePictures, { generation, pictures }))
  let items: ItemReference[]

  beforeEach(async () => {
    storage = storageOver(undefined)
    items = [await offer('lamp'), await offer('shoe')]
    storage = storageOver(bucket)
  })

  it('skips what was deleted or moved since the copy', async () => {
    const generation = await open(false)
    const copied = await copy(generation)
    await remove(items[1] as ItemReference)
    expect(await move(generation, copied)).toMatchObject({ value: { pictures: 1, sizeBytes: 4 } })
    expect(await move(generation, copied)).toMatchObject({ value: { pictures: 0 } })
    expect([inRows(), await shown('lamp'), await shown('shoe')]).toEqual([[], 'lamp', undefined])
  })

  it('takes no bytes away if a prune has begun since the copy', async () => {
    const generation = await open(false)
    const copied = await copy(generation)
    await prune({ unusedDays: 0 })
    expect(await move(generation, copied)).toMatchObject({ details: { generationEnded: true } })
  })

  it('offers only what it has read back, and names a damaged row', async () => {
    const generation = await open(false)
    vi.spyOn(bucket, 'read').mockResolvedValueOnce(Buffer.from('damp'))
    await expect(copy(generation)).rejects.toThrow('damaged right after it was written')
    tables.put(pictures, { hash: sha256('shoe'), type: 'image/png', bytes: Buffer.from('shoo') })
    const expected = { pictures: [{ hash: sha256('lamp') }], damaged: [sha256('shoe')] }
    expect(await copy(generation)).toMatchObject(expected)
  })
})

describe('pruning', () => {
  it('goes by the end of the last use, or by the age of what was never used', async () => {
    const [early, late] = [await offer('early'), await offer('late')]
    await offer('used')
    await uploadInVain('refused')
    await remove(early)
    pass(29)
    await remove(late)
    expect(await prune()).toMatchObject({ deleted: 0 })
    pass(2)
    await uploadInVain('young')
    const dry = await pruneStep({ isDryRun: true })
    expect([dry.deleted, dry.deletedBytes, objects.size]).toEqual([2, 12, 5])
    expect(await prune()).toEqual(dry)
    expect(stored()).toEqual(['late', 'used', 'young'])
  })

  it('deletes nothing of the current generation', async () => {
    await remove(await offer('lamp'))
    pass(31)
    expect(await pruneStep()).toMatchObject({ deleted: 0 })
    expect(await pruneStep({ isDryRun: true })).toMatchObject({ deleted: 1 })
  })

  it('goes on where a full step has ended', async () => {
    for (const text of ['a', 'b', 'c']) await remove(await offer(text))
    pass(31)
    const { deleted, nextCursor: cursor } = await prune({ limit: 2, isDryRun: true })
    const rest = await pruneStep({ limit: 2, isDryRun: true, cursor })
    expect([deleted, rest.deleted, rest.nextCursor]).toEqual([2, 1, ''])
  })

  it('leaves the objects of another marketplace alone', async () => {
    await offer('theirs')
    reset()
    pass(31)
    expect(await prune({ takesOver: true })).toMatchObject({ deleted: 0, foreign: 1 })
  })

  it('leaves those from before a restore alone until it takes them over', async () => {
    await remove(await offer('theirs'))
    await restoreGeneration(tables)
    storage = storageOver(bucket)
    await remove(await offer('ours'))
    pass(31)
    expect(await prune()).toMatchObject({ deleted: 1, inherited: 1 })
    expect(stored()).toEqual(['theirs'])
    expect(await prune({ takesOver: true })).toMatchObject({ deleted: 1, inherited: 0 })
  })

  it('by an original that returns leaves what the restored marketplace may use', async () => {
    const item = await offer('lamp')
    const original = new MemoryTables()
    original.copyFrom(tables)
    await restoreGeneration(tables)
    const objectsInUse = { query: async () => ({ rows: tables.all(pictureObjects) }) }
    const checking = { cursor: '', limit: 16, isQuick: true }
    const restored = { ...source, pool: objectsInUse } as unknown as ReadSource
    await bucketCalls.checkPictures.answer(checking, restored, context())

    tables.copyFrom(original)
    await remove(item)
    pass(31)
    expect(await prune()).toMatchObject({ deleted: 0, inherited: 1, foreign: 0 })
    expect(stored()).toContain('lamp')
    expect(await prune({ takesOver: true })).toMatchObject({ deleted: 1, inherited: 0 })
    expect(stored()).toEqual([])
  })
})
