import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { AppError, succeed } from '../../common/errors.ts'
import { CostlyWrites, type Estimate, largeWeight } from './costly-writes.ts'

const MiB = 2 ** 20
const small = largeWeight / 128
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms)

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Writes that end only when told, the oldest first. */
function open() {
  const writes = new CostlyWrites()
  const running: ((end: number | Error) => void)[] = []
  const begun: string[] = []
  return {
    begun,
    write(account: string, weight = largeWeight, name = account, more: Partial<Estimate> = {}) {
      const write = async () => {
        begun.push(name)
        const end = await new Promise<number | Error>((resolve) => running.push(resolve))
        if (end instanceof Error) throw end
        return { outcome: succeed({}), replayed: false, weight: end }
      }
      const deadline = { atUnixMs: Date.now() + 600_000 }
      const weigh = async () => ({ weight, ...more })
      return writes.run({ account, weigh }, deadline, write).catch((error) => error)
    },
    async endFirst(weightOrError: number | Error) {
      await pass(0)
      running.shift()?.(weightOrError)
      await pass(0)
    },
  }
}

test('small writes run side by side up to the weight of a large one, however slow they are', async () => {
  const { write, begun, endFirst } = open()
  for (let count = 0; count < 150; count += 1) void write('a', small)
  await pass(1_400)
  expect(begun).toHaveLength(128)
  await endFirst(small)
  expect(begun).toHaveLength(129)
})

test('those that wait begin in their order, as many as there is room for', async () => {
  const { write, begun, endFirst } = open()
  for (const name of 'pq') void write('a', largeWeight / 2, name)
  for (const name of 'rs') void write('a', small, name)
  void write('a', largeWeight / 2, 't')
  void write('a', small, 'u')
  await endFirst(small)
  expect(begun.join('')).toBe('pqrst')
})

test('an account has one large write under way, and its others are to be repeated', async () => {
  const { write, begun } = open()
  const [, second] = ['a', 'a', 'b'].map((account) => write(account))
  await pass(1_500)
  expect(begun).toEqual(['a', 'b'])
  expect(await second).toMatchObject({
    code: 'OVERLOADED',
    definite: true,
    details: { waitsForTurn: true },
  })
})

test('after a large write, its account rests by the weight', async () => {
  const { write, begun, endFirst } = open()
  for (const account of 'aa') void write(account)
  await endFirst(10 * MiB)
  await pass(639)
  expect(begun).toHaveLength(1)
  await pass(1)
  expect(begun).toHaveLength(2)
  // Also if nobody waits at this moment, because a refused one is about to be repeated.
  await endFirst(100 * MiB)
  const refused = write('a')
  await pass(2_999)
  expect(await refused).toMatchObject({ details: { waitsForTurn: true } })
  void write('a')
  await pass(0)
  expect(begun).toHaveLength(2)
  await pass(5_000)
  // Whoever goes on to send one after the other does not wait.
  await endFirst(100 * MiB)
  void write('a')
  await pass(0)
  expect(begun).toHaveLength(4)
})

test.each([
  ['seemed large, and was small', largeWeight, small, false],
  ['seemed small, and was large', largeWeight / 2, 10 * MiB, true],
  ['was not ordered', largeWeight, new AppError('UNAVAILABLE', { definite: true }), false],
  [
    'was large, and timed out',
    largeWeight,
    new AppError('DEADLINE_EXCEEDED', { definite: false }),
    true,
  ],
  [
    'was small, and timed out',
    largeWeight / 2,
    new AppError('DEADLINE_EXCEEDED', { definite: false }),
    false,
  ],
])('the rest after a write that %s', async (_, expected, end, rests) => {
  const { write, begun, endFirst } = open()
  for (const account of 'aaa') void write(account, expected)
  await pass(1_000)
  const before = begun.length
  await endFirst(end)
  expect(begun.length - before).toBe(rests ? 0 : 1)
})

test('an account that rests keeps no other waiting, and no small write waits for large ones', async () => {
  const { write, begun, endFirst } = open()
  for (const account of 'aabcdefg') void write(account)
  await pass(0)
  expect(begun.join('')).toBe('abcdef')
  await endFirst(10 * MiB)
  void write('a', small, 's')
  await pass(0)
  expect(begun.join('')).toBe('abcdefgs')
})

const enlarging = (weight: number) => ({ enlarges: new Map([['mugs', weight]]) })
const rewriting = { rewrites: ['mugs'] }

test.each([
  ['much', 'a', rewriting, largeWeight, 1],
  ['a little', 'a', rewriting, 15 * small, 8],
  ['other rows', 'a', { rewrites: ['jugs'] }, largeWeight, 100],
  ["another account's rows", 'b', rewriting, largeWeight, 100],
])('beside a write that enlarges %s', async (_, account, rewrites, growth, atOnce) => {
  const { write, begun } = open()
  void write(account, small, 'growth', enlarging(growth))
  await pass(0)
  for (let count = 0; count < 100; count += 1) void write('a', small, 'edit', rewrites)
  await pass(0)
  expect(begun).toHaveLength(1 + atOnce)
})

test('small writes take larger turns if their rows are enlarged while they wait', async () => {
  const { write, begun, endFirst } = open()
  for (const name of 'pq') void write('a', largeWeight / 2, name)
  for (const name of 'rst') void write('a', small, name, rewriting)
  await pass(0)
  void write('a', largeWeight, 'G', enlarging(largeWeight))
  for (const _ of 'pq') await endFirst(small)
  expect(begun.join('')).toBe('pqG')
  await endFirst(small)
  expect(begun.join('')).toBe('pqGr')
})

test('growth no longer counts once it is in the rows', async () => {
  const { write, begun, endFirst } = open()
  void write('a', small, 'G', enlarging(largeWeight))
  void write('a', small, 'p')
  await endFirst(small)
  for (const name of 'qr') void write('a', small, name, rewriting)
  await pass(0)
  expect(begun.join('')).toBe('Gpqr')
})
