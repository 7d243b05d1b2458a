/** What a restore decides before it starts a replica. These backups have no changes after them. */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { HOUR_MS } from '../../common/time.ts'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { writePiece } from '../backup/changes/pieces.fixture.ts'
import { seal } from '../backup/sealed/archive.ts'
import { newKey, type OperatorKey } from '../backup/sealed/keys.ts'
import { openFolderRepository } from '../backup/repository/folder.ts'
import { backupName, listPieces, pieceName } from '../backup/repository/names.ts'
import { readPredecessors } from '../backup/repository/predecessors.ts'
import { ClusterDirectory } from '../cluster/directory.ts'
import { cleanerOf, type Decision, decide, plainPathIn, type SealedOptions } from './decide.ts'
import { readHorizon, repositoryUpTo } from './horizon.ts'
import { gapFor } from './moment.ts'
import { rememberPredecessors } from './predecessors.ts'
import { readContents } from './restore.ts'
import { saveUndone } from './until/report.ts'
import { timeWithZone } from './until/time.ts'
import { type Contents, payment, writePlain } from './until/rows.fixture.ts'

const confirm = vi.fn<() => Promise<boolean>>()
const said: string[] = []
const folder = folderForEach()
const repository = openFolderRepository(folder)
const directory = new ClusterDirectory(join(folder, 'data'))
const [first, restored] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb']
const beganAtMs = Date.now() - 10 * HOUR_MS
const hour = (count: number): number => beganAtMs + count * HOUR_MS
const wasTerminal = process.stderr.isTTY
let key: OperatorKey

beforeAll(async () => {
  key = (await newKey()).key
})

beforeEach(() => {
  said.length = 0
  confirm.mockReset()
  const keyboard = Object.assign(new PassThrough(), { isTTY: true })
  let isAsked = false
  keyboard.on('pause', () => {
    isAsked = false
  })
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(keyboard as never)
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
    said.push(String(text).trimEnd())
    if (isAsked || !String(text).includes('(y/N)')) return true
    isAsked = true
    void confirm().then((isYes) => keyboard.write(isYes ? 'y\r' : 'n\r'))
    return true
  })
  process.stderr.isTTY = true
})

afterEach(() => {
  vi.restoreAllMocks()
  process.stderr.isTTY = wasTerminal
})

/** Stores a backup of this hour, which is also its serial. Resolves with its name. */
async function put(serial: number, contents: Contents = {}, lineage = [first]): Promise<string> {
  const [plain, takenAt] = [join(folder, 'plain'), new Date(hour(serial)).toISOString()]
  const totals = await writePlain(plain, takenAt, contents)
  const marketplace = lineage.at(-1) ?? ''
  const carried = { settings: { CLUSTER_SECRET: 'the secret' } }
  const about = { marketplace, lineage, serial, takenAt, totals, carried }
  const name = backupName(marketplace, takenAt, serial)
  await writeFile(join(folder, name), seal(plain, about, key.machineKey))
  return name
}

/** Runs the first half of a restore, whose process then dies. */
async function run(given: Partial<SealedOptions> = {}): Promise<Decision> {
  const options = {
    ...{
      backup: undefined,
      until: undefined,
      undelete: false,
      key,
      repository,
      command: 'restore',
    },
    ...{ dataDir: directory.path, rehearse: false, keepPayments: false, json: false },
    isConfirmed: true,
    ...given,
  }
  const clean = cleanerOf(directory)
  try {
    return await decide(directory, options, new AbortController().signal)
  } catch (error) {
    clean()
    throw error
  } finally {
    if (existsSync(directory.restoreMark)) {
      const { identity: _, ...mark } = JSON.parse(readFileSync(directory.restoreMark, 'utf8'))
      writeFileSync(directory.restoreMark, JSON.stringify(mark))
    }
  }
}

const buyer = (deletion: string | null) => ({
  'customers.accounts': [{ role: 'buyer', id: 1, username: 'bo', deletion }],
})
const deletedByAnn = {
  ...buyer('done'),
  'customers.actions': [
    { serial: 1, at_ms: hour(2), operator: 'ann', action: 'delete account', subject: 'buyer 1' },
  ],
}

it('takes what the old marketplace has stored while the question waited', async () => {
  const earlier = await put(1)
  let later = ''
  confirm.mockImplementationOnce(async () => {
    expect(said.join()).toContain(`Found ${earlier}`)
    later = await put(2)
    return true
  })
  expect((await run({ isConfirmed: false })).found.name).toBe(later)
  expect(confirm).toHaveBeenCalledOnce()
})

it('leaves nothing behind if the answer is no', async () => {
  await put(1)
  confirm.mockResolvedValue(false)
  await expect(run({ isConfirmed: false })).rejects.toThrow('Nothing was changed')
  expect(existsSync(directory.path)).toBe(false)
})

it('goes back with the rows of that time, and the payments of the end', async () => {
  await put(1, { rows: buyer(null), payments: [payment('p')] })
  await put(2, { rows: buyer('done'), payments: [payment('p', 1), payment('q')] })
  const { moment } = await run({ until: hour(1.5) })
  expect(moment).toMatchObject({ atMs: hour(1), rewound: { deleted: [{ id: 1 }] } })
  const { payments, header } = await readContents(plainPathIn(directory))
  expect(payments).toEqual([payment('p', 1), payment('q')])
  expect(header.salvaged).toBeDefined()
})

it('a second try at going back keeps the payments and the ids of the first', async () => {
  const ids = (value: number) => ({ 'customers.counters': [{ name: 'buyer', value }] })
  await put(1, { rows: ids(1) })
  await put(2, { rows: ids(2), payments: [payment('p')] })
  await put(3, { rows: ids(50_000_000), payments: [payment('p'), payment('q')] }, [first, restored])
  const { gap } = await run({ until: hour(1.5) })
  expect((await readContents(plainPathIn(directory))).payments).toHaveLength(2)
  expect(gap).toBeGreaterThan(51_000_000)
})

const paid = {
  'products.payouts': [{ run_id: 'P'.repeat(10), seller_id: 7, amount: 1_250, state: 'paid' }],
}

it('a third try lists the payout that only the first restored marketplace has made', async () => {
  const backup = await put(1)
  await put(2, { rows: paid }, [first, restored])
  await put(3, {}, [first, 'cccccccccccc'])
  const { rewound } = (await run({ backup, until: hour(1.5) })).moment
  expect(rewound).toMatchObject({ payouts: [{ id: 'PPPPPPPPPP-7' }], unchecked: undefined })
})

it('does not repeat the deletions that an earlier restore has undone', async () => {
  await put(1, { rows: deletedByAnn })
  await put(2, { rows: buyer(null) }, [first, restored])
  await put(3, { rows: buyer(null) }, [first, restored])
  expect((await run({ until: hour(2.5) })).moment.rewound?.deleted).toEqual([])
})

it('notes from when damage may hide payouts, also if a later marketplace is sound', async () => {
  await put(1)
  await put(2, { payments: [payment('p')] })
  const damaged = join(folder, await put(3, { rows: paid }))
  writeFileSync(damaged, readFileSync(damaged).subarray(0, -20))
  await put(4, {}, [first, restored])
  const { rewound } = (await run({ until: hour(1.5) })).moment
  const about = { currency: 'EUR', currencyDecimals: 2, momentMs: hour(1) }
  const undone = rewound && readFileSync(saveUndone(directory, rewound, about), 'utf8')
  expect(undone).toContain(`erasures after ${timeWithZone(hour(2))} cannot be checked`)
})

it('lists the undone purchases that are paid at pickup, because no payment tells of them', async () => {
  const price = { amount: 450, currency: 'EUR' }
  const purchase = (id: string, state: string, checkout: string, itemId: string) => {
    const lines = [{ itemId, sellerId: 3, quantity: 2, price }]
    return { id, state, buyer_id: 7, lines, checkout: { id: checkout } }
  }
  const earlier = purchase('a', 'completed', 'pickup_live', '1-1')
  const later = [
    purchase('b', 'completed', 'pickup_live', '1-2'),
    purchase('c', 'failed', 'pickup_live', '1-3'),
    purchase('d', 'completed', 'cs_live_1', '1-4'),
  ]
  await put(1, { rows: { 'customers.purchases': [earlier] } })
  await put(2, { rows: { 'customers.purchases': [earlier, ...later] } })
  const { rewound } = (await run({ until: hour(1.5) })).moment
  const about = { currency: 'EUR', currencyDecimals: 2, momentMs: hour(1) }
  const undone = rewound && readFileSync(saveUndone(directory, rewound, about), 'utf8')
  expect(undone?.match(/^seller .*/gm)).toEqual(['seller 3 | buyer 7 | 2 of item 1-2 at 4.50 EUR'])
})

it('goes back although the end is damaged, and says what it could not check', async () => {
  await put(1)
  const damaged = join(folder, await put(2, { payments: [payment('p')] }))
  writeFileSync(damaged, readFileSync(damaged).subarray(0, -20))
  expect((await run({ until: hour(1.5) })).moment.atMs).toBe(hour(1))
  expect(said.join('\n')).toMatch(/is cut or damaged.*erasures after .* cannot be checked/s)
})

it('asks whether what operators have deleted comes back, and only once', async () => {
  await put(1, { rows: buyer(null) })
  await put(2, { rows: deletedByAnn })
  confirm.mockResolvedValue(true)
  const options = { until: hour(1.5), isConfirmed: false }
  expect((await run(options)).undelete).toBe(true)
  expect(said.join('\n')).toContain('buyer 1 (bo), by ann')
  expect((await run(options)).undelete).toBe(true)
  expect(confirm).toHaveBeenCalledTimes(2)
})

it('where nobody is asked, deletions are repeated', async () => {
  await put(1, { rows: buyer(null) })
  await put(2, { rows: deletedByAnn })
  expect((await run({ until: hour(1.5) })).undelete).toBe(false)
  await expect(run({ until: hour(1.5), undelete: true })).rejects.toThrow('leave out --undelete')
})

it('goes on with the same moment and the same end, whatever has arrived since', async () => {
  await put(1)
  const end = await put(2, { payments: [payment('p')] })
  const { fileId } = (await run({ until: hour(1.5) })).moment
  await put(3, { payments: [payment('p'), payment('q')] })
  expect((await run({ until: hour(1.5) })).moment.fileId).toBe(fileId)
  expect((await run()).moment.fileId).toBe(fileId)
  await expect(run({ until: hour(2.5) })).rejects.toThrow(/half restored to .*leave out --until/s)
  rmSync(join(folder, end))
  await expect(run()).rejects.toThrow('from files of the store that have changed since')
})

it('keeps the later payments and lists the payouts if the changes of a backup end early', async () => {
  const backup = await put(1)
  await put(2, { rows: paid, payments: [payment('p')] })
  const cuts = [{ atMs: hour(2), positions: {} }]
  const piece = { marketplace: first, serial: 3, stream: 2, previous: 2, from: {}, cuts }
  await writePiece(folder, key.machineKey, { ...piece, changeAt: () => [] })
  const { rewound } = (await run({ backup, until: 'now' })).moment
  expect(rewound).toMatchObject({ changedPayments: 1, payouts: [{ id: 'PPPPPPPPPP-7' }] })
  expect(said.join()).toContain('leave out the name and --until')
})

it.each([24, 8_760])('needs no --gap for a newest backup %i hours ahead', async (hours) => {
  await put(1)
  const newest = await put(10 + hours)
  const { found, moment, gap } = await run()
  expect(found.name).toBe(newest)
  expect(gap).toBeGreaterThan(240_000_000)
  expect(gap).toBeLessThan(500_000_000)
  expect(gapFor(found, moment, hour(11)) - gapFor(found, moment, hour(10))).toBe(360_000)
})

it('refuses a named backup that is later than the time', async () => {
  const backup = await put(2)
  await expect(run({ backup, until: hour(1) })).rejects.toThrow('was taken after that time')
})

it('sees no piece that has arrived after it has looked', async () => {
  await put(1)
  writeFileSync(join(folder, pieceName(first, 5)), 'a piece')
  const seen = repositoryUpTo(repository, await readHorizon(repository))
  writeFileSync(join(folder, pieceName(first, 6)), 'a piece')
  expect((await listPieces(seen, first, 1)).map(({ serial }) => serial)).toEqual([5])
})

async function notedAfter({ found, seen }: Decision): Promise<number[]> {
  const next = { kind: 'folder', path: folder } as const
  await rememberPredecessors(found, { dataDir: directory.path, key, seen, next })
  return readPredecessors(directory.path).map(({ serial }) => serial)
}

it('does not note as replaced what has arrived after it has looked', async () => {
  await put(1)
  const decision = await run()
  await put(2)
  expect(await notedAfter(decision)).toEqual([1])
})

it('after a restore from a copy, notes how far the store itself has come', async () => {
  const name = await put(1)
  cpSync(join(folder, name), join(folder, 'before', name))
  await put(2)
  const decision = await run({ repository: openFolderRepository(join(folder, 'before')) })
  expect([decision.found.name, await notedAfter(decision)]).toEqual([name, [2]])
})
