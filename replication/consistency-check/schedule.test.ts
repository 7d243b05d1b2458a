import { describe, expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import { ManualClock } from '../driver/manual-clock.fixture.ts'
import type { LogIndex } from '../replicated-log.ts'
import type { HashBody } from '../state-machine/group-commands.ts'
import type { Comparison } from './comparison.ts'
import type { CheckLog } from './consistency-check.ts'
import { Passes, type Progress } from './passes.ts'
import { CheckSchedule } from './schedule.ts'

const start = 1_800_000_000_000
const deadline = { atUnixMs: Infinity }

type Replica = { readonly passes: Passes; readonly schedule: CheckSchedule }
/** `part`: which of the table's parts. Undefined: all rows. */
type Ordered = { readonly by: number; readonly atS: number; readonly part: number | undefined }

/** Replicas with one table. Their log applies a command at once at all that are up, or fails. */
class World {
  readonly ordered: Ordered[] = []
  readonly replicas = new Map<number, Replica>()
  /** What each replica has on its disk. */
  readonly saved = new Map<number, Progress>()
  parts = 1
  /** Of hashing, at the slowest member. */
  costMs = 0
  outcome: Comparison['outcome'] = 'settled'
  hasTime = true
  fails = false
  readonly #clock = new ManualClock()
  readonly #size: number
  readonly #intervalMs: number | undefined

  constructor({ size = 3, intervalMs }: { size?: number; intervalMs?: number } = {}) {
    this.#size = size
    this.#intervalMs = intervalMs
    for (let id = 0; id < size; id += 1) this.restart(id)
  }

  stop(id: number): void {
    this.replicas.get(id)?.schedule.stop()
    this.replicas.delete(id)
  }

  restart(id: number): void {
    this.stop(id)
    const passes = new Passes(this.saved.get(id) ?? {}, (progress) => this.saved.set(id, progress))
    const members = Array.from({ length: this.#size }, (_, id) => ({ id, details: {} }))
    const log = {
      status: () => ({ members }),
      barrier: async () => undefined,
      submit: async ({ body }: { body: HashBody }) => this.#apply(id, body),
    } as unknown as CheckLog
    const schedule = new CheckSchedule({
      self: memberId(id),
      log,
      clock: this.#clock,
      intervalMs: this.#intervalMs,
      passes,
      groupTimeMs: () => (this.hasTime ? start + this.#clock.nowMs() : 0),
      isHashing: () => false,
      chooseRanges: async (from) => {
        const part = Number(from?.after?.[0] ?? 0) + 1
        const next = part < this.parts ? { table: 'items', after: [String(part)] } : undefined
        return { ranges: [{ table: 'items', after: from?.after, upTo: next?.after }], next }
      },
      onFailure: () => undefined,
    })
    this.replicas.set(id, { passes, schedule })
  }

  async pass(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second += 1) {
      this.#clock.pass(1_000)
      await new Promise(setImmediate)
    }
  }

  compare(inBackground: boolean): Promise<void> | undefined {
    return this.replicas.get(0)?.schedule.compareRows({ inBackground }, deadline)
  }

  #apply(by: number, body: HashBody): void {
    if (this.fails) throw new Error('no majority')
    const groupTimeMs = start + this.#clock.nowMs()
    const position = groupTimeMs as LogIndex
    const hashing = [...this.replicas.values()].filter(({ passes }) =>
      passes.ordered(body, { position, groupTimeMs }),
    )
    if (hashing.length <= this.#size / 2) return
    const part = body.step && Number(body.step.ranges[0]?.after?.[0] ?? 0)
    this.ordered.push({ by, atS: this.#clock.nowMs() / 1_000, part })
    const result = { outcome: this.outcome, differing: [] }
    for (const { passes } of hashing) {
      for (const costMs of [0, this.costMs, 0]) {
        passes.reported({ position, costMs }, result, groupTimeMs)
      }
    }
  }
}

const times = ({ ordered }: World): number[] => ordered.map(({ atS }) => atS)
const parts = ({ ordered }: World) => ordered.map(({ part }) => part)

describe('a pass within the budget', () => {
  it('waits after each step for a hundred times what it cost the slowest member', async () => {
    const world = Object.assign(new World(), { parts: 4, costMs: 200 })
    await world.pass(630)
    expect(world.saved.get(2)).toMatchObject({ current: { steps: 2 }, lastEndedAtMs: undefined })
    world.costMs = 0
    await world.pass(575)
    expect(parts(world)).toEqual([0, 1, 2, 3, 0, 1])
    // Never more often than every 3 s, and at most one pass in ten minutes.
    expect(times(world)).toEqual([601, 624, 647, 650, 1201, 1204])
    expect(world.saved.get(2)?.lastEndedAtMs).toBe(start + 650_000)
  })

  it('goes on after five minutes if a step was held up', async () => {
    const world = Object.assign(new World(), { parts: 2, costMs: 60_000 })
    await world.pass(901)
    expect(times(world)).toEqual([601, 901])
  })

  it('neither begins nor loses a pass when all replicas restart again and again', async () => {
    const world = Object.assign(new World(), { parts: 5, costMs: 500 })
    for (let minute = 0; minute < 19; minute += 1) {
      await world.pass(60)
      for (const id of [0, 1, 2]) world.restart(id)
    }
    expect(parts(world)).toEqual([0, 1, 2, 3, 4])
    expect(times(world)[0]).toBeGreaterThan(600)
  })

  it.each(['its old disk', 'a new disk'])(
    'is taken over by the next member, and not set back by one that returns with %s',
    async (disk) => {
      const world = Object.assign(new World(), { parts: 6, costMs: 1_000 })
      await world.pass(601)
      world.stop(0)
      await world.pass(220)
      if (disk === 'a new disk') world.saved.delete(0)
      world.restart(0)
      await world.pass(350)
      expect(parts(world)).toEqual([0, 1, 2, 3, 4, 5])
      expect(world.ordered.map(({ by }) => by)).toEqual([0, 1, 1, 1, 0, 0])
    },
  )

  it.each(['open', 'split'] as const)(
    'repeats a step that is %s, ten minutes later',
    async (bad) => {
      const world = Object.assign(new World(), { parts: 2, outcome: bad })
      await world.pass(1_201)
      expect(parts(world)).toEqual([0, 0])
      expect(world.saved.get(0)?.lastEndedAtMs).toBeUndefined()
    },
  )

  it('begins at once for an operator, who can also end it by comparing all rows', async () => {
    const world = Object.assign(new World(), { parts: 9 })
    await world.compare(true)
    await world.pass(1)
    await world.compare(true)
    await world.compare(false)
    expect(parts(world)).toEqual([0, undefined])
    expect(world.saved.get(1)).toMatchObject({ current: undefined, lastEndedAtMs: start + 1_000 })
  })
})

describe('a fixed interval', () => {
  const intervalMs = 60_000

  it('compares all rows that often, whatever it costs', async () => {
    const world = Object.assign(new World({ intervalMs }), { parts: 9, costMs: 30_000 })
    await world.pass(150)
    expect(world.ordered).toEqual([
      { by: 0, atS: 61, part: undefined },
      { by: 0, atS: 121, part: undefined },
    ])
    await expect(world.compare(true)).rejects.toThrow('GROUP_CHECK_INTERVAL_MS is set')
  })

  it('takes in a member again that has missed a check', async () => {
    const world = new World({ intervalMs })
    await world.pass(61)
    world.stop(0)
    await world.pass(100)
    world.restart(0)
    await world.pass(200)
    expect(new Set([...world.saved.values()].map(({ lastHashMs }) => lastHashMs)).size).toBe(1)
  })

  it('tries again after a failure', async () => {
    const world = Object.assign(new World({ intervalMs }), { fails: true })
    await world.pass(100)
    world.fails = false
    await world.pass(30)
    expect(world.ordered).toHaveLength(1)
  })

  it('orders nothing if it is 0, without group time, or in a group of one', async () => {
    const alone = new World({ intervalMs, size: 1 })
    const timeless = Object.assign(new World({ intervalMs }), { hasTime: false })
    for (const world of [new World({ intervalMs: 0 }), timeless, alone]) {
      await world.pass(700)
      expect(world.ordered).toEqual([])
    }
    await expect(alone.compare(false)).rejects.toThrow('only one member')
  })
})
