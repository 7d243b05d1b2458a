import { DatabaseError } from 'pg'
import { expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { readCall, writeCall } from './write-and-read.ts'
import { CostlyCalls } from './costly-calls.ts'
import { CostlyWrites } from './costly-writes.ts'

const deadline = { atUnixMs: Date.now() + 600_000, requestId: 'r' }

/** Answers one read with `query`. `events`: what has happened, in order. */
async function read(
  query: () => Promise<object>,
  { local = false, leaseMs = 0, ageMs = 0, waitingCount = 0, isCostly = false } = {},
) {
  const events: string[] = []
  const bugs: unknown[] = []
  const context = {
    log: { barrier: async () => void events.push('barrier') },
    reads: { pool: { waitingCount } },
    ageMs: () => ageMs,
    databaseWatch: { answer: (work: () => Promise<unknown>) => work() },
    requestLog: {
      writes: () => false,
      of: () => ({ error: ({ err }: { err: unknown }) => bugs.push(err) }),
    },
  } as unknown as Parameters<typeof readCall>[0]
  const find = () => {
    events.push('query')
    return query()
  }
  const costlyReads = isCostly ? new CostlyCalls() : undefined
  const method = readCall(context, z.object({}), find, costlyReads)
  const answered = await method.answer(
    { context: { local, leaseMs } },
    { deadline, caller: () => 'buyers' },
    'Read',
  )
  return { events, bugs, error: answered.ok ? undefined : answered.error }
}

test('a read waits for the barrier first, unless the caller asks for local data', async () => {
  const query = async () => ({})
  expect(await read(query)).toMatchObject({ events: ['barrier', 'query'], error: undefined })
  expect(await read(query, { local: true })).toMatchObject({ events: ['query'], error: undefined })
})

test('a read with a lease needs a barrier only if the last one is older', async () => {
  const query = async () => ({})
  expect((await read(query, { leaseMs: 100, ageMs: 99 })).events).toEqual(['query'])
  expect((await read(query, { leaseMs: 100, ageMs: 100 })).events).toEqual(['barrier', 'query'])
})

test('a write that outlasts leases is answered that long after it is applied', async () => {
  const outcome = { ok: true, value: 'ended' }
  const context = {
    log: { submit: async () => ({ outcome, replayed: false }) },
    groupTimeMs: () => 1,
    databaseWatch: { answer: (work: () => Promise<unknown>) => work() },
    requestLog: { writes: () => false },
  } as unknown as Parameters<typeof writeCall>[0]
  const shape = z.object({}).transform(() => ({ type: 'end' }))
  const method = writeCall(context, shape, (value) => value, { answersAfterMs: 200 })
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const answered = vi.fn()
  const request = { context: { requestId: 'r', fingerprint: '', keepForADay: false } }
  void method.answer(request, { deadline, caller: () => 'buyers' }, 'End').then(answered)
  await vi.advanceTimersByTimeAsync(199)
  expect(answered).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(1)
  expect(answered).toHaveBeenCalledWith({ ok: true, reply: 'ended' })
})

test('a read is refused if too many wait for a connection', async () => {
  const { error, events } = await read(async () => ({}), { waitingCount: 1_000 })
  expect(error).toMatchObject({ code: 'OVERLOADED', definite: true })
  expect(events).toEqual(['barrier'])
})

const coded = (code: string) => Object.assign(new DatabaseError('no', 2, 'error'), { code })

test('a statement that takes too long says nothing about whether the replica is well', async () => {
  const timeout = () => Promise.reject(coded('57014'))
  expect((await read(timeout, { isCostly: true })).error).toMatchObject({ code: 'OVERLOADED' })
  expect((await read(timeout)).error).toMatchObject({ code: 'OVERLOADED', definite: true })
})

test('a database out of reach or without its files is UNAVAILABLE, and a wrong statement is a bug', async () => {
  const passing = ['57P01', '08006', '40001', '42501', '58030', 'XX001'].map(coded)
  for (const cause of [new Error('Connection terminated'), ...passing]) {
    const { error, bugs } = await read(() => Promise.reject(cause))
    expect(error).toMatchObject({ code: 'UNAVAILABLE', cause })
    expect(bugs).toEqual([])
  }
  const wrong = coded('42601')
  expect((await read(() => Promise.reject(wrong))).bugs).toEqual([wrong])
  const refusal = new AppError('CART_EMPTY')
  expect((await read(() => Promise.reject(refusal))).error).toBe(refusal)
})

test('a costly write waits for the earlier one of its account, and no other write does', async () => {
  const submitted: string[] = []
  const context = {
    log: {
      submit: ({ request }: { request: { requestId: string } }) =>
        new Promise(() => submitted.push(request.requestId)),
    },
    groupTimeMs: () => 1,
    databaseWatch: { answer: (work: () => Promise<unknown>) => work() },
    requestLog: { writes: () => false },
  } as unknown as Parameters<typeof writeCall>[0]
  const shape = z.object({ type: z.string(), account: z.number().optional() })
  const costlyFor = ({ account }: z.output<typeof shape>) => account
  const turns = new CostlyWrites()
  // The writes of account 3 are small. The others count as large, because they cannot be weighed.
  const weigh = async ({ account }: z.output<typeof shape>) =>
    account === 3 ? { weight: 1 } : Promise.reject(new Error('no rows'))
  const method = writeCall(context, shape, () => ({}), { costlyFor, weigh }, turns)
  const write = (requestId: string, account?: number) => {
    const request = {
      type: 'edit',
      account,
      context: { requestId, fingerprint: '', keepForADay: false },
    }
    return method.answer(request, { deadline, caller: () => 'sellers' }, 'Write')
  }
  void write('first', 1)
  const second = write('second', 1)
  void write('other', 2)
  void write('cheap')
  void write('small', 3)
  void write('tiny', 3)
  expect(await second).toMatchObject({
    error: { code: 'OVERLOADED', definite: true, details: { waitsForTurn: true } },
  })
  expect(submitted.sort()).toEqual(['cheap', 'first', 'other', 'small', 'tiny'])
})
