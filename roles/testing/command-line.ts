/** Test support: runs a command line in this process, against a server with prepared answers. */
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { stripVTControlCharacters } from 'node:util'
import { onTestFinished, vi } from 'vitest'
import { SessionFile } from '../../platform/terminal/session-file.ts'
import { listenLocally } from '../../platform/testing/listen.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import type { ItemBody } from '../api/bodies.ts'
import type { OrderBody } from '../api/orders.ts'
import type { Role } from '../cli/context.ts'
import type { CliEnvironment } from '../cli/run.ts'
import { shellWords } from '../cli/typed-line.ts'

/** By `METHOD /path`. One with a `status` is a problem. Other routes do not exist. */
export type Answers = Readonly<Record<string, object>>

type RunCli = (words: readonly string[], environment: CliEnvironment) => Promise<number>
type Sent = { readonly request: string; readonly body?: unknown; readonly ifMatch?: string }

export const usd = (amount: number) => ({ amount, currency: 'USD' })

export const categories = {
  'GET /v1/categories': {
    items: [
      { id: 2, name: 'Clothing' },
      { id: 5, name: 'Bücher & Co' },
    ],
  },
}

export const mug: ItemBody = {
  id: '2-1',
  sellerId: 7,
  name: 'Mug',
  category: 2,
  keywords: [],
  condition: 'new',
  price: usd(1_200),
  quantity: 5,
  feedback: { up: 0, down: 0 },
  createdAt: '2026-01-01T00:00:00.000Z',
}

const blue = (size: string) => [
  { name: 'Size', value: size },
  { name: 'Colour', value: 'Blue' },
]

export const shirt: ItemBody = {
  ...mug,
  name: 'Shirt, S / Blue',
  listing: { id: '1', name: 'Shirt' },
  options: blue('S'),
  variants: [
    { id: '2-1', options: blue('S'), price: usd(1_200), quantity: 5 },
    { id: '2-2', options: blue('M'), price: usd(1_400), quantity: 0 },
  ],
}

/** Three mugs, of which one has left. */
export const order: OrderBody = {
  id: 12,
  purchaseId: 'p1',
  sellerId: 7,
  state: 'open',
  placedAt: '2026-01-01T12:00:00.000Z',
  lines: [
    {
      itemId: '2-1',
      name: 'Mug',
      sku: 'M1',
      price: usd(1_200),
      quantity: 3,
      open: 2,
      shipped: 1,
      cancelled: 0,
      returned: 0,
      refundable: usd(3_600),
    },
  ],
  postage: usd(500),
  total: usd(4_100),
  refunded: usd(0),
  refundable: { total: usd(4_100), postage: usd(500) },
  delivery: 'shipping',
  address: { name: 'Ada', line1: '1 Main St', city: 'Boston', postalCode: '02108', country: 'US' },
  pickup: null,
  parts: [],
  cancellation: null,
  returns: [],
  shipments: [
    {
      lines: [{ itemId: '2-1', quantity: 1 }],
      carrier: 'USPS',
      trackingNumber: '9400',
      storeId: null,
      storeName: null,
      shippedAt: '2026-01-02T12:00:00.000Z',
    },
  ],
}

/** Without `told`, the server is one that does not tell its decimals. */
type Prices = { readonly currency: string; readonly told?: number }

/** Somebody is logged in, at a terminal of 80 columns. It all ends with the test. */
export async function commandLine(
  role: Role,
  runCli: RunCli,
  answers: Answers,
  { currency, told }: Prices = { currency: 'USD' },
) {
  const sent: Sent[] = []
  const server = createServer(async (request, response) => {
    const { method, url = '', headers } = request
    const body = await text(request)
    sent.push({
      request: `${method} ${url}`,
      ...(body && { body: JSON.parse(body) }),
      ...(headers['if-match'] && { ifMatch: headers['if-match'] }),
    })
    const missing = { status: 404, code: 'ROUTE_NOT_FOUND' }
    const answer: { status?: number } = answers[`${method} ${url.split('?')[0]}`] ?? missing
    if (told !== undefined) response.setHeader('Currency-Decimals', told)
    response.writeHead(answer.status ?? 200, { 'content-type': 'application/json', etag: '"3"' })
    response.end(JSON.stringify(answer))
  })
  const port = await listenLocally(server)
  const servers = [`http://127.0.0.1:${port}`]
  const folder = temporaryFolder()
  onTestFinished(() => server.close().closeAllConnections())
  const place = { folder, role, servers, profile: 'default', onWriteError: () => undefined }
  new SessionFile(place).write({ token: 'T'.repeat(43), username: 'ann', currency })
  const environment = { stateDir: folder, locate: () => ({ servers, ca: undefined }) }
  const run = (line: string) => atTerminal(() => runCli(shellWords(line) ?? [], environment))
  return { run, sent, folder, server: servers[0] }
}

/** `said`: results and messages together, without colours. */
async function atTerminal(command: () => Promise<number>) {
  const written: string[] = []
  const note = (part: string | Uint8Array): boolean => written.push(String(part)) > 0
  const { stdout, stderr } = process
  const spies = [stdout, stderr].map((stream) => vi.spyOn(stream, 'write').mockImplementation(note))
  const { isTTY, columns } = stdout
  Object.assign(stdout, { isTTY: true, columns: 80 })
  try {
    const code = await command()
    return { code, said: stripVTControlCharacters(written.join('')) }
  } finally {
    Object.assign(stdout, { isTTY, columns })
    for (const spy of spies) spy.mockRestore()
  }
}
