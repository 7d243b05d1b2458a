/** What follows from declared calls: the dispatch, the upgrade gate, and the gRPC service. */
import type { ServiceDefinition } from '@grpc/grpc-js'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { refuse, succeed } from '../../common/errors.ts'
import { roles } from '../../platform/secrets/cluster-secret.ts'
import { MemoryTables } from '../state-machine/memory-tables.fixture.ts'
import {
  inGroupVersion,
  oldestRolling,
  type Release,
  versionOf,
} from '../state-machine/versions.ts'
import { withDeclaredRefusals } from './declarations.fixture.ts'
import {
  type AnyCommand,
  type AnyQuery,
  type Calls,
  dispatchTo,
  shapeOf,
  upgradeGate,
} from './declarations.ts'
import { serviceOf } from './handlers.ts'

type Numbered = { readonly type: string; readonly n: number }

const declared = (type: string, more: Partial<AnyCommand> = {}): AnyCommand => ({
  type,
  callers: ['sellers'],
  shape: z.object({ n: z.number() }),
  apply: async ({ n }: Numbered, _tables, groupTimeMs) => succeed([type, n, groupTimeMs]),
  reply: () => ({}),
  ...more,
})
const add = declared('add')
const getSum: AnyQuery = { callers: ['buyers'], shape: z.object({}), answer: async () => ({}) }

it('a command is its type and then its fields, without the rest of the request', () => {
  const command = shapeOf(add, undefined as never).parse({ context: {}, n: 1 })
  expect(JSON.stringify(command)).toBe('{"type":"add","n":1}')
})

describe('the dispatch', () => {
  it('finds a command by its type, whatever its service and its rpcs', async () => {
    const { apply } = dispatchTo<Numbered>({ add, addAgain: add, getSum }, { b: declared('take') })
    const run = (type: string) => apply({ type, n: 2 }, new MemoryTables(), 7)
    expect(await run('add')).toEqual(succeed(['add', 2, 7]))
    expect(await run('take')).toEqual(succeed(['take', 2, 7]))
    expect(() => run('getSum')).toThrow('a known type of command')
  })

  it('refuses two commands of one type', () => {
    expect(() => dispatchTo({ add }, { other: declared('add') })).toThrow('the type add')
  })

  it('prefetches for a whole batch, in two rounds', async () => {
    const steps: string[] = []
    const take = declared('take', {
      prefetch: ({ n }: Numbered) => void steps.push(`named ${n}`),
      prefetchFound: async ({ n }: Numbered) => void steps.push(`found ${n}`),
    })
    const batch = ['take', 'add', 'take'].map((type, n) => ({ type, n }))
    await dispatchTo<Numbered>({ add, take }).prefetch(batch, new MemoryTables())
    expect(steps).toEqual(['named 0', 'named 2', 'found 0', 'found 2'])
  })
})

it('in tests, a command may refuse only with the codes that it has declared', async () => {
  const calls = { add, take: declared('take', { refusals: ['TOO_FEW_UNITS'] }) }
  const apply = withDeclaredRefusals(async () => refuse('TOO_FEW_UNITS'), calls)
  const run = (type: string) => apply({ type }, new MemoryTables(), 7)
  expect(await run('take')).toEqual(refuse('TOO_FEW_UNITS'))
  await expect(run('add')).rejects.toThrow('add declares TOO_FEW_UNITS')
})

describe('the upgrade gate', () => {
  const [coming, next] = Object.entries(versionOf).at(-1) as [Release, number]
  const commands = [declared('old'), declared('latest', { since: coming })]
  const translations = upgradeGate(commands, next)
  const request = { requestId: 'r', fingerprint: '', retention: 'day', submittedAtMs: 1 } as const
  const submit = (type: string, version: number) =>
    inGroupVersion({ request, body: { type } }, version, { translations }).body

  it('lets a command pass once the group has its version', () => {
    expect(submit('old', oldestRolling)).toEqual({ type: 'old' })
    expect(() => submit('latest', oldestRolling)).toThrow('all replicas run the new version')
    expect(submit('latest', next)).toEqual({ type: 'latest' })
  })

  it('lets none pass while the group is older than the latest release', () => {
    expect(() => submit('old', oldestRolling - 1)).toThrow('all replicas run the new version')
  })

  it('refuses a version that this program does not have, because nothing would stop it', () => {
    expect(() => upgradeGate(commands, oldestRolling)).toThrow('stateVersion is raised')
  })
})

describe('a service', () => {
  const definition = { Add: {}, GetSum: {}, GetStatus: {} } as unknown as ServiceDefinition
  const serve = (calls: Calls) =>
    serviceOf(definition, calls, { replica: {} as never, context: undefined })

  it('lets only the declared callers make a call, and everybody ask for the status', () => {
    const { callers, callersOf, implementation } = serve({ add, getSum })
    expect(Object.keys(implementation)).toEqual(['Add', 'GetSum', 'GetStatus'])
    expect(callersOf).toEqual({ Add: ['sellers'], GetSum: ['buyers'], GetStatus: roles })
    expect(callers).toEqual([])
  })

  it('needs a declaration for each rpc, and an rpc for each declaration', () => {
    expect(() => serve({ add })).toThrow('the rpc GetSum is declared')
    expect(() => serve({ add, getSum, take: add })).toThrow('has an rpc for take')
  })
})
