/**
 * ./agora as people's shells and machines call it: in any folder, without a home, with files from
 * Windows, and with a reader that leaves early.
 */
import { spawn } from 'node:child_process'
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { createServer, type RequestListener, type Server } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { paymentConfig } from '../../../payment-soap/config.ts'
import { assetPath } from '../../../platform/assets.ts'
import { secretFor } from '../../../platform/cluster-secret.ts'
import { loadConfig } from '../../../platform/config.ts'
import { makeCertificates } from '../../certificates.ts'
import { openTerminal } from '../../terminal.ts'
import { needs, program } from '../../needs.ts'

const password = 'pässwörd of Zoë'
const card = { name: 'Zoë', number: '4242424242424242', expiration: '12/39', securityCode: '123' }
const token = 'T'.repeat(43)
/** More than a pipe holds. */
const manyItems = Array.from({ length: 2_000 }, (_, index) => ({
  id: `2-${index}`,
  sellerId: 7,
  name: 'Trail Shoe',
  price: { amount: 8_990, currency: 'JPY' },
  quantity: 5,
  condition: 'new',
  feedback: { up: 0, down: 0 },
}))
const cart = {
  ...{ version: 'v1', pricesVersion: 'v1', saved: false, problems: [], purchaseId: null },
  lines: [{ itemId: '2-1', quantity: 1 }],
  total: { amount: 8_990, currency: 'JPY' },
}

let folder = ''
let servers: Server[] = []
/** `POST /v1/sessions {"username":…}` */
let asked: string[] = []

/** A marketplace with prices in yen, which have no decimals. */
const answer: RequestListener = (request, response) => {
  let sent = ''
  request.setEncoding('utf8').on('data', (part: string) => (sent += part))
  request.on('end', () => {
    const call = `${request.method} ${request.url}`
    if (request.url !== '/livez') asked.push(`${call} ${sent}`.trim())
    const send = (status: number, body: unknown): void => {
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
    }
    const account = { id: 1, username: 'zoe', name: 'zoe' }
    if (call === 'POST /v1/sessions') {
      send(201, { token, account, idleTimeoutSeconds: 300, currency: 'JPY' })
    } else if (request.headers.authorization !== `Bearer ${token}`) {
      send(401, { code: 'UNAUTHENTICATED', detail: 'Log in first' })
    } else if (call.startsWith('GET /v1/items')) send(200, { items: manyItems, next: null })
    else if (call === 'GET /v1/me') send(200, account)
    else if (call === 'GET /v1/cart') send(200, cart)
    else send(402, { code: 'PAYMENT_DECLINED', detail: 'It was declined.' })
  })
}

async function listen(server: Server): Promise<string> {
  servers.push(server)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}

beforeEach(() => {
  ;[servers, asked] = [[], []]
  folder = mkdtempSync(join(tmpdir(), 'agora surroundings ü-'))
  for (const name of ['here', 'home']) mkdirSync(join(folder, name))
  writeFileSync(join(folder, 'password'), password)
})
afterEach(() => {
  for (const server of servers) {
    server.closeAllConnections()
    server.close()
  }
  rmSync(folder, { recursive: true, force: true })
})

type Run = { readonly code: number | null; readonly stdout: string; readonly stderr: string }
type Surroundings = {
  readonly environment?: Readonly<Record<string, string>>
  readonly input?: string | Buffer
}

const launcher = assetPath('dist/launcher/main.js')

/** Only what every process has: nothing points to a cluster. */
const bare = (): Record<string, string> => ({
  PATH: process.env.PATH ?? '',
  HOME: join(folder, 'home'),
  AGORA: `'${process.execPath}' '${launcher}'`,
})

/** Runs a line of bash in an empty folder. $AGORA is `./agora`. */
function shell(line: string, { environment = {}, input = '' }: Surroundings = {}): Promise<Run> {
  const child = spawn(
    'bash',
    ['--norc', '-c', `set -o pipefail; ${line.replaceAll('agora ', 'eval $AGORA ')}`],
    {
      cwd: join(folder, 'here'),
      env: { ...bare(), ...environment },
    },
  )
  let [stdout, stderr] = ['', '']
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text))
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text))
  child.stdin.on('error', () => undefined).end(input)
  return new Promise((resolve) => child.once('close', (code) => resolve({ code, stdout, stderr })))
}

/** Puts a `.env` into a copy of Agora's folder. Returns an environment in which $AGORA is the copy. */
function configure(dotEnv: string, encoding: BufferEncoding = 'utf8'): Record<string, string> {
  const copy = join(folder, 'agora')
  cpSync(assetPath('dist'), join(copy, 'dist'), { recursive: true })
  cpSync(assetPath('package.json'), join(copy, 'package.json'))
  symlinkSync(assetPath('node_modules'), join(copy, 'node_modules'))
  writeFileSync(join(copy, '.env'), dotEnv, encoding)
  return { AGORA: `'${process.execPath}' '${join(copy, 'dist/launcher/main.js')}'` }
}

describe('a client', () => {
  it('needs only the address of a server, and leaves nothing behind', async () => {
    const server = await listen(createServer(answer))
    const buyer = `agora buyer --server http://${server}`
    expect(await shell(`${buyer} login zoe --password-file ../password`)).toMatchObject({ code: 0 })
    const found = await shell(`agora buyer --server ${server} search --min-price 500 --limit 1`)
    expect(found.stdout).toContain('8990 JPY')
    expect(asked.at(-1)).toBe('GET /v1/items?minPrice=500&limit=1')
    // The server has said at the login that its currency has no decimals.
    const wrong = await shell(`${buyer} search --min-price 5.00`)
    expect(wrong).toMatchObject({ code: 2, stderr: expect.stringContaining('amount of JPY') })
    const another = '--server 127.0.0.1:1 --profile new'
    const others = await shell(`agora buyer --server ${server} ${another} whoami`)
    expect(others).toMatchObject({ code: 3 })
    expect(others.stderr).toContain(`./agora buyer --server ${server},127.0.0.1:1 login NAME`)
    const environment = { BUYER_SERVERS: server }
    expect(await shell('agora buyer whoami', { environment })).toMatchObject({ code: 0 })
    expect(readdirSync(join(folder, 'here'))).toEqual([])
  })

  it('trusts an authority of its own, without a key', needs(program('openssl')), async () => {
    const { caPath, certPath, keyPath } = makeCertificates(join(folder, 'tls'))
    const pair = { cert: readFileSync(certPath), key: readFileSync(keyPath) }
    const server = await listen(createTlsServer(pair, answer))
    // As Notepad saves it.
    const ca = `\ufeff${readFileSync(caPath, 'utf8').replaceAll('\n', '\r\n')}`
    writeFileSync(caPath, ca, 'utf16le')
    const login = 'login zoe --password-file ../password'
    const [byFlag, byVariable] = await Promise.all([
      shell(`agora buyer --server https://${server} --ca ../tls/ca.pem ${login}`),
      shell(`agora buyer --server ${server} ${login}`, { environment: { TLS_CA: caPath } }),
    ])
    expect([byFlag, byVariable]).toMatchObject([{ code: 0 }, { code: 0 }])
  })

  it.each(['ftp://shop', 'http://shop/v1/items', 'http://', ','])('refuses %s', async (address) => {
    const { code, stderr } = await shell(`agora buyer --server '${address}' search`)
    expect({ code, stderr }).toEqual({
      code: 2,
      stderr: expect.stringContaining('http://host:port'),
    })
  })

  it('works without a home that can be written', async () => {
    const server = await listen(createServer(answer))
    const environment = { HOME: '/dev/null' }
    const login = 'login zoe --password-file ../password'
    const input = `${login}\nwhoami\n`
    const prompt = await shell(`agora buyer --server ${server}`, { environment, input })
    expect(prompt).toMatchObject({ code: 0, stdout: expect.stringMatching(/username {2}zoe/) })
    expect(prompt.stderr).toMatch(/^The session ends with this prompt: .*XDG_STATE_HOME\.\n$/)
    for (const [command, code] of [
      [login, 0],
      ['whoami', 3],
    ] as const) {
      const run = await shell(`agora buyer --server ${server} ${command}`, { environment })
      expect(run).toMatchObject({ code, stderr: expect.stringContaining('Log in at the prompt') })
    }
  })
})

describe('a folder without a cluster', () => {
  it('stays as it is, and the user is told how to go on', async () => {
    const commands = [
      ...['buyer', 'seller items', 'seed', 'start-clients buyer', 'status', 'logs payment'],
      ...['members products', 'kill payment', 'restart payment', 'wipe products-0'],
      'payment-key',
    ]
    for (const command of commands) {
      const { code, stdout, stderr } = await shell(`agora ${command}`)
      expect({ command, stdout }).toEqual({ command, stdout: '' })
      expect(stderr).toMatch(/^There is no cluster in \/.*--server http:\/\/HOST:PORT\n$/s)
      expect(code).toBe(command === 'status' ? 15 : 2)
    }
    expect((await shell('agora down')).code).toBe(0)
    await shell('agora doctor')
    expect(readdirSync(join(folder, 'here'))).toEqual([])
  })

  it('may have been deleted', async () => {
    const { code, stderr } = await shell('rmdir ../here; agora status')
    expect({ code, stderr }).toEqual({ code: 15, stderr: expect.stringContaining('was deleted') })
  })
})

describe('settings', () => {
  const blog = 'DATABASE_URL=postgres://blog@127.0.0.1:1/blog'

  it('come from the .env of Agora, not from that of another project', async () => {
    const server = await listen(createServer(answer))
    writeFileSync(
      join(folder, 'here', '.env'),
      `${blog}\nTLS_KEY=x\nLOG_LEVEL=verbose\nBUYER_SERVERS=127.0.0.1:1\nDATA_DIR=data\n`,
    )
    const missing = await shell('agora status')
    expect(missing.stderr).toContain(`no cluster in ${join(folder, 'here', '.agora')}.`)
    const environment = configure(`BUYER_SERVERS=${server}\nDATA_DIR=data\n`)
    const login = 'agora buyer login zoe --password-file ../password'
    expect(await shell(login, { environment })).toMatchObject({ code: 0 })
    const own = await shell('agora status', { environment })
    expect(own.stderr).toContain(`no cluster in ${join(folder, 'agora', 'data')}.`)
  })

  it('with secrets are for their owner only, and doctor says so', async () => {
    const environment = configure('CLUSTER_SECRET=a secret for this test only')
    const path = join(folder, 'agora', '.env')
    for (const [mode, advice] of [
      [0o644, `chmod o= ${path}`],
      [0o640, `${path}\n`],
    ] as const) {
      chmodSync(path, mode)
      expect((await shell('agora doctor', { environment })).stdout).toContain(advice)
    }
  })

  it.each(['~/x', '$HOME/x', `\${HOME}/x`])('may begin at the home: %s', async (path) => {
    const expected = `no cluster in ${join(folder, 'home', 'x')}.`
    const runs = await Promise.all([
      shell(`agora status --data-dir '"${path.replace('$', '\\$')}"'`),
      shell('agora status', { environment: { DATA_DIR: path } }),
      shell('agora status', { environment: configure(`DATA_DIR=${path}`) }),
    ])
    for (const { stderr } of runs) expect(stderr).toContain(expected)
  })

  it('decide which key of the payment service is printed', async () => {
    const cluster = { CLUSTER_SECRET: 'a secret for this test only' }
    const { apiKey } = loadConfig(paymentConfig, cluster).payment
    const shared = { ...cluster, PAYMENT_API_KEY: 'a key for several clusters' }
    for (const [environment, key] of [
      [cluster, apiKey],
      [shared, shared.PAYMENT_API_KEY],
    ] as const) {
      const { code, stdout } = await shell('agora payment-key', { environment })
      expect({ code, stdout }).toEqual({ code: 0, stdout: `${key}\n` })
    }
  })

  it('with a part of the secret do not allow everything', async () => {
    const environment = { CLUSTER_SECRET: secretFor('sellers', 'a secret for this test only') }
    expect(await shell('agora secret seller', { environment })).toMatchObject({ code: 0 })
    for (const command of ['secret buyer', 'payment-key', 'members products']) {
      const { code, stderr } = await shell(`agora ${command}`, { environment })
      expect({ code, stderr }).toEqual({
        code: 2,
        stderr: expect.stringMatching(/^The CLUSTER_SECRET here is only for sellers\..+\n$/),
      })
    }
  })

  it('for one replica do not start several', async () => {
    for (const command of ['up', 'start-server-group products']) {
      const { code, stderr } = await shell(`${blog} agora ${command} --data-dir data`)
      expect({ code, stderr }).toEqual({
        code: 2,
        stderr: expect.stringMatching(/^DATABASE_URL is set, .*unset DATABASE_URL/s),
      })
    }
    // The secret of the second cluster is there.
    expect(existsSync(join(folder, 'here', 'data', 'cluster.json'))).toBe(false)
    expect(existsSync(join(folder, 'here', 'data', 'products-0'))).toBe(false)
  })
})

describe('files from Windows', () => {
  const marked = (text: string): string => `\ufeff${text.replaceAll('\n', '\r\n')}`
  it.each(['utf8', 'utf16le'] as const)('are read in %s', async (encoding) => {
    const server = await listen(createServer(answer))
    const save = (name: string, text: string): void =>
      writeFileSync(join(folder, 'here', name), marked(text), encoding)
    save('password', `${password}\nmore\n`)
    save('card.json', `${JSON.stringify(card, undefined, 2)}\n`)
    const environment = configure(marked(`BUYER_SERVERS=${server}\n`), encoding)
    const script =
      'login zoe --password-file password\nsearch Schühe --json\nbuy --card-file card.json\n'
    const input = Buffer.from(marked(script), encoding)
    const { code, stderr } = await shell('agora buyer', { environment, input })
    expect({ code, stderr }).toEqual({
      code: 6,
      stderr: expect.stringMatching(/^Buying 1 unit for 8990 JPY\.\nPAYMENT_DECLINED/),
    })
    expect(asked).toEqual([
      `POST /v1/sessions ${JSON.stringify({ username: 'zoe', password })}`,
      `GET /v1/items?limit=20&keyword=${encodeURIComponent('Schühe')}`,
      'GET /v1/cart',
      `POST /v1/purchases ${JSON.stringify({ card, cartVersion: cart.version })}`,
    ])
  })

  it('are refused in another encoding, before a password is stored that nobody can type', async () => {
    writeFileSync(join(folder, 'password'), password, 'latin1')
    const login = 'agora buyer --server 127.0.0.1:1 create-account zoe --password-file ../password'
    const { code, stderr } = await shell(login)
    expect({ code, stderr }).toEqual({
      code: 2,
      stderr: '../password is not text in UTF-8 or UTF-16. Save it as UTF-8.\n',
    })
  })
})

describe('output', () => {
  it('is complete when its reader is slow', async () => {
    const buyer = `agora buyer --server ${await listen(createServer(answer))}`
    await shell(`${buyer} login zoe --password-file ../password`)
    const { stdout } = await shell(`${buyer} search --json | (sleep 1; cat)`)
    expect(JSON.parse(stdout).items).toHaveLength(manyItems.length)
    const full = await shell(`${buyer} search --json > /dev/full`)
    expect(full).toMatchObject({ code: 1, stderr: expect.stringContaining('no space left') })
  })

  it('may be closed early', async () => {
    const buyer = `agora buyer --server ${await listen(createServer(answer))}`
    await shell(`${buyer} login zoe --password-file ../password`)
    // A cluster that was started here, but does not run.
    mkdirSync(join(folder, 'here', '.agora', 'logs'), { recursive: true })
    writeFileSync(join(folder, 'here', '.agora', 'logs', 'payment.log'), 'one\ntwo\n')
    writeFileSync(join(folder, 'here', '.agora', 'cluster-secret'), 'sixteen letters!')
    const lines = {
      'agora status --watch | head -2': 0,
      'agora status --watch -o json | true': 0,
      'agora logs payment | head -1': 0,
      [`${buyer} search | head -1`]: 0,
      [`${buyer} search --json | true`]: 0,
      // The outcome counts, also if nobody reads it.
      [`${buyer} buy --card-file - --json 2>&1 | true`]: 6,
      'agora --help | true': 0,
      'agora nonsense 2>&1 | true': 2,
    }
    for (const [line, code] of Object.entries(lines)) {
      const run = await shell(line, { input: JSON.stringify(card) })
      expect({ line, code: run.code, stderr: run.stderr }).toEqual({ line, code, stderr: '' })
    }
  })

  it('fits a terminal that cannot redraw lines, or does not know its size', async () => {
    const address = await listen(createServer(answer))
    await shell(`agora buyer --server ${address} login zoe --password-file ../password`)
    const environment = { HOME: join(folder, 'home'), TERM: 'dumb', XDG_STATE_HOME: '' }
    const argv = [process.execPath, launcher, 'buyer', '--server', address, 'search']
    const terminal = openTerminal(argv, { environment, columns: 0 })
    await terminal.see(/ITEM +NAME +PRICE/)
    await terminal.close()
  })
})
