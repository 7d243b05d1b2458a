/**
 * A cluster with TLS everywhere and all log lines. Strangers cannot call its processes, a request
 * can be followed through all of them, and no secret is in logs, databases or files.
 */
import { randomInt, randomUUID } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { Agent } from 'node:https'
import { join } from 'node:path'
import { Client, credentials, Metadata, status } from '@grpc/grpc-js'
import axios from 'axios'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { isCardNumber } from '../../../common/card.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { serveMetrics } from '../../../operations/cluster/monitoring/serve-metrics.ts'
import { assetPath } from '../../../platform/assets.ts'
import { type Role, secretFor } from '../../../platform/secrets/cluster-secret.ts'
import { createClient } from '../../../platform/rpc/channel.ts'
import type { AccountClient } from '../../../roles/api/account-client.ts'
import { createApiClient } from '../../../roles/api/http-client.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { makeCertificates } from '../../certificates.ts'
import { eventually } from '../../../platform/until.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { tokenSentTo } from '../../e2e/account/addresses.ts'
import { dumpThroughSql } from '../../e2e/dump.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { anywhere, asWholeValue, filesHolding, openToOthers } from './leaks.ts'
import { goodCard, lamp } from '../../../operations/demo/people.ts'
import { uniqueName } from '../../e2e/people.ts'
import { portalTests } from './portal-tls.ts'
import { linesAboutCalls, readLogs } from './request-lines.ts'
import { methodPaths } from './rpc-methods.ts'
import { needs, program } from '../../../platform/testing/needs.ts'

const withOpenssl = needs(program('openssl'))

const folder = folderForAll()
let cluster: TestCluster
let ca: Buffer
let tlsFiles: Readonly<Record<string, string>>

/** A new valid card number. */
function freshCardNumber(): string {
  const body = `4539${String(randomInt(10 ** 11)).padStart(11, '0')}`
  const digit = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].find((last) => isCardNumber(`${body}${last}`))
  return `${body}${digit}`
}

const secrets = {
  password: `pass ${randomUUID()}`,
  newPassword: `new ${randomUUID()}`,
  /** Only for logins that fail and accounts that are refused. */
  badPassword: `guess ${randomUUID()}`,
  card: freshCardNumber(),
  badCard: freshCardNumber(),
  /** Searched for as a whole value, because four digits also occur by chance. */
  securityCode: String(randomInt(1_000, 10_000)),
  expiration: `${randomInt(10, 13)}/${randomInt(40, 60)}`,
  apiKey: `key-${randomUUID()}`,
  tokens: [] as string[],
}
const ownCard = {
  ...goodCard,
  number: secrets.card,
  expiration: secrets.expiration,
  securityCode: secrets.securityCode,
}
const username = uniqueName('whose')

beforeAll(async () => {
  const { caPath, certPath, keyPath } = makeCertificates(join(folder, 'ours'))
  ca = readFileSync(caPath)
  tlsFiles = { TLS_CA: caPath, TLS_CERT: certPath, TLS_KEY: keyPath }
  cluster = await startCluster({
    flags: '--customers 3 --products 3 --sellers 1 --buyers 1 --portals 1'.split(' '),
    environment: {
      ...tlsFiles,
      LOG_LEVEL: 'debug',
      PAYMENT_API_KEY: secrets.apiKey,
    },
  })
})
afterAll(async () => {
  await cluster?.remove()
})

/** Creates an account and logs in. */
async function withAccount<Role extends AccountClient<unknown>>(
  client: Role,
  username = uniqueName('u'),
): Promise<Role> {
  await client.createAccount({ username, password: secrets.password })
  await client.login({ username, password: secrets.password })
  secrets.tokens.push(client.token ?? '')
  return client
}

describe('with TLS', withOpenssl, () => {
  it('a purchase has one request id in the logs of all processes that it passed', async () => {
    const { sellers, buyers } = cluster.report
    expect([...sellers, ...buyers].every((url) => url.startsWith('https://'))).toBe(true)
    const seller = await withAccount(createSellerClient({ servers: sellers, ca }))
    const { item } = await seller.createItem(lamp)
    const buyer = await withAccount(createBuyerClient({ servers: buyers, ca }), username)
    await buyer.addToCart(item.id, 1)

    const requestId = `follow-${randomUUID()}`
    const api = createApiClient({ servers: buyers, ca, token: buyer.token })
    const { body } = await api.request<{ state: string }>({
      method: 'post',
      path: '/v1/purchases',
      body: { card: ownCard },
      headers: { 'X-Request-Id': requestId },
    })
    expect(body.state).toBe('completed')
    // A process may write its line after it has answered.
    await eventually(() => {
      const groups = readLogs(cluster).flatMap(({ group, lines }) =>
        lines.some((line) => line.requestId === requestId) ? [group] : [],
      )
      expect([...new Set(groups)].sort()).toEqual(['buyers', 'customers', 'payment', 'products'])
    })
  })

  it('nobody is served without TLS, and no other authority is trusted', async () => {
    const others = makeCertificates(join(folder, 'theirs'))
    for (const url of [cluster.report.sellers[0], cluster.report.payment]) {
      const livez = new URL('/livez', url)
      await expect(axios.get(livez.href)).rejects.toMatchObject({
        message: expect.stringMatching(/certificate/),
      })
      livez.protocol = 'http:'
      await expect(axios.get(livez.href)).rejects.toThrow()
    }
    const theirCa = readFileSync(others.caPath)
    const client = createSellerClient({
      servers: cluster.report.sellers,
      ca: theirCa,
      giveUpAfterMs: 500,
    })
    await expect(client.rating()).rejects.toMatchObject({ code: 'UNAVAILABLE' })
  })

  portalTests(() => ({ cluster, ca: ca.toString() }))
})

/** The gRPC status of an empty call, of a unary method or a stream. */
function codeOf(client: Client, path: string): Promise<number> {
  const asIs = (bytes: Buffer) => bytes
  return new Promise((resolve) => {
    const options = { deadline: Date.now() + 60_000 }
    const call = client.makeBidiStreamRequest(path, asIs, asIs, new Metadata(), options)
    call.on('data', () => undefined)
    call.on('error', () => undefined)
    call.on('status', ({ code }) => resolve(code))
    call.end()
  })
}

describe('a call to a replica', withOpenssl, () => {
  it('is refused without a certificate of the cluster', async () => {
    const theirs = makeCertificates(join(folder, 'callers'))
    const [key, cert] = [readFileSync(theirs.keyPath), readFileSync(theirs.certPath)]
    const outcomes = [
      credentials.createInsecure(),
      credentials.createSsl(ca),
      credentials.createSsl(ca, key, cert),
    ].map(async (shown) => {
      const client = new Client(cluster.report.customers[0] ?? '', shown)
      const code = await codeOf(client, '/agora.customers.v1.Customers/GetStatus')
      client.close()
      return code
    })
    expect(await Promise.all(outcomes)).toEqual(Array(3).fill(status.UNAVAILABLE))
  })

  it('is refused unless the role of the caller allows it', async () => {
    const secret = cluster.directory.secret()
    for (const group of ['customers', 'products'] as const) {
      const methods = methodPaths(group)
      expect(methods.length).toBeGreaterThan(15)
      const [host = '', port] = (cluster.report[group][0] ?? '').split(':')
      const allowedTo = async (role: Exclude<Role, 'operator'>) => {
        const caller = { secret: secretFor(role, secret), group }
        const client = createClient({ host, port: Number(port) }, caller)
        const codes = await Promise.all(methods.map((path) => codeOf(client, path)))
        client.close()
        return methods.filter((_, at) => codes[at] !== status.PERMISSION_DENIED)
      }
      const servicesFor = async (role: Exclude<Role, 'operator'>) => {
        const allowed = await allowedTo(role)
        return [...new Set(allowed.map((path) => path.split(/[./]/).at(-2)))].sort()
      }
      const other = group === 'customers' ? 'products' : 'customers'
      const service = group === 'customers' ? 'Customers' : 'Products'
      const ofProducts = (name: string) => (group === 'products' ? [name] : [])
      expect(await servicesFor('sellers')).toEqual(['Calls', ...ofProducts('GroupFeed'), service])
      expect(await allowedTo('sellers')).not.toContain('/agora.feed.v1.GroupFeed/Read')
      const ofPortals = ['Calls', 'GroupFeed', ...ofProducts('Partners'), service].sort()
      expect(await servicesFor('partners')).toEqual(ofPortals)
      const ofService = (await allowedTo('partners')).filter((path) =>
        path.includes(`.${service}/`),
      )
      const mayRead = ['GetBinding', ...(group === 'customers' ? ['GetSettings'] : []), 'GetStatus']
      expect(ofService.map((path) => path.split('/').at(-1))).toEqual(mayRead)
      expect(await servicesFor('buyers')).toEqual([
        'Calls',
        ...ofProducts('Consortium'),
        ...ofProducts('GroupFeed'),
        service,
      ])
      expect(await allowedTo('buyers')).not.toContain('/agora.products.v1.Consortium/Revoke')
      expect(await servicesFor(other)).toEqual(['Calls', 'Group', service].sort())
      const ofMembers = [
        'Calls',
        'Group',
        ...ofProducts('Peers'),
        'Refusals',
        'StateTransfer',
        service,
      ].sort()
      expect(await servicesFor(group)).toEqual(ofMembers)
      const ofRefusals = (await allowedTo(group)).filter((path) => path.includes('.Refusals/'))
      expect(ofRefusals).toEqual([expect.stringMatching(/ExchangeBlocks$/)])
      const streams = ['Calls/Open']
      const methodsFor = async (role: 'monitoring' | 'payment') =>
        (await allowedTo(role)).map((path) => path.split('.').at(-1))
      const getStatus = `${service}/GetStatus`
      expect(await methodsFor('payment')).toEqual([getStatus, ...streams])
      const counts = group === 'customers' ? ['Customers/CountOpenPurchases'] : []
      const watching = [...counts, getStatus, 'Recordings/Read', ...streams]
      expect(await methodsFor('monitoring')).toEqual(watching)
      for (const role of ['sellers', 'buyers'] as const) {
        expect((await allowedTo(role)).join()).not.toMatch(/SetTier|DecideReview|BrowsePurchases/)
      }
    }
  })
})

describe('metrics', withOpenssl, () => {
  it('of all processes can be read with the part for monitoring, and are those of the alerts', async () => {
    vi.stubEnv('CLUSTER_SECRET', secretFor('monitoring', cluster.directory.secret()))
    vi.stubEnv('PAYMENT_API_KEY', 'not the one that can pay')
    for (const [name, path] of Object.entries(tlsFiles)) vi.stubEnv(name, path)
    const monitored = existingCluster(cluster.report.dataDir)
    vi.unstubAllEnvs()
    const server = await serveMetrics(monitored, { host: '127.0.0.1', port: 0 })
    const read = async (path: string) => {
      const options = { baseURL: server.url, validateStatus: () => true }
      const { status, data } = await axios.get(path, options)
      expect(status, `${path}: ${JSON.stringify(data)}`).toBe(200)
      return data
    }
    type Target = { targets: string[]; labels: { process: string; __metrics_path__: string } }
    const targets: Target[] = await read('/targets')
    const texts = await Promise.all(
      targets.map(async ({ targets: [host], labels }) => {
        let text = ''
        // The server waits only a few seconds for each process.
        await eventually(async () => {
          text = await read(`http://${host}${labels.__metrics_path__}`)
        })
        expect(text).toContain(`agora_process_start_time_seconds{process="${labels.process}"}`)
        return text
      }),
    )
    await server.close()
    expect(texts).toHaveLength(cluster.processes().length)

    const known = new Set(texts.join('\n').match(/(?<=^# TYPE )\w+/gm))
    const files = ['alerts.yml', 'dashboard.json'].map((name) =>
      readFileSync(assetPath(`deploy/monitoring/${name}`), 'utf8'),
    )
    const used = files.flatMap((text) => text.match(/\bagora_\w+/g) ?? [])
    expect(used.length).toBeGreaterThan(30)
    const unknown = used.filter((name) => !known.has(name.replace(/_(bucket|count)$/, '')))
    expect(unknown).toEqual([])
  })
})

describe('certificates that expire in two days', withOpenssl, () => {
  it('are in the status, but strangers do not hear of them', async () => {
    await eventually(async () => {
      const { stdout } = await cluster.agoraMeanwhile(['status'])
      expect(stdout).toMatch(/CN=agora in TLS_CERT expires in 4\d hours.*\n.*renew.*buyer-0/)
      expect(stdout).toMatch(/CN=Agora test authority in TLS_CA expires/)
    })
    const options = { httpsAgent: new Agent({ ca }), validateStatus: () => true }
    const { data } = await axios.get(`${cluster.report.buyers[0]}/readyz`, options)
    expect(Object.keys(data)).toEqual(['ready', 'checks'])
  })
})

describe('secrets', withOpenssl, () => {
  it('in refused requests do not appear in the answers', async () => {
    const { badCard, badPassword, securityCode, expiration } = secrets
    const buyer = await withAccount(createBuyerClient({ servers: cluster.report.buyers, ca }))
    const httpsAgent = new Agent({ ca })
    const post = (path: string, body: string) =>
      axios.post(`${cluster.report.buyers[0]}${path}`, body, {
        headers: { 'Content-Type': 'application/json', Authorization: `Bearer ${buyer.token}` },
        httpsAgent,
        transformRequest: [(data: unknown) => data],
        validateStatus: () => true,
      })
    const badOne = { ...ownCard, number: badCard }
    const cards = [
      JSON.stringify({ card: { ...badOne, number: `${badCard.slice(0, -1)}x` } }),
      JSON.stringify({ card: { ...badOne, expiration: '01/20' } }),
      JSON.stringify({ card: { ...badOne, number: Number(badCard) } }),
      JSON.stringify({ card: { ...badOne, expiration: Number(securityCode) } }),
      JSON.stringify({ card: badCard }),
      JSON.stringify({ number: badCard, card: { ...badOne, securityCode: badCard } }),
      `{"card": {"number": "${badCard}"`,
      // Correct, but the cart is empty.
      JSON.stringify({ card: badOne }),
    ]
    const password = badPassword
    const passwords = [
      JSON.stringify({ username, password }),
      JSON.stringify({ username: password, password }),
      JSON.stringify({ username, password: { password } }),
      JSON.stringify({ username, [password]: password, password }),
      `{"username": "${username}", "password": "${password}`,
    ]
    const attempts = [
      ...cards.map((body) => ['/v1/purchases', body] as const),
      ...passwords.map((body) => ['/v1/sessions', body] as const),
      ...passwords.map((body) => ['/v1/accounts', body] as const),
      ...[password, secrets.newPassword].map((newPassword) => {
        const body = JSON.stringify({ currentPassword: password, newPassword })
        return ['/v1/me/password', body] as const
      }),
    ]
    for (const [path, body] of attempts) {
      const answer = await post(path, body)
      expect([path, body, answer.status >= 400 && answer.status < 500]).toEqual([path, body, true])
      const text = JSON.stringify(answer.data)
      for (const secret of [badCard, ...asWholeValue(securityCode), ...asWholeValue(expiration)]) {
        expect(text).not.toContain(secret)
      }
    }
    const { newPassword } = secrets
    const email = `${uniqueName('m')}@example.com`
    await buyer.setEmail({ email, password: secrets.password })
    const confirming = await tokenSentTo(cluster, email, 'Confirm')
    await buyer.confirmEmail({ token: confirming })
    await buyer.changePassword({ currentPassword: secrets.password, newPassword })
    await buyer.askForPasswordReset({ usernameOrEmail: email })
    const resetting = await tokenSentTo(cluster, email, 'Reset')
    await buyer.resetPassword({ token: resetting, newPassword })
    secrets.tokens.push(confirming, resetting)
    expect(filesHolding(join(cluster.report.dataDir, 'logs'), [email])).toEqual([])
  })

  it('are in no log, no database, no dump and no file of the cluster', async () => {
    const { securityCode, expiration, tokens, ...unmistakable } = secrets
    expect(tokens.length).toBe(5)
    const { badCard, badPassword, card, password, newPassword, apiKey } = unmistakable
    const texts = [
      ...[badCard, badPassword, card, password, newPassword, apiKey, ...tokens].flatMap(anywhere),
      ...[securityCode, expiration].flatMap(asWholeValue),
    ]
    const { dataDir } = cluster.report
    const databases = cluster
      .processes()
      .filter(({ group }) => group === 'customers' || group === 'products')
    const dumps = join(folder, 'dumps')
    mkdirSync(dumps)
    const [, inBytes = ''] = anywhere('"requestId"')
    // With a new view, each member moves the commands from its journal into the log's table.
    expect((await cluster.agoraMeanwhile(['restart', 'customers-2'])).status).toBe(0)
    for (const { name, group } of databases) {
      const awaited =
        group === 'customers' ? [inBytes, ...asWholeValue(card.slice(-4)).slice(-1)] : []
      const path = join(dumps, `${name}.sql`)
      const isComplete = async () => {
        writeFileSync(path, await dumpThroughSql(dataDir, name))
        return awaited.every((text) => filesHolding(dumps, [text]).includes(path))
      }
      await expect.poll(isComplete, { interval: 250 }).toBe(true)
    }
    await cluster.stop()
    expect(filesHolding(dumps, texts)).toEqual([])
    expect(filesHolding(dataDir, texts)).toEqual([])

    // To show that the search works: it finds values that are there, as text, in the log's bytes,
    // and as whole values. A quiet group soon trims its log, but the last command always stays.
    const customers = join(dumps, 'customers-')
    for (const text of [username, inBytes, ...asWholeValue(card.slice(-4)).slice(-1)]) {
      const found = filesHolding(dumps, [text]).filter((path) => path.startsWith(customers))
      expect([text, found.length]).toEqual([text, 3])
    }
    expect(filesHolding(join(dataDir, 'logs'), ['"msg":"request"'])).not.toEqual([])
    // The cluster's secret is in one file only.
    const secret = cluster.directory.secret()
    expect(filesHolding(folder, anywhere(secret))).toEqual([])
    expect(filesHolding(dataDir, anywhere(secret))).toEqual([join(dataDir, 'cluster-secret')])
  })
})

it('other users of the machine can read no file of the cluster', withOpenssl, () => {
  expect(openToOthers(cluster.report.dataDir)).toEqual([])
})

it('every log line about a call has the id of the request', withOpenssl, () => {
  const { count, withoutId } = linesAboutCalls(readLogs(cluster))
  expect(withoutId).toEqual([])
  expect(count).toBeGreaterThan(100)
})
