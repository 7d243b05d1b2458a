import { beforeEach, expect, it } from 'vitest'
import type { CustomersCommand } from '../calls.ts'
import { World } from '../world.fixture.ts'

const ann = { usernameKey: 'ann' }
const addAnn = { type: 'addOperator', ...ann, username: 'Ann', passwordHash: 'hash' } as const
const turnOn = {
  type: 'addOperatorTotp',
  tokenHash: 'own',
  checkedHash: 'hash',
  sealedTotp: 'sealed',
  step: 100,
} as const

function login(more: object = {}): CustomersCommand {
  const session = { tokenHash: 'own', checkedHash: 'hash', lastsSeconds: 60 }
  return { type: 'createOperatorSession', ...ann, ...session, ...more }
}

let world: World

/** `accepted`, `wrong`, or the seconds to wait. */
async function use(step: number, checkedTotp = 'sealed'): Promise<string | number> {
  type Verdict = { isAccepted: boolean; retryAfterMs: number }
  const verdict = await world.must<Verdict>({ type: 'useOperatorCode', ...ann, checkedTotp, step })
  return verdict.isAccepted ? 'accepted' : verdict.retryAfterMs / 1_000 || 'wrong'
}

beforeEach(async () => {
  world = new World()
  await world.must(addAnn)
  await world.must(login())
  await world.must(turnOn)
})

it('a step counts once, and no earlier one counts after it', async () => {
  const verdicts = [await use(100), await use(102), await use(102), await use(101), await use(103)]
  expect(verdicts).toEqual(['wrong', 'accepted', 'wrong', 'wrong', 'accepted'])
  expect(await use(104, 'a former secret')).toBe('wrong')
})

it('from the fifth wrong code on, the wait doubles up to a day, until a code is right', async () => {
  for (const _ of [1, 2, 3, 4]) expect(await use(0)).toBe('wrong')
  const minutes: number[] = []
  while (minutes.length < 13) {
    expect(await use(0)).toBe('wrong')
    await world.must({ type: 'setOperatorPassword', ...ann, passwordHash: 'hash' })
    const seconds = Number(await use(101))
    minutes.push(seconds / 60)
    world.pass(seconds)
  }
  expect(minutes).toEqual([1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1_024, 1_440, 1_440])
  expect([await use(101), await use(0), await use(102)]).toEqual(['accepted', 'wrong', 'accepted'])
})

it('a session needs a code of the secret, also after a new password', async () => {
  await world.must({ type: 'setOperatorPassword', ...ann, passwordHash: 'hash' })
  expect(await world.codeOf(login())).toBe('BAD_CREDENTIALS')
  expect(await world.codeOf(login({ checkedTotp: 'a former secret' }))).toBe('BAD_CREDENTIALS')
  expect(await world.codeOf(login({ checkedTotp: 'sealed' }))).toBe('ok')
})

it('a session and a password neither replace the secret nor remove it', async () => {
  expect(await world.codeOf({ ...turnOn, sealedTotp: 'other' })).toBe('ILLEGAL_TRANSITION')
  const turnOff = { type: 'removeOperatorTotp', ...ann, tokenHash: 'own' } as const
  expect(await world.codeOf(turnOff)).toBe('TOTP_REQUIRED')
  await world.must({ ...turnOff, checkedTotp: 'sealed' })
  expect(await world.codeOf({ ...turnOn, checkedHash: 'former' })).toBe('WRONG_PASSWORD')
  expect(await world.codeOf({ ...turnOn, tokenHash: 'ended' })).toBe('UNAUTHENTICATED')
})

it('a new operator does not inherit the codes of the name, and has the results of older replicas', async () => {
  await world.must({ type: 'removeOperator', ...ann })
  const stored = { username: 'Ann', createdAtMs: world.nowMs }
  expect(await world.must(addAnn)).toStrictEqual(stored)
  expect(await world.must(login())).toStrictEqual(stored)
})
