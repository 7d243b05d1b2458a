import { expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import type { ProductGroup } from '../../roles/server/groups.ts'
import { fakeGroups } from '../../roles/testing/fake-groups.ts'
import { Eraser } from './erase.ts'

type Given = {
  readonly role?: 'BUYER' | 'SELLER'
  readonly deletion?: string
  readonly isPaying?: boolean
  /** The open orders at each look. */
  readonly open?: number[][]
  /** How long each call takes. */
  readonly callMs?: number
  readonly fails?: Readonly<Record<string, AppError>>
}

/** The calls of one round with two products groups, and how it has ended. */
async function callsOf(given: Given): Promise<string[]> {
  const { role = 'BUYER', deletion = 'waiting', isPaying = false, open = [], fails = {} } = given
  const calls: string[] = []
  const answer = (name: string, reply: (request: { cursor?: string }) => object = () => ({})) =>
    (async (request: object) => {
      calls.push(name)
      if (fails[name]) throw fails[name]
      return reply(request)
    }) as never
  const inTwoSteps = ({ cursor }: { cursor?: string }) => ({ nextCursor: cursor ? '' : 'r1' })
  const done = () => ({ nextCursor: '' })
  const deletions = [{ account: { role, id: 4 }, deletion, isPaying }]
  const groups = fakeGroups(
    {
      listDeletions: async () => ({ deletions, nextCursor: '' }),
      eraseAccount: answer('erase'),
      claimWork: answer('claim'),
      eraseTraces: answer('traces', inTwoSteps),
    },
    {
      closeSeller: answer('close'),
      getOpenBusiness: answer('look', () => ({ orderIds: open.shift() ?? [], holdsUnits: false })),
    },
  )
  const productGroups = [1, 2].map((number) => ({
    eraseAccount: answer(`erase ${number}`, done),
    eraseTraces: answer(`traces ${number}`, done),
  })) as unknown as ProductGroup[]
  const onError = (error: unknown): void => void calls.push((error as AppError).code)
  const { signal } = new AbortController()
  const clock = {
    nowMs: () => calls.length * (given.callMs ?? 0),
    sleep: async (durationMs: number) => void (durationMs > 0 && calls.push(`${durationMs} ms`)),
  }
  await new Eraser({ groups, productGroups, signal, clock, onError }).round().catch(onError)
  return calls
}

const rest = ['claim', 'erase 1', 'traces 1', 'erase 2', 'traces 2', 'traces', 'traces', 'claim']

it('closes a seller before it looks, and ends in the customers group', async () => {
  expect(await callsOf({ role: 'SELLER' })).toEqual(['close', 'look', 'erase', 'look', ...rest])
})

it('closes a seller again whom a restore has brought back to erasing', async () => {
  expect(await callsOf({ role: 'SELLER', deletion: 'erasing' })).toEqual(['close', 'look', ...rest])
})

it('waits for a purchase, an order, and a return that comes at the last moment', async () => {
  expect(await callsOf({ isPaying: true })).toEqual([])
  expect(await callsOf({ open: [[7]] })).toEqual(['look'])
  expect(await callsOf({ open: [[], [7]] })).toEqual(['look', 'erase', 'look'])
})

it('does not end a deletion while a group is down', async () => {
  const down = new AppError('UNAVAILABLE')
  expect(await callsOf({ fails: { look: down } })).toEqual(['look', 'UNAVAILABLE'])
  const calls = await callsOf({ deletion: 'erasing', fails: { 'erase 2': down } })
  expect(calls).toEqual(['look', ...rest.slice(0, 4), 'claim', 'UNAVAILABLE'])
})

it('leaves the search for traces to the server that has begun it', async () => {
  const fails = { claim: new AppError('STALE_CLAIM') }
  expect(await callsOf({ deletion: 'erasing', fails })).toEqual(['look', 'claim', 'STALE_CLAIM'])
})

it('pauses between the steps through a table for nine times as long as they take', async () => {
  const lastCalls = async (callMs: number) => (await callsOf({ callMs })).slice(-4)
  expect(await lastCalls(20)).toEqual(['traces', '180 ms', 'traces', 'claim'])
  expect(await lastCalls(5_000)).toEqual(['traces', '1000 ms', 'traces', 'claim'])
})
