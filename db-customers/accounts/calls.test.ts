import { describe, expect, test } from 'vitest'
import { sessions } from '../sessions/tables.ts'
import { accounts, attempts } from './tables.ts'
import { createAccount, createSession, World } from '../world.fixture.ts'

describe('accounts', () => {
  test('have separate numbers for sellers and buyers', async () => {
    const world = new World()
    const made = [
      await world.account('ann', 'seller'),
      await world.account('ann', 'buyer'),
      await world.account('ben', 'seller'),
    ]
    expect(made.map(({ role, id }) => `${role} ${id}`)).toEqual(['seller 1', 'buyer 1', 'seller 2'])
    expect(made[0]).toMatchObject({ items_purchased: 0, created_at_ms: world.nowMs })
  })

  test('do not show their password hash', async () => {
    const world = new World()
    expect(await world.account('ann')).not.toHaveProperty('password_hash')
    expect(world.tables.all(accounts)[0]?.password_hash).toBe('$argon2id$')
  })

  test('have usernames that are unique within a role, whatever the case', async () => {
    const world = new World()
    await world.account('Ann')
    expect(await world.codeOf(createAccount('ANN'))).toBe('USERNAME_TAKEN')
    expect(await world.codeOf(createAccount('ann', 'seller'))).toBe('ok')
  })

  test('a refused account uses up no id', async () => {
    const world = new World()
    await world.account('ann')
    await world.codeOf(createAccount('ann'))
    expect((await world.account('ben')).id).toBe(2)
  })
})

describe('a new password', () => {
  const old = '$argon2id$'
  const change = (tokenHash: string, checkedHash: string) =>
    ({
      type: 'changePassword',
      role: 'buyer',
      tokenHash,
      checkedHash,
      passwordHash: 'new',
    }) as const

  async function loggedInTwice(): Promise<{ world: World; id: number }> {
    const world = new World()
    const { id } = await world.account('ann')
    await world.login('a', id)
    await world.login('b', id)
    return { world, id }
  }

  test('ends the other sessions', async () => {
    const { world } = await loggedInTwice()
    expect(await world.must(change('a', old))).toEqual({ ended: 1 })
    expect(world.tables.all(accounts)).toMatchObject([{ password_hash: 'new' }])
    expect(world.tables.all(sessions)).toMatchObject([{ token_hash: 'a' }])
    expect(await world.codeOf(change('b', old))).toBe('UNAUTHENTICATED')
  })

  test('needs a check of the password that the account has now', async () => {
    const { world } = await loggedInTwice()
    expect(await world.codeOf(change('a', ''))).toBe('WRONG_PASSWORD')
    await world.must(change('a', old))
    expect(await world.codeOf(change('a', old))).toBe('WRONG_PASSWORD')
  })

  test('refuses a login whose password was checked before the change', async () => {
    const { world, id } = await loggedInTwice()
    await world.must(change('a', old))
    const login = (checkedHash: string) =>
      world.codeOf(createSession(`with ${checkedHash}`, id, { checkedHash }))
    expect([await login(old), await login('new')]).toEqual(['BAD_CREDENTIALS', 'ok'])
  })
})

describe('the limit of new accounts per address', () => {
  const limited = { address: '10.0.0.1', limit: 2, windowSeconds: 60 }

  test('counts created accounts of both roles, until the window ends', async () => {
    const world = new World()
    await world.account('a', 'buyer', limited)
    await world.codeOf(createAccount('a', 'buyer', limited))
    world.pass(20)
    await world.account('b', 'seller', limited)
    expect(await world.apply(createAccount('c', 'buyer', limited))).toMatchObject({
      code: 'RATE_LIMITED',
      details: { retryAfterMs: 40_000 },
    })
    expect(await world.codeOf(createAccount('c', 'buyer', { ...limited, address: '::1' }))).toBe(
      'ok',
    )
    world.pass(40)
    expect(await world.codeOf(createAccount('d', 'buyer', limited))).toBe('ok')
  })

  test('is off when it is 0', async () => {
    const world = new World()
    for (const name of ['a', 'b', 'c']) await world.account(name, 'buyer', { ...limited, limit: 0 })
    expect(world.tables.all(attempts)).toEqual([])
  })
})

describe('failed logins', () => {
  test('are counted per address, and per username and address, each in a window of its own', async () => {
    const world = new World()
    const fail = (usernameKey: string, address: string) =>
      world.must({
        type: 'recordFailedLogin',
        role: 'buyer',
        usernameKey,
        address,
        windowSeconds: 60,
      })
    await fail('ann', '10.0.0.1')
    world.pass(30)
    await fail('ben', '10.0.0.1')
    await fail('ann', '10.0.0.2')
    const counts = world.tables
      .all(attempts)
      .map(({ address, username_key, count }) => `${address} ${username_key || '*'} ${count}`)
    expect(counts.sort()).toEqual([
      '10.0.0.1 * 2',
      '10.0.0.1 ann 1',
      '10.0.0.1 ben 1',
      '10.0.0.2 * 1',
      '10.0.0.2 ann 1',
    ])
    world.pass(30)
    await fail('ben', '10.0.0.1')
    const [atAddress] = world.tables.all(attempts)
    expect(atAddress).toMatchObject({ count: 1, window_ends_at_ms: world.nowMs + 60_000 })
  })

  test('are not counted without an address', async () => {
    const world = new World()
    const body = { role: 'buyer', usernameKey: 'ann', address: '', windowSeconds: 60 } as const
    await world.must({ type: 'recordFailedLogin', ...body })
    expect(world.tables.all(attempts)).toEqual([])
  })
})
