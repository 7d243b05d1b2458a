import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { succeed } from '../../common/errors.ts'
import { latestCut } from '../../platform/rpc/cut-number.ts'
import { silent } from '../../platform/testing/log.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import type { LogIndex, ReplicatedLog } from '../replicated-log.ts'
import type { Command } from '../state-machine/application.ts'
import { type Head, noCut } from '../state-machine/cut.ts'
import { cutCommand, isGroupCommand } from '../state-machine/group-commands.ts'
import { Tail } from './tail.ts'
import type { TailEntry } from './tail-files.ts'

type Entry = Command<{ type: string; text?: string; head?: Head | undefined }>
type Given = Entry & { isRefused?: boolean }
type Replica = Awaited<ReturnType<typeof replica>>

const request = { requestId: 'r', fingerprint: '', retention: 'brief', submittedAtMs: 1 } as const
const change = (text = '') => ({ request, body: { type: 'buy', text } })
const clock = { request, body: { type: 'clock' } }
const saved = (shop: number) =>
  cutCommand(2, { positions: { shop }, atMs: Date.now(), isBroken: false } as unknown as Head)

/** A tail before a database that only counts. Each argument of apply() is one index. */
async function replica({
  folder = join(temporaryFolder(), 'tail'),
  index = 0,
  maxBytes = 1e9,
} = {}) {
  const isChange = (command: Entry) => !isGroupCommand(command)
  const options = { folder, part: 'shop', isChange, readCut: async () => noCut, logger: silent }
  const tail = await Tail.open({ ...options, maxBytes }, index)
  onTestFinished(() => tail.files.flush())
  const database = { index, endsAt: Infinity }
  const at = (index: number) => ({ index: index as LogIndex, context: undefined })
  const machine = tail.following({
    position: async () => at(database.index),
    reload: async () => at(database.index),
    async apply(batch, upTo) {
      database.index = Math.min(upTo.index, database.endsAt)
      return batch
        .filter((one) => one.index <= database.index)
        .map(({ command: { body } }) => succeed({ head: body.head ?? null }))
        .map((outcome) => ({ outcome, replayed: false }))
    },
  })
  const apply = (...indexes: (Given | Given[])[]) => {
    const batch = indexes.flatMap((commands, place) =>
      [commands].flat().map(({ isRefused = false, ...command }) => {
        return { index: at(database.index + 1 + place).index, command, isRefused }
      }),
    )
    return machine.apply(batch, at(database.index + indexes.length)).then(() => tail.files.flush())
  }
  const read = async (after: number, upTo: number) => {
    const parts = []
    for (let place = { after, skipBytes: 0 }; place.after < upTo;) {
      const found = await tail.files.read(place, upTo)
      if (found === undefined) return undefined
      expect(found.lines.length).toBeLessThanOrEqual(2 ** 20)
      parts.push(found.lines)
      place = found.next
    }
    const lines = Buffer.concat(parts).toString().trimEnd().split('\n')
    return lines.map((line): TailEntry<Entry> => JSON.parse(line))
  }
  const texts = async (after: number, upTo: number) =>
    (await read(after, upTo))?.map(([, [command]]) => command?.body.text)
  return { tail, folder, database, machine, apply, read, texts }
}

it('keeps nothing before the first cut, and then a line for each index', async () => {
  const { apply, read, tail } = await replica()
  await apply(change('early'))
  expect(tail.files.range).toBeUndefined()
  await apply(cutCommand(1), [change('a'), change('b')], [], clock)
  expect(await read(2, 4)).toEqual([
    [3, [change('a'), change('b')]],
    [4, []],
  ])
  expect(await read(0, 4)).toBeUndefined()
})

it('counts the changes after the head, and no entry of the clock', async () => {
  const { apply, tail } = await replica()
  await apply(cutCommand(1), change(), change())
  expect(tail.unsaved()).toBeUndefined()
  await apply(cutCommand(2), change(), saved(3), clock)
  expect(tail.unsaved()).toMatchObject({ changes: 1, sinceMs: expect.any(Number), isExact: true })
  expect(tail.pendingAfter(3)).toMatchObject({ isWhole: true, lastIndex: 5 })
  await apply(cutCommand(3), saved(7), clock)
  expect(tail.unsaved()).toMatchObject({ changes: 0, sinceMs: undefined })
})

it('gives out a line of several megabytes in parts, and deletes what the store has', async () => {
  const { apply, texts, folder } = await replica()
  const large = change('é'.repeat(1_500_000))
  await apply(cutCommand(1), large, change('next'))
  await apply(large)
  await apply(change('last'))
  expect((await texts(1, 5))?.map((text) => text?.length)).toEqual([1_500_000, 4, 1_500_000, 4])
  await apply(saved(4))
  expect(readdirSync(folder)).toEqual(['5', '6'])
})

it('keeps nothing that the store has, however little it is', async () => {
  const { apply, folder } = await replica()
  await apply(cutCommand(1))
  await apply(change('12 Elm Street'), cutCommand(2), clock)
  const kept = () => readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'))
  expect(String(kept())).toContain('Elm')
  await apply(saved(2))
  expect(String(kept())).not.toContain('Elm')
})

it('has each entry once if a batch ends early and comes again', async () => {
  const { apply, texts, database, tail } = await replica()
  database.endsAt = 2
  await apply(cutCommand(1), change('a'), change('b'))
  database.endsAt = Infinity
  await apply(change('b'), change('c'))
  expect(await texts(1, 4)).toEqual(['a', 'b', 'c'])
  expect(tail.pendingAfter(0).changes).toBe(3)
})

it('goes on after a restart, without what the database lacks or a crash has torn', async () => {
  const { apply, folder } = await replica()
  await apply(cutCommand(1), change('a'), change('lost'))
  appendFileSync(join(folder, '1'), '[4,[{"requ')
  const again = await replica({ folder, index: 2 })
  await again.apply(change('b'))
  expect(await again.texts(1, 3)).toEqual(['a', 'b'])
  expect(again.tail.pendingAfter(0)).toMatchObject({ isWhole: true, changes: 2 })
})

it.each<[string, (one: Replica) => Promise<Replica>]>([
  ['its last entries are lost', ({ folder }) => replica({ folder, index: 3 })],
  [
    'a file has a hole',
    ({ folder }) => {
      writeFileSync(join(folder, '1'), '\0\0\0\n[2,[]]\n')
      return replica({ folder, index: 2 })
    },
  ],
  [
    "another member's state is installed",
    async (one) => {
      one.database.index = 9
      await one.machine.reload()
      return one
    },
  ],
  ['an entry is refused', (one) => one.apply({ ...change(), isRefused: true }).then(() => one)],
  [
    'the store is too far behind',
    async (one) => {
      await one.apply(change('x'.repeat(2_000)))
      await one.apply(change())
      return one
    },
  ],
  [
    'no cut is taken for days',
    async (one) => {
      const later = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 3 * 86_400_000)
      await one.apply(clock).finally(() => later.mockRestore())
      return one
    },
  ],
  [
    'a file is deleted',
    async (one) => {
      rmSync(join(one.folder, '1'))
      await one.apply(change())
      expect(await one.read(0, 2)).toBeUndefined()
      return one
    },
  ],
  [
    'its files cannot be written',
    async (one) => {
      rmSync(one.folder, { recursive: true })
      await one.apply(change())
      return one
    },
  ],
])('says that it is not whole if %s, and begins again at the next cut', async (_, mishap) => {
  const before = await replica({ maxBytes: 1_000 })
  await before.apply(cutCommand(1), change())
  const { tail, apply, database } = await mishap(before)
  expect(tail.pendingAfter(0).isWhole).toBe(false)
  const position = database.index
  await apply(cutCommand(2), change())
  expect(tail.pendingAfter(0).isWhole).toBe(false)
  expect(tail.pendingAfter(position)).toMatchObject({ isWhole: true, changes: 1 })
})

it('numbers commands until the cut that this process has heard of is in its log', async () => {
  const [one, other] = [await replica(), await replica()]
  const submit = async (command: Entry) => command.request.cut
  const log = other.tail.numbering({ submit } as unknown as ReplicatedLog<Entry, unknown>)
  const number = latestCut() + 1
  await one.apply(cutCommand(number))
  expect(await log.submit(change(), { atUnixMs: 0 })).toBe(number)
  await other.apply({ ...change(), request: { ...request, cut: number } })
  expect(await log.submit(change(), { atUnixMs: 0 })).toBeUndefined()
})
