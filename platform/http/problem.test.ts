/** What is wrong inside the marketplace is for its operators, not for its callers. */
import { afterEach, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { reasonsKeyOf, secretFor } from '../secrets/cluster-secret.ts'
import type { HttpServer } from './listen.ts'
import { failedCheck } from './probes.ts'
import { serveApp } from './testing.ts'

let server: HttpServer
afterEach(() => server.close(0))

/** Resolves with the lines of its log. */
async function failWith(error: AppError, options: Parameters<typeof serveApp>[1] = {}) {
  const lines: Record<string, unknown>[] = []
  const logTo = { write: (line: string) => void lines.push(JSON.parse(line)) }
  const readiness = async () => ({ ready: false, checks: { products: failedCheck(error) } })
  server = await serveApp((app) => app.all('/', () => Promise.reject(error)), {
    logTo,
    readiness,
    ...options,
  })
  return lines
}

const ask = async (path: string, key?: string): Promise<unknown> => {
  const headers = key === undefined ? {} : { Authorization: `Bearer ${key}` }
  return await (await fetch(server.url + path, { headers })).json()
}

const noMajority = '2 of 5 members are available. Start members 0, 1 and 2: ./agora restart'
const unavailable = 'The service is not available at the moment'

it.each([
  ['UNAVAILABLE', noMajority, unavailable],
  ['UNAVAILABLE', 'This replica cannot answer: could not write to file "pg_wal/x"', unavailable],
  ['UNAVAILABLE', 'This server does not know products group 2. See PRODUCT_GROUPS', unavailable],
  ['DEADLINE_EXCEEDED', '10.0.0.7:6180 did not answer in time', 'The request took too long'],
  ['PAYMENT_UNAVAILABLE', 'X-Api-Key needs a valid key', 'Payments do not work at the moment'],
  ['OVERLOADED', '900 writes wait at this replica', 'The server is busy; try again shortly'],
] as const)('%s keeps "%s" for one warning in the log', async (code, message, detail) => {
  const lines = await failWith(new AppError(code, { message, details: { purchaseId: 'p1' } }))
  for (let call = 0; call < 3; call += 1) {
    expect(await ask('/')).toMatchObject({ code, detail, retryable: true, purchaseId: 'p1' })
  }
  await expect.poll(() => lines.filter(({ msg }) => msg === 'request')).toHaveLength(3)
  expect(lines.filter(({ level }) => level === 40)).toMatchObject([{ code, reason: message }])
})

it.each([
  [{ definite: false }, `${unavailable}. A change may still take effect.`],
  [{ details: { awaitsUpgrade: true } }, 'This needs an upgrade that is under way'],
])('callers are told what matters to them of %j', async (options, detail) => {
  await failWith(new AppError('UNAVAILABLE', { message: noMajority, ...options }))
  expect(await ask('/')).toMatchObject({ detail })
})

const upgrade = { details: { awaitsUpgrade: true } }

it.each([
  ['POST', 'UNAVAILABLE', {}, false, [false, false]],
  ['POST', 'UNAVAILABLE', { definite: false }, false, [true, false]],
  ['POST', 'UNAVAILABLE', { definite: false }, true, [true, false]],
  ['POST', 'INTERNAL', { definite: false }, false, [true, false]],
  ['GET', 'UNAVAILABLE', { definite: false }, false, [false, false]],
  ['POST', 'UNAVAILABLE', upgrade, false, [false, true]],
  ['POST', 'UNAVAILABLE', upgrade, true, [false, true]],
  ['POST', 'UNAVAILABLE', { ...upgrade, definite: false }, false, [true, true]],
  ['POST', 'UNAVAILABLE', { ...upgrade, definite: false }, true, [true, false]],
] as const)(
  'a %s has fields for %s %j (for operators: %s)',
  async (method, code, options, isForOperators, [mayTakeEffect, awaitsUpgrade]) => {
    await failWith(new AppError(code, options), { isForOperators })
    const response = await fetch(server.url, { method })
    expect(await response.json()).toMatchObject({ code, mayTakeEffect, awaitsUpgrade })
  },
)

it('the pages for operators say what is wrong', async () => {
  await failWith(new AppError('UNAVAILABLE', { message: noMajority }), { isForOperators: true })
  expect(await ask('/')).toMatchObject({ detail: noMajority })
})

it('they, too, name an upgrade in the words that clients know', async () => {
  const options = { message: 'Upgrade all replicas first', details: { awaitsUpgrade: true } }
  await failWith(new AppError('UNAVAILABLE', options), { isForOperators: true })
  const detail = 'This needs an upgrade that is under way. Upgrade all replicas first'
  expect(await ask('/')).toMatchObject({ detail })
})

it.each([
  new AppError('UNAVAILABLE', { message: noMajority }),
  new AppError('INVALID_ARGUMENT', { message: 'The prices are in EUR, and CURRENCY is USD here' }),
])(
  '/readyz tells "$message" to the log, and to whoever has a part of the secret',
  async (error) => {
    const secret = 'the secret of this cluster'
    const lines = await failWith(error, {
      reasonsKey: () => reasonsKeyOf(secretFor('buyers', secret)),
    })
    const saying = (detail: string) => ({
      ready: false,
      checks: { products: { ready: false, detail } },
    })
    for (const key of [undefined, reasonsKeyOf('the secret of another cluster')]) {
      expect(await ask('/readyz', key)).toEqual(saying(unavailable))
    }
    for (const known of [secret, secretFor('monitoring', secret)]) {
      expect(await ask('/readyz', reasonsKeyOf(known))).toEqual(saying(error.message))
    }
    expect(lines.filter(({ msg }) => msg === 'not ready')).toMatchObject([
      { checks: { products: { reason: error.message } } },
    ])
  },
)
