/** Answers while parts of the marketplace are down, as the OpenAPI documents describe them. */
import { afterAll, expect, it } from 'vitest'
import { type Answer, type CallOptions, newSession } from '../../../rest/caller.ts'
import { tokenHash } from '../../../../roles/server/sessions.ts'
import { eventually, until } from '../../../../platform/until.ts'
import { withDatabase } from '../../../../lab/torture/cluster/databases.ts'
import { goodCard, lamp } from '../../../../operations/demo/people.ts'
import { type Market, newKey, outcomeOf, type Sided, statusOf } from './market.ts'

const expiredSql = `SELECT count(*) AS count FROM state.sessions, state.group_time
  WHERE expires_at_ms < unix_ms AND token_hash = ANY($1)`

const noAnswer = ['503 UNAVAILABLE', '504 DEADLINE_EXCEEDED']

/** Without a mail server, a request for a code is refused before any group is asked. */
export const needNoGroup = [
  'listCategories',
  'showMarketplace',
  'showItemLimits',
  'listOutages',
  'askForCode',
]

export function outageContract(market: () => Market): void {
  const customers = ['customers-0']
  const products = [0, 1, 2].map((id) => `products-${id}`)
  const signalAll = (names: readonly string[], signal: NodeJS.Signals): void => {
    for (const name of names) market().cluster.signal(name, signal)
  }
  /**
   * Calls these operations until each has given this outcome. A busy server may first give the
   * other outcome in `noAnswer`. `during` makes each round of calls, in the state that it needs.
   */
  const expectFromAll = async (
    wanted: string,
    among: readonly Sided[],
    during = <T>(round: () => Promise<T>): Promise<T> => round(),
  ): Promise<void> => {
    const { goodOptions } = market()
    let left = among
    const allGaveIt = async (): Promise<boolean> => {
      const outcomes = await during(() =>
        Promise.all(
          left.map(async ({ call, id }) => outcomeOf(await call(id, goodOptions(id, call)))),
        ),
      )
      expect(outcomes.filter((outcome) => !noAnswer.includes(outcome))).toEqual([])
      left = left.filter((_, place) => outcomes[place] !== wanted)
      return left.length === 0
    }
    await until(allGaveIt, `every operation answers ${wanted}`)
  }
  /** Tills need only the products group. All others need the customers group. */
  const operationsOf = (who: 'tills' | 'people'): Sided[] =>
    market()
      .operations()
      .filter(({ id }) => !needNoGroup.includes(id))
      .filter(({ id }) => ['sendReports', 'listTillAddresses'].includes(id) === (who === 'tills'))
  /** A purchase that begins in the first test, and is answered while the next ones wait. */
  let accepted: Promise<Answer> | undefined
  /** They expire while a test waits for its time-out, and are then kept for 30 s. */
  let unused: Awaited<ReturnType<Market['leaveSessionsAlone']>>
  afterAll(() => signalAll(['payment'], 'SIGCONT'))

  it('a purchase that is under way locks the cart', async () => {
    const { buy, buyer, goodOptions } = market()
    const { token } = await newSession(buyer)
    const mine = async (id: string, options: CallOptions = goodOptions(id)) =>
      outcomeOf(await buy(id, { token, ...options }))
    expect(await mine('addToCart')).toBe('200')
    signalAll(['payment'], 'SIGSTOP')
    accepted = buy('buyCart', { token, body: { card: goodCard } })
    const isOpen = async () => (await buy('showCart', { token })).body.purchaseId !== null
    await until(isOpen, 'the purchase is open')
    const changes = [
      'addToCart',
      'removeFromCart',
      'clearCart',
      'saveCart',
      'mergeCart',
      'acceptPrices',
      'setDelivery',
      'clearDelivery',
    ]
    for (const id of [...changes, 'buyCart']) {
      expect([id, await mine(id)]).toEqual([id, '409 PURCHASE_IN_PROGRESS'])
    }
  })

  it('a request that failed without a quorum can be repeated with its key, and works once [K6]', async () => {
    const { seller, buy, cluster } = market()
    const { token } = await newSession(seller)
    const call = (id: string, options: CallOptions) => seller(id, { token, ...options })
    const { id } = (await call('createItem', { body: lamp })).body
    const putUp = { body: { ...lamp, name: 'Put up twice' }, key: newKey() }
    const change = { params: { id }, body: { change: 2 }, key: newKey() }
    const most = ['products-0', 'products-1']
    for (const name of most) cluster.signal(name, 'SIGSTOP')
    try {
      const requests = [call('createItem', putUp), call('changeUnits', change)]
      for (const { status, body } of await Promise.all(requests)) {
        expect([503, 504]).toContain(status)
        expect(body.retryable).toBe(true)
      }
    } finally {
      for (const name of most) cluster.signal(name, 'SIGCONT')
    }
    for (const server of [0, 1]) {
      await eventually(async () => {
        expect((await call('listOutages', { server })).body.groups).toEqual([])
      })
      expect(await statusOf(call('createItem', { ...putUp, server }))).toBe(201)
      expect(await statusOf(call('changeUnits', { ...change, server }))).toBe(200)
    }
    expect(await statusOf(buy('listOutages'))).toBe(200)
    const { items } = (await call('listItems', {})).body
    expect(items).toHaveLength(2)
    const changed = (await call('showItem', { params: { id } })).body
    expect(changed.quantity).toBe(lamp.quantity + 2)
  })

  it('what takes too long to find is answered, and not asked for at the next replica', async () => {
    const { sell, buy, cluster } = market()
    const { dataDir } = cluster.report
    const locked = (replicas: readonly string[], work: () => Promise<void>): Promise<void> => {
      const [replica, ...others] = replicas
      if (replica === undefined) return work()
      return withDatabase(dataDir, replica, async (connection) => {
        await connection.query('BEGIN; LOCK TABLE state.items')
        await locked(others, work)
      })
    }
    await locked(products, async () => {
      // A search needs no SQL for the newest item.
      expect(await statusOf(buy('searchItems', { query: 'limit=1' }))).toBe(200)
      const soldOut = { query: 'availability=soldOut' }
      expect(outcomeOf(await sell('listItems', soldOut))).toBe('422 TOO_BROAD')
      // All replicas still count as well.
      expect(await statusOf(sell('showRating'))).toBe(200)
    })
  })

  // A keepalive may close a connection during a round, and the answer is then 503. It stays so
  // until the replicas have had the time to accept a new one.
  it('the operation of tills gives up in time when the products group is silent', async () => {
    const { sell, goodOptions, leaveSessionsAlone } = market()
    const report = (server: number) =>
      statusOf(sell('sendReports', { ...goodOptions('sendReports'), server }))
    await expectFromAll('504 DEADLINE_EXCEEDED', operationsOf('tills'), async (round) => {
      await eventually(async () => {
        expect(await Promise.all([0, 1].map(report))).toEqual([200, 200])
      })
      unused = await leaveSessionsAlone()
      signalAll(products, 'SIGSTOP')
      return await round().finally(() => signalAll(products, 'SIGCONT'))
    })
  })

  it('a purchase that takes long is answered as accepted', async () => {
    const { status, headers, body } = (await accepted) as Answer
    signalAll(['payment'], 'SIGCONT')
    expect([status, headers.location]).toEqual([202, `/v1/purchases/${body.id}`])
  })

  it('an unused session expires, and every operation says so except logging out', async () => {
    const { cluster, outcomesOf, operations } = market()
    const { tokens, tokenFor } = unused
    // Asking a session would use it, so the database is asked.
    await withDatabase(cluster.report.dataDir, 'customers-0', async (connection) => {
      const hashes = tokens.map((token) => tokenHash(token).toString('hex'))
      const areExpired = async (): Promise<boolean> => {
        const { rows } = await connection.query(expiredSql, [hashes])
        return rows[0]?.count === tokens.length
      }
      await until(areExpired, 'all sessions have expired')
    })
    const vary = (options: CallOptions, of: Sided) => ({ ...options, token: tokenFor(of) })
    const expired = await outcomesOf(vary, operations('session'))
    expect(expired).toEqual(new Set(['401 SESSION_EXPIRED', '204']))
  })

  it('every other operation gives up in time when the customers group is silent', async () => {
    await expectFromAll('504 DEADLINE_EXCEEDED', operationsOf('people'), async (round) => {
      signalAll(customers, 'SIGSTOP')
      try {
        return await round()
      } finally {
        signalAll(customers, 'SIGCONT')
        // The sessions may be over: a logout that timed out can take effect.
        await until(async () => {
          const { logInAgain, sell, buy } = market()
          await logInAgain()
          const answers = await Promise.all([sell('showRating'), buy('showCart')])
          return answers.every(({ status }) => status === 200)
        }, 'people can log in again')
      }
    })
  })

  it('every operation is unavailable when a group is down', async () => {
    const { cluster, sell, goodOptions } = market()
    const kill = (name: string): void => {
      // As ./agora kill does, so that the process stays down.
      cluster.directory.holdDown(name)
      cluster.signal(name, 'SIGKILL')
    }
    customers.forEach(kill)
    await expectFromAll('503 UNAVAILABLE', operationsOf('people'))
    expect(await statusOf(sell('sendReports', goodOptions('sendReports')))).toBe(200)
    products.forEach(kill)
    await expectFromAll('503 UNAVAILABLE', operationsOf('tills'))
  })
}
