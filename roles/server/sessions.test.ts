import type { Request } from 'express'
import { describe, expect, it } from 'vitest'
import { AppError, type ErrorCode } from '../../common/errors.ts'
import type { Customers } from './groups.ts'
import { bearerToken, createSessions, newToken, tokenHash } from './sessions.ts'
import { account, fakeGroups } from '../testing/fake-groups.ts'
import { TOKEN } from '../testing/serve.ts'

const request = { headers: { authorization: `Bearer ${TOKEN}` } } as Request
const deadline = { atUnixMs: Date.now() + 60_000, requestId: 'req-1' }
const done = async () => ({ replayed: false })
const refused = (code: ErrorCode) => () => Promise.reject(new AppError(code))

/** A session that is valid until end() or expire() is called. */
function world({ needsTouch = false } = {}) {
  let ended = false
  let expired = false
  const checkSession: Customers['checkSession'] = async () => {
    if (ended) throw new AppError('UNAUTHENTICATED')
    const holder = account({ id: 7, role: 'BUYER' })
    const times = { idleTimeoutSeconds: 300, lastActivityMs: 1_000 }
    return { account: holder, needsTouch: needsTouch || expired, ...times, replayed: false }
  }
  const touchSession: Customers['touchSession'] = async (_request, options) => {
    if (expired) throw new AppError('SESSION_EXPIRED')
    return await checkSession({}, options)
  }
  const groups = fakeGroups({ checkSession, touchSession })
  const time = { steadyMs: 0, unixMs: 0 }
  const clocks = { nowMs: () => time.steadyMs, nowUnixMs: () => time.unixMs }
  const sessions = createSessions(groups.customers, 'BUYER', clocks)
  return {
    time,
    browse: () => sessions.browse(request, deadline, async (accountId) => accountId),
    contexts: () =>
      groups.requestsOf('checkSession').map((one) => (one as { context: object }).context),
    command: <T extends { replayed: boolean }>(run: () => Promise<T>) =>
      sessions.command(request, deadline, run),
    checkAndRead: <T>(read: (accountId: number) => Promise<T>) =>
      sessions.checkAndRead(request, deadline, read),
    query: <T extends { needsTouch: boolean }>(run: () => Promise<T>) =>
      sessions.query(request, deadline, run),
    holder: async () => {
      let seen: number | undefined
      await sessions.command(request, deadline, async ({ accountId }) => {
        seen = accountId
        return { replayed: false }
      })
      return seen
    },
    end: () => {
      ended = true
    },
    /** The session is still in the tables. Only touchSession says that it has expired. */
    expire: () => {
      expired = true
    },
    asked: (method: string) => groups.requestsOf(method).length,
    /** Whether the last check was a local read of one replica. */
    askedLocally: () => {
      const last = groups.requestsOf('checkSession').at(-1) as { context: { local: boolean } }
      return last.context.local
    },
  }
}

describe('browsing', () => {
  it.each(['steadyMs', 'unixMs'] as const)('relies on a check for 100 ms by %s', async (clock) => {
    const { browse, time, end, contexts } = world()
    expect(await browse()).toBe(7)
    end()
    time[clock] = 99
    expect(await browse()).toBe(7)
    expect(contexts()).toEqual([{ leaseMs: 100 }])
    time[clock] = 100
    await expect(browse()).rejects.toMatchObject({ code: 'UNAUTHENTICATED' })
    // The replica might not have known a new session yet.
    expect(contexts()).toEqual([{ leaseMs: 100 }, { leaseMs: 100 }, { local: false }])
  })

  it('counts the lease from when the check began', async () => {
    const { browse, time, asked } = world()
    const first = browse()
    time.steadyMs = 100
    await first
    await browse()
    expect(asked('checkSession')).toBe(2)
  })

  it('lends its check to nothing that needs a login', async () => {
    const { browse, checkAndRead, end } = world()
    await browse()
    end()
    await expect(checkAndRead(async () => 1)).rejects.toMatchObject({ code: 'UNAUTHENTICATED' })
    await expect(browse()).rejects.toMatchObject({ code: 'UNAUTHENTICATED' })
  })
})

describe('a command', () => {
  it('looks up the account only for the first request with a token', async () => {
    const { holder, asked } = world()
    expect([await holder(), await holder(), await holder()]).toEqual([7, 7, 7])
    expect(asked('checkSession')).toBe(1)
  })

  it('trusts a local read only if the command itself checks the session', async () => {
    const { command, askedLocally } = world()
    await command(done)
    expect(askedLocally()).toBe(true)
    await command(async () => ({ replayed: true }))
    expect(askedLocally()).toBe(false)
    await command(done)
    await expect(command(refused('CART_EMPTY'))).rejects.toMatchObject({ code: 'CART_EMPTY' })
    expect(askedLocally()).toBe(false)
  })

  it('does not run for an unknown token', async () => {
    const { command, end } = world()
    end()
    let isDone = false
    const acting = command(async () => {
      isDone = true
      return { replayed: false }
    })
    await expect(acting).rejects.toMatchObject({ code: 'UNAUTHENTICATED' })
    expect(isDone).toBe(false)
  })

  it('returns a stored outcome only while the session is valid', async () => {
    const { command, end, asked } = world()
    const replayed = async () => ({ replayed: true })
    await command(done)
    expect(await command(replayed)).toEqual({ replayed: true })
    expect(asked('checkSession')).toBe(2)
    end()
    await expect(command(replayed)).rejects.toMatchObject({ code: 'UNAUTHENTICATED' })
    await expect(command(refused('OUT_OF_STOCK'))).rejects.toMatchObject({
      code: 'UNAUTHENTICATED',
    })
  })

  it('is ordered at most once for a session that has ended', async () => {
    const { command, end } = world()
    await command(done)
    end()
    let ordered = 0
    for (let attempt = 0; attempt < 12; attempt += 1) {
      const acting = command(async () => {
        ordered += 1
        throw new AppError('SESSION_EXPIRED')
      })
      await expect(acting).rejects.toMatchObject({
        code: attempt === 0 ? 'SESSION_EXPIRED' : 'UNAUTHENTICATED',
      })
    }
    expect(ordered).toBe(1)
  })

  it('counts as activity even when it is refused', async () => {
    const { command, asked } = world({ needsTouch: true })
    await expect(command(refused('OUT_OF_STOCK'))).rejects.toMatchObject({ code: 'OUT_OF_STOCK' })
    expect(asked('touchSession')).toBe(1)
  })

  it.each([
    { idleMs: 180_000, writes: 0 },
    { idleMs: 180_001, writes: 1 },
  ])('needs $writes further writes after $idleMs ms without activity', async (wanted) => {
    const { command, asked, time } = world({ needsTouch: true })
    time.unixMs = 1_000 + wanted.idleMs
    await command(done)
    expect(asked('touchSession')).toBe(wanted.writes)
  })

  it.each(['UNAUTHENTICATED', 'SESSION_EXPIRED', 'UNAVAILABLE'] as const)(
    'does not check the session again after %s',
    async (code) => {
      const { command, asked } = world()
      await command(done)
      await expect(command(refused(code))).rejects.toMatchObject({ code })
      expect(asked('checkSession')).toBe(1)
    },
  )
})

describe('a query', () => {
  it('records activity when the group asks for it, and does not check the session again', async () => {
    const { query, asked } = world()
    const found = (needsTouch: boolean) => async () => ({ needsTouch })
    await query(found(false))
    expect(asked('touchSession')).toBe(0)
    await query(found(true))
    expect(asked('touchSession')).toBe(1)
    expect(asked('checkSession')).toBe(0)
  })

  it('records the activity once for requests that come at the same time', async () => {
    const { query, asked } = world()
    const calls = Array.from({ length: 50 }, () => query(async () => ({ needsTouch: true })))
    await Promise.all(calls)
    expect(asked('touchSession')).toBe(1)
    await query(async () => ({ needsTouch: true }))
    expect(asked('touchSession')).toBe(2)
  })

  it('returns nothing when the session has ended', async () => {
    const { query, end } = world()
    end()
    const finding = query(async () => ({ needsTouch: true, lines: ['3-1'] }))
    await expect(finding).rejects.toMatchObject({ code: 'UNAUTHENTICATED' })
  })
})

describe('checkAndRead', () => {
  it('waits for the check only if it does not know the account', async () => {
    const { checkAndRead, asked } = world()
    const seen: number[][] = []
    const read = async (accountId: number) => seen.push([accountId, asked('checkSession')])
    await checkAndRead(read)
    await checkAndRead(read)
    expect(seen).toEqual([
      [7, 1],
      [7, 2],
    ])
    expect(asked('checkSession')).toBe(2)
  })

  it('returns nothing when the session has ended', async () => {
    const { checkAndRead, end } = world()
    await checkAndRead(async () => 'found')
    end()
    await expect(checkAndRead(async () => 'found')).rejects.toMatchObject({
      code: 'UNAUTHENTICATED',
    })
    const unlucky = checkAndRead(refused('ITEM_NOT_FOUND'))
    await expect(unlucky).rejects.toMatchObject({ code: 'UNAUTHENTICATED' })
  })

  it.each(['end', 'expire'] as const)(
    'reads at most once for a session after its %s, however often it is asked',
    async (how) => {
      const { checkAndRead, ...session } = world()
      let reads = 0
      const read = async () => {
        reads += 1
      }
      await checkAndRead(read)
      session[how]()
      for (let attempt = 0; attempt < 5; attempt += 1) {
        await expect(checkAndRead(read)).rejects.toMatchObject({ name: 'AppError' })
      }
      expect(reads).toBe(2)
    },
  )

  it('reads at most once for a session that has ended when many requests come at once', async () => {
    const { checkAndRead, end } = world()
    let reads = 0
    const read = async () => {
      reads += 1
    }
    await checkAndRead(read)
    end()
    const calls = await Promise.allSettled(Array.from({ length: 50 }, () => checkAndRead(read)))
    expect(new Set(calls.map(({ status }) => status))).toEqual(new Set(['rejected']))
    expect(reads).toBe(2)
  })

  it('does not read for a session that a query has found to be over', async () => {
    const { checkAndRead, query, end } = world()
    let reads = 0
    const read = async () => {
      reads += 1
    }
    await checkAndRead(read)
    end()
    await expect(query(refused('UNAUTHENTICATED'))).rejects.toThrow()
    await expect(checkAndRead(read)).rejects.toMatchObject({ code: 'UNAUTHENTICATED' })
    expect(reads).toBe(1)
  })
})

describe('a bearer token', () => {
  const headersWith = (authorization?: string) => ({ headers: { authorization } }) as Request

  it('is read from the Authorization header', () => {
    const token = newToken()
    expect(bearerToken(headersWith(`Bearer ${token}`))).toBe(token)
    expect(tokenHash(token)).toHaveLength(32)
  })

  it.each([undefined, 'Bearer', 'Bearer made-up', `Basic ${'a'.repeat(43)}`])(
    'is refused when it is missing or malformed (%s)',
    (value) => {
      expect(() => bearerToken(headersWith(value))).toThrow(AppError)
    },
  )
})
