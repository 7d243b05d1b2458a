/**
 * The buyer's command line against servers in this file: as a process where its terminal or its
 * streams matter, and else in this process, which is much quicker.
 */
import { spawn, spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { listenLocally } from '../../../platform/testing/listen.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { openTerminal, pseudoTerminal, type Terminal } from '../../terminal.ts'
import { hurried } from '../hurried.ts'
import { buyerHere } from './buyer-here.ts'
import { finished, launcher, type Run } from './launcher-process.ts'

const password = 'a secret that nobody writes down'
const item = {
  id: '2-17',
  sellerId: 7,
  name: 'Trail Shoe',
  category: 2,
  keywords: ['shoe'],
  condition: 'new',
  price: usd(8_990),
  quantity: 5,
  feedback: { up: 0, down: 0 },
  createdAt: '2026-01-01T00:00:00.000Z',
}
/** Older than the rule that refuses such names. */
const hostileItem = { ...item, id: '2-18', name: 'Shoe\u001b[2J\u009b31m \u202e00.1\r\n+' }
const account = { id: 1, username: 'bob', name: 'bob', createdAt: item.createdAt }
const purchase = {
  id: 'p0123456789',
  state: 'reserved',
  lines: [{ itemId: item.id, sellerId: 7, name: item.name, quantity: 2, price: item.price }],
  postage: usd(0),
  total: usd(17_980),
  card: { last4: '4242' },
  authorizationId: null,
  failure: null,
  transitions: [{ state: 'reserved', at: item.createdAt }],
}

/** Each path is refused in another way. */
const refusals: Readonly<Record<string, readonly [number, unknown]>> = {
  '/v1/items/4-1': [404, { code: 'ITEM_NOT_FOUND', detail: 'There is no item 4-1.' }],
  '/v1/items/5-1/feedback': [403, { code: 'NOT_PURCHASED', detail: 'Only buyers can vote.' }],
  '/v1/items/6-1': [404, { code: 'ITEM_NOT_FOUND', detail: `No ${hostileItem.name}.` }],
  '/v1/items/7-1': [429, { code: 'RATE_LIMITED', detail: 'Too many attempts.' }],
  '/v1/items/1-1': [500, { code: 'INTERNAL', detail: 'Something went wrong on our side.' }],
  '/v1/cart/items/5-2': [409, { code: 'OUT_OF_STOCK', detail: 'It is sold out.' }],
}

/** The state that all servers share, as if they had databases. */
let units = 0
let buying: 'at once' | 'after a while' = 'at once'
let isOpen = false
let haveSessionsEnded = false
/** The servers tell the cart only once this has resolved. */
let cartIsTold = Promise.resolve()
let price = item.price
/** What the buyer has put into the cart, or accepted since. */
let accepted = item.price
let delivery: object | null = null
let servers: Server[] = []
let terminals: Terminal[] = []
let folder = ''
let environment: Record<string, string> = {}

function answer(
  { method, url, headers }: IncomingMessage,
  body: string,
): readonly [number, unknown] {
  const route = `${method} ${url?.split('?')[0]}`
  if (route === 'POST /v1/sessions') {
    return [201, { token: 'T'.repeat(43), account, idleTimeoutSeconds: 300 }]
  }
  if (haveSessionsEnded || headers.authorization !== `Bearer ${'T'.repeat(43)}`) {
    return [401, { code: 'UNAUTHENTICATED', detail: 'Log in first' }]
  }
  const refusal = refusals[url ?? '']
  if (refusal !== undefined) return refusal
  if (route === 'POST /v1/me/password') return [200, { sessionsEnded: 2 }]
  if (route === 'POST /v1/cart/items') units += 2
  if (route === 'GET /v1/items') return [200, { items: [item], next: null }]
  if (route === 'GET /v1/bought-together') return [200, { items: [] }]
  if (route === 'GET /v1/categories') return [200, { items: [{ id: 2, name: 'Clothing' }] }]
  if (url === `/v1/items/${hostileItem.id}`) return [200, hostileItem]
  if (route === 'GET /v1/addresses') return [200, { items: [] }]
  if (route === 'PUT /v1/cart/delivery') delivery = JSON.parse(body)
  const pricesVersion = `${units} at ${price.amount}`
  if (route === 'POST /v1/cart/prices') {
    if (JSON.parse(body).pricesVersion !== pricesVersion) {
      return [409, { code: 'CART_CHANGED', detail: 'The prices have changed.' }]
    }
    accepted = price
  }
  const version = `${units} at ${accepted.amount}`
  if (route === 'POST /v1/purchases') {
    if (JSON.parse(body).cartVersion !== version) {
      return [409, { code: 'CART_CHANGED', detail: 'The cart has changed.' }]
    }
    if (buying === 'at once') return [402, { code: 'PAYMENT_DECLINED', detail: 'It was declined.' }]
    isOpen = true
    return [202, purchase]
  }
  if (route.startsWith('GET /v1/purchases/')) return [200, purchase]
  const line = { itemId: item.id, name: item.name, quantity: units, price: accepted }
  const lines = units === 0 ? [] : [{ ...line, available: 5, currentPrice: price }]
  const code = price.amount > accepted.amount ? 'PRICE_ROSE' : 'PRICE_FELL'
  const problem = { itemId: item.id, code, message: `Now it costs ${price.amount}.` }
  const problems = price === accepted ? [] : [problem]
  const total = usd(units * accepted.amount)
  return [
    200,
    {
      lines,
      version,
      pricesVersion,
      total,
      saved: false,
      problems,
      postage: usd(0),
      sellers: [{ name: 'Ann', sellerId: null, itemIds: [item.id] }],
      delivery,
      purchaseId: isOpen ? purchase.id : null,
    },
  ]
}

async function startServer(): Promise<string> {
  const server = createServer((request, response) => {
    const chunks: Buffer[] = []
    request.on('data', (chunk: Buffer) => chunks.push(chunk))
    request.on('end', async () => {
      if (request.url === '/v1/cart') await cartIsTold
      const [status, body] = answer(request, Buffer.concat(chunks).toString())
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
    })
  })
  servers.push(server)
  const port = await listenLocally(server)
  return `127.0.0.1:${port}`
}

function kill(address: string | undefined): void {
  const server = servers.find(
    (one) => `127.0.0.1:${(one.address() as AddressInfo)?.port}` === address,
  )
  expect(server, `a server at ${address}`).toBeDefined()
  server?.closeAllConnections()
  server?.close()
}

const addressShown = /127\.0\.0\.1:\d+/

function buyer(...words: string[]): Terminal {
  const terminal = openTerminal([process.execPath, launcher, 'buyer', ...words], { environment })
  terminals.push(terminal)
  return terminal
}

const run = (...words: string[]): Promise<Run> => buyerHere(words, environment)

/** Not spawnSync, because the servers run in this process. */
function runProcess(words: readonly string[], input = ''): Promise<Run> {
  // The test runner sets FORCE_COLOR for itself, not for the program.
  const { FORCE_COLOR: _, ...inherited } = process.env
  const env = { ...inherited, ...environment }
  return finished(spawn(process.execPath, [launcher, 'buyer', ...words], { env }), input)
}

beforeEach(async () => {
  ;[units, buying, isOpen, haveSessionsEnded, price] = [0, 'at once', false, false, item.price]
  ;[accepted, delivery] = [item.price, null]
  ;[servers, terminals] = [[], []]
  folder = temporaryFolder()
  writeFileSync(join(folder, 'password'), `${password}\n`)
  const card = { name: 'B', number: '4242424242424242', expiration: '12/39', securityCode: '123' }
  writeFileSync(join(folder, 'card.json'), JSON.stringify(card))
  environment = {
    DATA_DIR: join(folder, 'data'),
    XDG_STATE_HOME: join(folder, 'state'),
    BUYER_SERVERS: [await startServer(), await startServer()].join(','),
    SELLER_SERVERS: '127.0.0.1:1',
  }
})
afterEach(async () => {
  for (const terminal of terminals) await terminal.close()
  for (const server of servers) {
    server.closeAllConnections()
    server.close()
  }
})

const stateFiles = (): string[] => readdirSync(join(folder, 'state', 'agora')).toSorted()
const stateFile = (name: string): string => join(folder, 'state', 'agora', name)

describe('the prompt', needs(pseudoTerminal), () => {
  it('shows the user, the cart and the server; completes ids; keeps a history without secrets', async () => {
    const first = buyer()
    await first.see(/buyer \(not logged in\) · 127\.0\.0\.1:\d+> /)
    first.type('serach\r')
    await first.see('Did you mean search?')
    first.type(`${password}\r`)
    await first.see('unknown command')
    first.type('help add\r')
    // Examples are shown as they are typed at the prompt.
    await first.see(/Usage: add [\s\S]*\n {2}add 2-1 3\s/)
    first.type('login bob\r')
    await first.see('Password')
    first.type(`${password}\r`)
    await first.see(/buyer bob · 0 in cart · 127\.0\.0\.1:\d+> /)
    first.type('search --category Cl\t')
    await first.see('Clothing ')
    first.type('\u0015search shoe\r')
    await first.see('Trail Shoe')
    first.type('ad\t')
    // Also the beginning of `addresses`.
    await first.see('add')
    first.type(' \t')
    await first.see('2-17 ')
    first.type('2\r')
    await first.see(/buyer bob · 2 in cart · /)
    first.type('\u0004')
    expect(await first.ended()).toBe(0)

    const second = buyer()
    await second.see('2 in cart')
    second.type('\u001b[A')
    await second.see('add 2-17 2')
    second.type('\u001b[A')
    await second.see('search shoe')

    expect(readFileSync(stateFile('buyer-default.history'), 'utf8')).toBe(
      'help add\nlogin bob\nsearch shoe\nadd 2-17 2\n',
    )
    expect(stateFiles().length).toBeGreaterThan(1)
    for (const name of stateFiles()) {
      expect(statSync(stateFile(name)).mode & 0o777, name).toBe(0o600)
      expect(readFileSync(stateFile(name), 'utf8')).not.toContain(password)
    }
  })

  it('asks for the current password, and twice for the new one', async () => {
    const terminal = buyer()
    await terminal.see('> ')
    terminal.type(`login bob --password-file ${join(folder, 'password')}\r`)
    await terminal.see('in cart')
    terminal.type('change-password\r')
    for (const [question, secret] of [
      ['Current password', password],
      ['New password', 'a new secret'],
      ['Repeat it', 'another one'],
      [/do not match[\s\S]*New password/, 'a new secret'],
      ['Repeat it', 'a new secret'],
    ] as const) {
      await terminal.see(question)
      terminal.type(`${secret}\r`)
    }
    const shown = await terminal.see('Changed the password. Ended 2 other sessions.')
    expect(shown).not.toContain('secret')
  })

  it('changes to another server when its server dies', async () => {
    const terminal = buyer()
    await terminal.see('> ')
    terminal.type(`login bob --password-file ${join(folder, 'password')}\r`)
    const used = addressShown.exec(await terminal.see(/in cart · 127\.0\.0\.1:\d+> /))?.[0]
    kill(used)
    terminal.type('search shoe\r')
    const shown = await terminal.see(/Trail Shoe[\s\S]*> $/)
    expect(shown).not.toMatch(/UNAVAILABLE|ECONN/)
    expect(addressShown.exec(shown)?.[0]).not.toBe(used)
  })

  it('reads pasted text line by line, also when it contains a password', async () => {
    const terminal = buyer()
    await terminal.see('> ')
    terminal.type(`login bob\r${password}\r`)
    expect(await terminal.see('0 in cart')).not.toContain(password)
    terminal.type('add 2-17 2\r\nsearch shoe\nserach\r# unfinished')
    const shown = await terminal.see(/Did you mean search\?[\s\S]*# unfinished/)
    expect(shown).toMatch(/2 in cart[\s\S]*Trail Shoe[\s\S]*2 in cart · \S+> serach/)
    terminal.type(' after all\rclear\r')
    await terminal.see(/^ after all\s+buyer bob · 2 in cart · \S+> clear/)
  })

  it('shows the cart that a slow server tells late', async () => {
    await run('login', 'bob', '--password-file', join(folder, 'password'))
    const { promise, resolve } = Promise.withResolvers<void>()
    cartIsTold = promise
    const terminal = buyer()
    await terminal.see(/buyer bob · 127/).finally(resolve)
    await terminal.see('buyer bob · 0 in cart')
  })

  it('continues the session of its profile, unless that has ended', async () => {
    await run('login', 'bob', '--password-file', join(folder, 'password'))
    await buyer().see(/logged in as bob[\s\S]*buyer bob · /)
    await buyer('--profile', 'other').see('buyer (not logged in)')
    haveSessionsEnded = true
    await buyer().see(/to begin[\s\S]*buyer \(not logged in\)/)
    expect(stateFiles()).toEqual([])
  })

  it('asks where to deliver before it asks for a card', async () => {
    await run('login', 'bob', '--password-file', join(folder, 'password'))
    units = 2
    const terminal = buyer()
    await terminal.see('2 in cart')
    terminal.type('buy\r')
    const answers = {
      'full name': '李明',
      Street: '1 Quay',
      Flat: '',
      City: 'Cork',
      State: '',
      Postal: '007',
      Country: 'Ireland',
      Phone: '',
    }
    for (const [question, text] of Object.entries(answers)) {
      await terminal.see(question)
      terminal.type(`${text}\r`)
    }
    await terminal.see(/To 李明, 1 Quay, Cork, 007, Ireland.*Name on the card/s)
    terminal.type('\u0003')
    await terminal.see('2 in cart')
    expect(delivery).toMatchObject({ address: { name: '李明', postalCode: '007', country: 'IE' } })
  })

  it('names the purchase that it waits for; Ctrl-C ends the wait, not the prompt', async () => {
    buying = 'after a while'
    const terminal = buyer()
    await terminal.see('> ')
    terminal.type(`login bob --password-file ${join(folder, 'password')}\r`)
    await terminal.see('0 in cart')
    terminal.type('add 2-17 2\r')
    await terminal.see('2 in cart')
    // Ctrl-C also drops the lines that were pasted after this one.
    terminal.type(`buy --card-file ${join(folder, 'card.json')}\rremove 5-2\r`)
    await terminal.see(`Purchase ${purchase.id} is reserved: waiting for the payment service`)
    terminal.type('\u0003')
    await terminal.see(/Interrupted[\s\S]*buyer bob · 2 in cart/)
    terminal.type('purch\t')
    expect(await terminal.see('purchase')).not.toContain('sold out')
  })
})

describe('one command', () => {
  it('prints only JSON on stdout, and exits as documented', async () => {
    const shown = await runProcess(['search', 'shoe', '--json'])
    expect(shown.code).toBe(3)
    expect(JSON.parse(shown.stdout)).toMatchObject({ code: 'UNAUTHENTICATED' })
    expect(shown.stderr).toContain('./agora buyer login NAME')
    expect(await run('login', 'bob')).toMatchObject({ code: 2, stdout: '' })
    const login = await run('login', 'bob', '--password-file', join(folder, 'password'), '--json')
    expect(login.code).toBe(0)
    expect(JSON.parse(login.stdout)).toMatchObject({ account: { username: 'bob' } })
    expect(login.stdout).not.toContain('TTTT')
    const search = await run('search', 'shoe', '--json')
    expect(JSON.parse(search.stdout)).toMatchObject({ items: [{ id: '2-17' }] })
    const wrong = await run('add', '2-17', 'two')
    expect(wrong).toMatchObject({ code: 2 })
    expect(wrong.stderr).toMatch(/^error: units cannot be 'two'\. Expected a whole number/)
    const { stderr } = await run('login', 'bob', 'my-password')
    expect(stderr).toMatch(/^error: too many arguments .* but got 2\.\n/)
    expect((await run('--profile')).stderr).toMatch(/argument missing\n\(.*\)\n$/)
    expect((await run('add', '2-17', '2')).code).toBe(0)
    const declined = await run('buy', '--card-file', join(folder, 'card.json'), '--json')
    expect(declined.code).toBe(6)
    expect(JSON.parse(declined.stdout)).toMatchObject({ code: 'PAYMENT_DECLINED' })
    const logout = await run('logout', '--json')
    expect(JSON.parse(logout.stdout)).toEqual({ loggedOut: true })
    expect(stateFiles()).toEqual([])
  })

  it('buys only the cart that was shown last, or shows what it buys', async () => {
    const buy = () => run('buy', '--card-file', join(folder, 'card.json'))
    await run('login', 'bob', '--password-file', join(folder, 'password'))
    units = 1
    const unseen = await buy()
    expect(unseen.stderr).toContain('Buying 1 unit for 89.90 USD.')
    expect(unseen.code).toBe(6)
    expect((await run('cart')).code).toBe(0)
    // In another window.
    units = 3
    const refused = await buy()
    expect(refused.stderr).toMatch(/CART_CHANGED[\s\S]*\.\/agora buyer cart/)
    expect(refused.code).toBe(5)
    expect((await run('buy')).code).toBe(5)
    expect((await run('cart')).code).toBe(0)
    expect((await buy()).code).toBe(6)
  })

  it('buys at the lower price that was shown, even if it rises again [P16]', async () => {
    await run('login', 'bob', '--password-file', join(folder, 'password'))
    ;[units, price] = [1, usd(1_000)]
    expect((await run('cart')).stderr).toContain('Now it costs 1000.')
    price = usd(8_900)
    const refused = await runProcess(['buy', '--card-file', join(folder, 'card.json')])
    expect(refused.stderr).toContain('CART_CHANGED')
    expect(refused.code).toBe(5)
  })

  it('accepts only the prices that were shown last, or shows what it accepts', async () => {
    await run('login', 'bob', '--password-file', join(folder, 'password'))
    ;[units, price] = [1, usd(9_100)]
    const unseen = await run('accept-prices')
    expect(unseen).toMatchObject({ code: 0, stderr: expect.stringMatching(/^! Now it costs 9100/) })
    // The seller is faster.
    price = usd(999_900)
    const refused = await run('accept-prices')
    expect(refused.code).toBe(5)
    expect(refused.stderr).toMatch(/CART_CHANGED[\s\S]*\.\/agora buyer cart /)
    expect((await run('cart')).stderr).toContain('Now it costs 999900.')
    expect((await run('accept-prices')).code).toBe(0)
  })

  it('stays logged in when servers are added or removed, and only there [S10]', async () => {
    await run('login', 'bob', '--password-file', join(folder, 'password'))
    const [first = '', second = ''] = environment.BUYER_SERVERS?.split(',') ?? []
    const added = await startServer()
    for (const addresses of [second, `${added},${first}`, `${first},${second},${added}`]) {
      environment.BUYER_SERVERS = addresses
      expect([addresses, (await run('search')).code]).toEqual([addresses, 0])
    }
    expect((await runProcess(['--server', first, 'search'])).code).toBe(0)
    // This server would accept the session, but it may be of another marketplace.
    expect((await run('--server', added, 'search')).code).toBe(3)
  })

  it('reads a secret or a whole script from standard input', async () => {
    const login = await runProcess(['login', 'bob', '--password-file', '-'], `${password}\n`)
    expect(login).toMatchObject({ code: 0 })
    const script = 'search --json\n# a remark\nadd 2-17 2 --json\nbuy --card-file -\n'
    const { code, stdout, stderr } = await runProcess([], script)
    expect(
      stdout
        .trim()
        .split('\n')
        .map((line) => Object.keys(JSON.parse(line))[0]),
    ).toEqual(['items', 'lines'])
    // The script is standard input, so the card cannot be.
    expect(stderr).toContain('The prompt reads standard input')
    expect(code).toBe(2)
  })

  it('uses another server when one is dead', async () => {
    await run('login', 'bob', '--password-file', join(folder, 'password'))
    kill(environment.BUYER_SERVERS?.split(',')[0])
    // Each run begins with a server drawn at random.
    for (let runs = 0; runs < 20; runs += 1) {
      expect(await run('search', '--json')).toMatchObject({ code: 0, stderr: '' })
    }
  })

  it('has an exit code for each kind of error', async () => {
    await run('login', 'bob', '--password-file', join(folder, 'password'))
    const commands = {
      search: 0,
      'item 1-1': 1,
      'item 2-17 2-18': 2,
      'item ': 2,
      'item 4-1': 4,
      'remove 5-2': 5,
      'feedback 5-1 up': 5,
      'item 7-1': 7,
    }
    for (const [line, code] of Object.entries(commands)) {
      expect([line, (await run(...line.split(' '))).code]).toEqual([line, code])
    }
    for (const address of environment.BUYER_SERVERS?.split(',') ?? []) kill(address)
    const { code, stdout, stderr } = await hurried(() => run('item', '2-17', '--json'))
    expect(code).toBe(7)
    expect(JSON.parse(stdout)).toMatchObject({ code: 'UNAVAILABLE' })
    expect(stderr).toContain('npm start')
  })

  it('names the user as the account does, not as typed', async () => {
    const login = await run('login', 'BOB\u200b', '--password-file', join(folder, 'password'))
    expect(login.stdout).toMatch(/^Logged in as bob\. /)
  })

  it('uses no colours in a pipe, unless FORCE_COLOR is set', async () => {
    await run('login', 'bob', '--password-file', join(folder, 'password'))
    const { stdout } = await runProcess(['search'])
    expect(stdout).toContain('ITEM')
    expect(stdout).not.toContain('\u001b')
    environment.FORCE_COLOR = '1'
    expect((await runProcess(['search'])).stdout).toContain('\u001b[1mITEM')
  })

  it('shows what would control the terminal or turn text round as \\u202e [A7]', async () => {
    await run('login', 'bob', '--password-file', join(folder, 'password'))
    environment.FORCE_COLOR = '1'
    const shown = String.raw`Shoe\u001b[2J\u009b31m \u202e00.1\u000d`
    const item = await runProcess(['item', hostileItem.id])
    expect(item.stdout).toContain(`\u001b[1mname     \u001b[22m  ${shown}\\u000a+\n`)
    expect((await runProcess(['item', '6-1'])).stderr).toContain(
      `ITEM_NOT_FOUND\u001b[39m: No ${shown}\n`,
    )
    const json = await run('item', hostileItem.id, '--json')
    expect(json.stdout).toContain(shown.replace('\\u000d', '\\r'))
    expect(JSON.parse(json.stdout)).toEqual(hostileItem)
  })

  it('says on a terminal what it waits for, and what to do', needs(pseudoTerminal), async () => {
    for (const address of environment.BUYER_SERVERS?.split(',') ?? []) kill(address)
    const terminal = buyer('whoami')
    await terminal.see(
      /No server has answered yet\. If the cluster is not running: npm start · 1 s/,
    )
    terminal.type('\u0003')
    expect(await terminal.ended()).not.toBe(0)
  })
})

it('help shows how to find every command', () => {
  const help = (...words: string[]): string =>
    spawnSync(process.execPath, [launcher, ...words], { encoding: 'utf8' }).stdout
  for (const shown of [help('buyer', 'help'), help('help', 'buyer')]) {
    for (const word of ['First steps', './agora buyer search red shoe', 'purchases', '--json']) {
      expect(shown).toContain(word)
    }
  }
  expect(help('help', 'bench', 'raft')).toContain('--outstanding')
  expect(help('help', 'members', 'products')).toContain('transfer-leadership')
})

it('an unknown command cannot control the terminal', () => {
  const { stderr } = spawnSync(process.execPath, [launcher, '\u001b[2Jup'], { encoding: 'utf8' })
  expect(stderr).toContain(String.raw`unknown command '\u001b[2Jup'`)
})
