import { describe, expect, test } from 'vitest'
import { carts } from '../carts/tables.ts'
import { sessions } from './tables.ts'
import type { SessionOutcome, TouchOutcome } from './outcomes.ts'
import { addToCart, createSession, idleTimeoutSeconds, World } from '../world.fixture.ts'

const touch = (tokenHash: string, role: 'buyer' | 'seller' = 'buyer') =>
  ({ type: 'touchSession', role, tokenHash }) as const
const end = (tokenHash: string) => ({ type: 'endSession', role: 'buyer', tokenHash }) as const

describe('sessions', () => {
  test('an account can have several, each with a cart of its own', async () => {
    const world = new World()
    const { id } = await world.account('ann')
    await world.login('a', id)
    await world.login('b', id)
    await world.put('a', '1-1', 2)
    expect(world.tables.all(carts)).toMatchObject([{ token_hash: 'a' }])
    expect(await world.codeOf(end('a'))).toBe('ok')
    expect(world.tables.all(sessions)).toMatchObject([{ token_hash: 'b' }])
    expect(world.tables.all(carts)).toEqual([])
  })

  test('need an existing account and an unused token', async () => {
    const world = new World()
    const { id } = await world.account('ann')
    await world.login('a', id)
    const codes = [
      await world.codeOf(createSession('b', id + 1)),
      await world.codeOf(createSession('a', id)),
    ]
    expect(codes).toEqual(['ACCOUNT_NOT_FOUND', 'INVALID_ARGUMENT'])
  })

  test('unknown tokens and those of the other role are refused', async () => {
    const world = new World()
    const { id } = await world.account('sue', 'seller')
    await world.login('s', id, 'seller')
    expect(await world.codeOf(touch('s'))).toBe('UNAUTHENTICATED')
    expect(await world.codeOf(touch('s', 'seller'))).toBe('ok')
    expect(await world.codeOf(addToCart('s', '1-1'))).toBe('UNAUTHENTICATED')
    expect(await world.codeOf(end('s'))).toBe('UNAUTHENTICATED')
    expect(await world.codeOf(touch('nobody'))).toBe('UNAUTHENTICATED')
  })
})

test('a login beyond the limit ends the session that has been idle longest, and its cart', async () => {
  const world = new World()
  const { id } = await world.account('ann')
  const other = await world.account('bob')
  await world.login('other', other.id)
  const login = (token: string) => world.must(createSession(token, id, { sessionsMax: 2 }))
  await login('first')
  await world.put('first', '1-1')
  world.pass(30)
  await login('second')
  await world.put('second', '1-1')
  world.pass(30)
  await world.must(touch('first'))
  await login('third')
  expect(world.tables.all(sessions).map((row) => row.token_hash)).toEqual([
    'first',
    'other',
    'third',
  ])
  expect(world.tables.all(carts).map((row) => row.token_hash)).toEqual(['first'])
  // A lower limit ends as many as it takes.
  await world.must(createSession('last', id, { sessionsMax: 1 }))
  expect(world.tables.all(sessions).map((row) => row.token_hash)).toEqual(['last', 'other'])
})

describe('where a session was started', () => {
  const where = { address: '203.0.113.7', program: 'curl/8' }

  test('is stored, but not part of the result', async () => {
    const world = new World()
    const { id } = await world.account('ann')
    const { session } = await world.must<SessionOutcome>(createSession('a', id, where))
    const started = { started_at_ms: world.nowMs, ...where }
    expect(world.tables.all(sessions)).toEqual([{ ...session, ...started }])
    for (const name of Object.keys(started)) expect(session).not.toHaveProperty(name)
  })

  test('is not known for a command of version 1', async () => {
    const world = new World()
    await world.shopper('a')
    const unknown = { started_at_ms: 0, address: '', program: '' }
    expect(world.tables.all(sessions)).toMatchObject([unknown])
  })
})

describe('the holder of an account', () => {
  const named = (tokenHash: string, sessionId: string) =>
    ({ type: 'endSessionById', role: 'buyer', tokenHash, sessionId }) as const
  const others = (tokenHash: string) =>
    ({ type: 'endOtherSessions', role: 'buyer', tokenHash }) as const
  const tokens = (world: World) => world.tables.all(sessions).map((one) => one.token_hash)

  /** Three sessions of Ann, each with a cart, and one of somebody else. */
  async function crowd(): Promise<World> {
    const world = new World()
    const { id } = await world.account('ann')
    for (const token of ['a', 'b', 'c']) {
      await world.login(token, id)
      await world.put(token, '1-1')
    }
    await world.shopper('x')
    return world
  }

  test('can end one session, also the own one, but none of others', async () => {
    const world = await crowd()
    expect(await world.codeOf(named('a', 'id-x'))).toBe('SESSION_NOT_FOUND')
    expect(await world.codeOf(named('a', 'id-b'))).toBe('ok')
    expect(await world.codeOf(named('a', 'id-b'))).toBe('SESSION_NOT_FOUND')
    expect(tokens(world)).toEqual(['a', 'c', 'x'])
    world.pass(100)
    expect(await world.codeOf(named('a', 'id-a'))).toBe('ok')
    expect(tokens(world)).toEqual(['c', 'x'])
    expect(world.tables.all(carts)).toMatchObject([{ token_hash: 'c' }])
  })

  test('can end all others, whose open purchases go on', async () => {
    const world = await crowd()
    const purchase = await world.open('b', 'p1')
    expect(await world.must(others('a'))).toEqual({ ended: 2 })
    expect(await world.must(others('a'))).toEqual({ ended: 0 })
    expect(tokens(world)).toEqual(['a', 'x'])
    expect(world.tables.all(carts)).toMatchObject([{ token_hash: 'a' }])
    await world.drive(purchase)
  })

  test('is not told of sessions that had expired', async () => {
    const world = await crowd()
    world.pass(200)
    await world.must(touch('a'))
    world.pass(200)
    expect(await world.must(others('a'))).toEqual({ ended: 0 })
    expect(tokens(world)).toEqual(['a', 'x'])
  })
})

describe('activity', () => {
  const lastActivity = (world: World) => world.tables.all(sessions)[0]?.last_activity_ms

  test('is recorded by every write, but only if the recorded activity is older than 20 s', async () => {
    const world = new World()
    const { session } = await world.shopper('a')
    world.pass(20)
    await world.must(touch('a'))
    await world.put('a', '1-1')
    expect(lastActivity(world)).toBe(session.last_activity_ms)
    world.pass(1)
    await world.put('a', '1-1')
    expect(lastActivity(world)).toBe(world.nowMs)
    world.pass(21)
    await world.must(touch('a'))
    expect(lastActivity(world)).toBe(world.nowMs)
  })

  test('a refused write does not count', async () => {
    const world = new World()
    const { session } = await world.shopper('a')
    world.pass(100)
    expect(await world.codeOf(addToCart('a', '1-1', 1, { available: 0 }))).toBe('OUT_OF_STOCK')
    expect(lastActivity(world)).toBe(session.last_activity_ms)
  })

  test('a session that is used within its timeout stays valid, even if the use was not recorded', async () => {
    const world = new World()
    await world.shopper('a')
    world.pass(20) // Used here, or up to a step of group time later: too soon to be recorded.
    world.pass(idleTimeoutSeconds + 5)
    expect(await world.must<TouchOutcome>(touch('a'))).toHaveProperty('session')
  })

  test('a session ends with its cart when it was idle for its timeout and 25 s more', async () => {
    const world = new World()
    await world.shopper('a')
    await world.put('a', '1-1')
    world.pass(idleTimeoutSeconds + 26)
    expect(await world.codeOf(addToCart('a', '1-1'))).toBe('SESSION_EXPIRED')
    expect(await world.must<TouchOutcome>(touch('a'))).toEqual({ expired: true })
    expect(world.tables.all(sessions)).toEqual([])
    expect(world.tables.all(carts)).toEqual([])
    expect(await world.codeOf(touch('a'))).toBe('UNAUTHENTICATED')
  })
})
