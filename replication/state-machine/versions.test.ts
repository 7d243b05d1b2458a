import { describe, expect, it, vi } from 'vitest'
import { memberId } from '../../common/member.ts'
import type { Command } from './application.ts'
import {
  inGroupVersion,
  isUpgradeDue,
  oldestRolling,
  stateVersion,
  submitInGroupVersion,
} from './versions.ts'

type Body = { readonly type: 'add' | 'new'; readonly seen?: string | undefined; note?: string }

const command = (body: Body): Command<Body> => ({
  request: { requestId: 'a', fingerprint: '', retention: 'day', submittedAtMs: 1 },
  body,
})
const application = {
  translations: [
    { from: stateVersion - 1, back: (body: Body) => (body.seen ? undefined : { type: body.type }) },
    {
      from: stateVersion,
      back: ({ type, seen }: Body) => (type === 'new' ? undefined : { type, seen }),
    },
  ],
}

describe('a command', () => {
  it('is written without new fields until all replicas run the new version', () => {
    const given = command({ type: 'add', seen: 'v', note: 'n' })
    const written = inGroupVersion(given, stateVersion - 1, application)
    expect(JSON.parse(JSON.stringify(written))).toEqual({
      ...given,
      body: { type: 'add', seen: 'v' },
    })
    expect(inGroupVersion(given, stateVersion, application)).toBe(given)
  })

  it('goes back through every version between the program and its group', () => {
    const twoBack = (body: Body) =>
      inGroupVersion(command(body), stateVersion - 2, application).body
    expect(twoBack({ type: 'add', note: 'n' })).toEqual({ type: 'add' })
    expect(() => twoBack({ type: 'add', seen: 'v' })).toThrow('as soon as all replicas')
    expect(() => twoBack({ type: 'new' })).toThrow('as soon as all replicas')
  })

  it.each([
    ['whole by a replica that only lags behind the upgrade', stateVersion - 1, stateVersion, 1],
    ['in the older version if the upgrade is not over', stateVersion - 1, stateVersion - 1, 1],
    ['without a barrier after the upgrade', stateVersion, stateVersion, 0],
  ])('is submitted %s', async (_, applied, committed, barriers) => {
    let group = applied
    const barrier = vi.fn(async () => {
      group = committed
    })
    const log = { barrier, submit: async ({ body }: Command<Body>) => body }
    const replica = { log, stateMachine: { versions: () => ({ group }) }, application }
    const given = command({ type: 'add', note: 'n' })
    const { note } = await submitInGroupVersion(given, { atUnixMs: 1 }, replica)
    expect(note).toBe(committed === stateVersion ? 'n' : undefined)
    expect(barrier).toHaveBeenCalledTimes(barriers)
  })

  it('of a new type is refused until then', () => {
    const early = () => inGroupVersion(command({ type: 'new' }), stateVersion - 1, application)
    expect(early).toThrow('as soon as all replicas run the new version')
  })
})

it('a group of the latest release upgrades only when all members run the new version', () => {
  const next = oldestRolling + 1
  const members = ['voter', 'voter', 'voter', 'joining'].map((role, id) => ({
    id: memberId(id),
    lastHeardMsAgo: 0,
    details: { role },
  }))
  const isDue = (...versions: number[]) => {
    const programs = new Map(versions.map((version, id) => [memberId(id), version]))
    return isUpgradeDue({ group: oldestRolling, programs }, { members }, next)
  }
  expect(isDue(next, next, oldestRolling, next)).toBe(false)
  expect(isDue(next, next, next)).toBe(false)
  expect(isDue(next, next, next, next)).toBe(true)
})
