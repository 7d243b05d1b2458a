/** No message or log shows a secret, whatever is wrong with it. */
import { inspect } from 'node:util'
import { describe, expect, it, vi } from 'vitest'
import { messageOf } from '../../../common/errors.ts'
import { loadConfig } from '../../../platform/config.ts'
import type { ConfigReader, Environment } from '../../../platform/config-reader.ts'
import { createHttpClient } from '../../../platform/http/client.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { tracesConfig } from '../../../platform/observability/traces-config.ts'
import { secretFor } from '../../../platform/secrets/cluster-secret.ts'
import { hideSecrets } from '../../../platform/secrets/hide.ts'
import { variableNames } from '../../../platform/settings/names.ts'
import { say } from '../../../roles/cli/output.ts'
import { environmentOf } from '../processes/environment.ts'
import { clusterConfig } from '../config.ts'
import { ClusterDirectory } from '../directory.ts'
import { type Group, groups } from '../plan.ts'
import { findPortals, findServers } from '../servers.ts'
import { readyReport } from '../start/up.ts'

const CLUSTER_SECRET = 'sixteen letters!'
const everything = (read: ConfigReader) => ({ ...clusterConfig(read), ...tracesConfig(read) })
const load = (given: Environment) =>
  loadConfig(everything, { CLUSTER_SECRET, OTEL_TRACES_EXPORTER: 'otlp', ...given })

/** Empty if it does not throw. */
function refusalOf(work: () => unknown): string {
  try {
    work()
    return ''
  } catch (error) {
    return messageOf(error)
  }
}

/** Each password has these two halves. */
const halves = /Ab3|xY9/
const passwords = ['Ab3xY9', ...[...'/?#@, :"%'].map((sign) => `Ab3${sign}xY9`)]
const urlsWith = (password: string): string[] => [
  ...['postgres', 'mqtt', 'https', 'ftp', ''].map((scheme) => `${scheme}://me:${password}@host/a`),
  `me:${password}@host:5000`,
  `https//me:${password}@host`,
  `postgres://me:${password}@db1,db2/a`,
  `ftp://host/a?password=${password}`,
  `host=db user=me password=${password}`,
  `nord https://me:${password}@host key 5`,
]
const recognisable = [
  ...passwords.flatMap(urlsWith),
  'https://me:Ab3xY9',
  '-----BEGIN PRIVATE KEY-----\nAb3xY9\n-----END PRIVATE KEY-----',
  'infoCLUSTER_SECRET=Ab3xY9',
]
const bare = [
  'Ab3xY9',
  'Ab3 xY9 and some more words',
  'Bearer Ab3xY9',
  'Authorization: Basic Ab3xY9==',
  'a=Ab3%xY9',
  'hooks.example/Ab3xY9',
  'agora-part-Ab3xY9Ab3xY9',
  `agora-part-${Buffer.from('Ab3xY9 is no JSON').toString('base64url')}`,
]

const secretVariables = [
  ...['CLUSTER_SECRET', 'CLUSTER_SECRET_CHANGED', 'PAYMENT_API_KEY', 'PAYMENT_URL', 'TLS_KEY'],
  ...['DATABASE_URL', 'MQTT_URL', 'SMTP_URL', 'WEBHOOK_URLS', 'WEBHOOK_SECRET'],
  ...['PORTAL_KEYS', 'FEED_KEYS', 'PICTURES_S3_URL'],
  ...['ENDPOINT', 'HEADERS', 'CLIENT_KEY'].flatMap((option) => [
    `OTEL_EXPORTER_OTLP_${option}`,
    `OTEL_EXPORTER_OTLP_TRACES_${option}`,
  ]),
]

describe('a refused value is not shown', () => {
  it.each(secretVariables)('of %s', (variable) => {
    const refusals = [...bare, ...recognisable].map((value) =>
      refusalOf(() => load({ [variable]: value })),
    )
    expect(refusals.join()).toContain(`${variable} is "***`)
    expect(refusals.filter((text) => halves.test(text))).toEqual([])
  })

  it('of any variable, if it looks like a secret', () => {
    const values = [...urlsWith('Ab3,xY9').slice(2, 3), ...recognisable.slice(-3)]
    const refusals = [...variableNames()].flatMap((variable) =>
      values.map((value) => refusalOf(() => load({ [variable]: value }))),
    )
    expect(refusals.join()).toContain('SELLER_SERVERS is "***"')
    expect(refusals.filter((text) => halves.test(text))).toEqual([])
  })

  it('of --server, nor is a part of it taken for the address', () => {
    for (const server of recognisable) {
      for (const find of [() => findServers('buyer', { server }), () => findPortals({ server })]) {
        let found = ''
        const refusal = refusalOf(() => {
          found = JSON.stringify(find())
        })
        expect(refusal + found, server).not.toMatch(halves)
      }
    }
  })
})

it.each([
  ['MQTT_URL', 'mqtt://me:12/34@broker'],
  ['MQTT_URL', 'mqtt://me:a@b.c/d@broker'],
  ['WEBHOOK_URLS', 'https://me:12#34@hooks.example/'],
  ['PAYMENT_URL', 'https://me:a@b/c@pay.example/'],
])('%s=%s is refused: a part of the password would be the host', (variable, url) => {
  expect(() => load({ [variable]: url })).toThrow(new RegExp(`${variable} is "\\*+".*%2F`))
})

it('a webhook may have an @ in its path', () => {
  const WEBHOOK_URLS = 'https://hooks.example:8443/a@b,http://hooks/a@b'
  expect(refusalOf(() => load({ WEBHOOK_URLS, WEBHOOK_SECRET: 'A'.repeat(32) }))).toBe('')
})

it('a part of the secret that was cut is refused', () => {
  const cut = secretFor('sellers', CLUSTER_SECRET).slice(0, 900)
  expect(() => load({ CLUSTER_SECRET: cut })).toThrow('expected all that ./agora secret prints')
})

it('up reports the payment service without its credentials', () => {
  const config = load({ PAYMENT_URL: 'https://me:Ab3@127.0.0.1:5090/payment?token=xY9' })
  const cluster = { config, directory: new ClusterDirectory('data'), environment: {} }
  expect(readyReport(cluster, [], '').payment).toBe('https://127.0.0.1:5090/payment')
})

it('only buyer servers get the mail server', () => {
  const cluster = { config: load({}), directory: new ClusterDirectory('data'), environment: {} }
  const given = { SMTP_URL: 'smtps://me:Ab3xY9@mail.example', MAIL_FROM: 'shop@shop.example' }
  const knowsIt = (group: Group) => load({ ...given, ...environmentOf(cluster, group) }).mail.smtp
  expect(groups.filter(knowsIt)).toEqual(['buyers'])
})

it('only products replicas get the keys of the bucket', () => {
  const cluster = { config: load({}), directory: new ClusterDirectory('data'), environment: {} }
  const given = {
    PICTURES_S3_URL: 'http://127.0.0.1:1/pictures',
    PICTURES_S3_ACCESS_KEY: 'me',
    PICTURES_S3_SECRET_KEY: 'Ab3xY9',
  }
  const keyOf = (group: Group) =>
    load({ ...given, ...environmentOf(cluster, group) }).pictureBucket?.secretKey
  expect(groups.filter(keyOf)).toEqual(['products'])
})

it("only buyer servers get Stripe's secrets", () => {
  const cluster = { config: load({}), directory: new ClusterDirectory('data'), environment: {} }
  const given = {
    PAYMENT_PROVIDER: 'stripe',
    STRIPE_API_URL: 'http://127.0.0.1:1',
    STRIPE_MARKETPLACE: 'shop',
    STRIPE_SECRET_KEY: 'sk_test_madeUpAb3xY9',
    STRIPE_WEBHOOK_SECRET: 'whsec_madeUpAb3xY9',
  }
  const of = (group: Group) => ({ ...given, ...environmentOf(cluster, group) })
  expect(groups.filter((group) => JSON.stringify(of(group)).includes('Ab3xY9'))).toEqual(['buyers'])
  expect(groups.filter((group) => load(of(group)).stripe)).toEqual(['buyers'])
})

it.each([
  'Invalid URL: postgres://agora:Ab3/xY9@host/agora',
  'cannot reach mqtt://me:Ab3@x\\Y9@broker, again',
  'postgres://host/agora?user=me&password=Ab3xY9&sslmode=require',
  "host=db password='Ab3 xY9' user=me",
  "error: unknown option '--password=Ab3 xY9'",
  'CLUSTER_SECRET=agora-part-Ab3xY9Ab3xY9',
  "open '-----BEGIN EC PRIVATE KEY-----\nAb3\nxY9\n-----END EC PRIVATE KEY-----'",
])('the log and standard error hide what a library says: %j', (message) => {
  const lines: string[] = []
  const write = (line: string | Uint8Array): boolean => lines.push(String(line)) > 0
  createLogger({ name: 'test', level: 'info', stream: { write } }).warn({ err: new Error(message) })
  const stderr = vi.spyOn(process.stderr, 'write').mockImplementation(write)
  say(message)
  stderr.mockRestore()
  const [logged = '', said] = lines
  for (const text of [JSON.parse(logged).err.message, said]) expect(text).toContain('***')
  expect(lines.join()).not.toMatch(/Ab3|Y9/)
})

it.each([
  'DATABASE_URL=postgres://agora@db1,db2,db3/agora',
  'as in mqtt://user:password@host:1883',
  'cluster page     http://127.0.0.1:5091/#key=abc',
  'https://cdn.example/lamp@2x.png',
])('%s stays as it is', (text) => {
  expect(hideSecrets(text)).toBe(text)
})

it('an error of an HTTP client is printed without the request', async () => {
  const { http, close } = createHttpClient()
  const options = { headers: { 'X-Api-Key': 'Ab3' }, signal: AbortSignal.abort() }
  const error = await http.get('http://127.0.0.1/xY9', options).catch((thrown) => thrown)
  close()
  expect(error).toMatchObject({ code: 'ERR_CANCELED' })
  expect(inspect(error, { depth: 5 }) + JSON.stringify(error)).not.toMatch(halves)
})
