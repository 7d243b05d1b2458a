/** What the seller's commands for orders and shipping send and say. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { type Answers, commandLine, order, usd } from '../../roles/testing/command-line.ts'
import { runCli } from '../cli.ts'

const seller = (answers: Answers) => commandLine('seller', runCli, answers)
const oneMug = [{ itemId: '2-1', quantity: 1 }]
const asked = (number: number, reason = 'Too small') => {
  return { number, state: 'requested', lines: oneMug, reason, answer: null }
}
const part = (state: string) => ({ id: 1, state, storeId: 3, storeName: 'Quay', lines: oneMug })
const pickup = { pickup: { storeId: 3, name: 'Quay', where: '' }, pickupCode: 'K7QF' }

describe('orders', () => {
  it('lists what is open and what waits for a decision, each once', async () => {
    const items = [{ ...order, returns: [asked(1, 'Bad\n\u001b[2J')] }]
    const { run, sent } = await seller({ 'GET /v1/orders': { items, next: null } })
    const { said } = await run('orders')
    expect(sent.map(({ request }) => request).sort()).toEqual([
      'GET /v1/orders?returns=requested&limit=21',
      'GET /v1/orders?state=open&limit=21',
    ])
    expect(said.match(/^ +12 +3 × Mug +Ada, Boston/gm)).toHaveLength(1)
    expect(said).toMatch(/1 × Mug \("Bad.+\\u001b\[2J"\)\. To agree: .*orders refund-return 12 1\n/)
  })

  it('suggests cancelling only the units that the buyer asks for', async () => {
    const cancellation = { state: 'requested', by: 'buyer', reason: null, lines: oneMug }
    const items = [{ ...order, cancellation, isRestored: true }]
    const { run } = await seller({ 'GET /v1/orders': { items, next: null } })
    expect((await run('orders')).said).toMatch(/to cancel 1 × Mug\. .*orders cancel 12 2-1=1\n/)
  })

  it('says what each store has to do, and leaves a request to the till', async () => {
    const cancellation = { state: 'requested', by: 'buyer', reason: null, lines: oneMug }
    const items = [
      { ...order, parts: [part('accepted')], cancellation },
      { ...order, id: 13, parts: [part('offered'), part('waiting')] },
      { ...order, id: 14, ...pickup },
    ]
    const { said } = await (await seller({ 'GET /v1/orders': { items, next: null } })).run('orders')
    expect(said).toContain('to cancel 1 × Mug. The till agrees by itself')
    expect(said).not.toContain('orders cancel')
    expect(said).toContain('13: Quay has yet to accept 1 × Mug.\nOrder 13: No store has taken 1')
    expect(said).toMatch(/K7QF.*Order 14: Have 2 × Mug ready at Quay\./s)
  })

  it('cancel says that a till must agree, and can be forced', async () => {
    const cancellation = { state: 'requested', by: 'seller', reason: null, lines: oneMug }
    const { run, sent } = await seller({
      'GET /v1/orders/12': order,
      'POST /v1/orders/12/cancellation': { ...order, cancellation },
    })
    const { said } = await run('orders cancel 12')
    expect(said).toMatch(/You have asked to cancel 1 × Mug\. .* with --force\./)
    await run('orders cancel 12 --force')
    expect(sent.at(-1)?.body).toEqual({ force: true, restock: false })
  })

  it.each([
    ['--restock', null, true, 'go back on sale.'],
    ['--no-restock', null, false, 'leave the stock.'],
    ['', null, false, 'leave the stock, because --restock was not given.'],
    ['', { state: 'requested', by: 'buyer', lines: oneMug }, true, 'go back on sale.'],
  ])('cancel %s says what becomes of the units', async (flag, cancellation, restock, text) => {
    const { run, sent } = await seller({
      'GET /v1/orders/12': { ...order, cancellation },
      'POST /v1/orders/12/cancellation': order,
    })
    expect((await run(`orders cancel 12 2-1=1 ${flag}`)).said).toContain(`The units ${text}`)
    expect(sent.at(-1)?.body).toEqual({ lines: oneMug, restock })
  })

  it.each([
    ['--restock', undefined, 'go back on sale.'],
    ['', false, 'leave the stock, because --restock was not given.'],
  ])('stores cancel %s sends what it says', async (flag, restock, text) => {
    const { run, sent } = await seller({
      'GET /v1/store-orders': { items: [], next: null },
      'PATCH /v1/store-orders/20': { status: 204 },
    })
    expect((await run(`stores cancel 20 ${flag}`)).said).toContain(`The units ${text}`)
    expect(sent.at(-1)?.body).toEqual({ state: 'cancelled', restock })
  })

  it('upload names the rows that are refused', async () => {
    const file = join(temporaryFolder(), 'labels.csv')
    const results = [{ orderId: 12, outcome: 'refused', detail: 'It was cancelled.', warnings: [] }]
    const { run, sent } = await seller({
      'POST /v1/shipments/file': { results, next: null },
    })
    writeFileSync(file, 'Order')
    const { code, said } = await run(`orders upload ${file}`)
    expect(sent.at(-1)?.body).toEqual({ base64: btoa('Order') })
    expect([code, said]).toEqual([5, expect.stringContaining('12: refused. It was cancelled.')])
  })

  it('follows the pages up to the limit', async () => {
    const page = { items: [order], next: '/v1/orders?state=shipped&cursor=a%2Bb' }
    const { run, sent } = await seller({ 'GET /v1/orders': page })
    expect((await run('orders --shipped --limit 1')).said).toContain('For more: --limit 5')
    expect(sent[1]?.request).toBe('GET /v1/orders?state=shipped&cursor=a%2Bb&limit=2')
  })

  it.each([
    ['ship 12', 'POST /v1/orders/12/shipments', {}],
    [
      'ship 12 2-1=1 --carrier USPS --tracking 007',
      'POST /v1/orders/12/shipments',
      { lines: oneMug, carrier: 'USPS', trackingNumber: '007' },
    ],
    [
      'ship 12 M1=1 --tracking 9400 --again',
      'POST /v1/orders/12/shipments',
      { lines: oneMug, trackingNumber: '9400' },
    ],
    ['cancel 12 M1=1', 'POST /v1/orders/12/cancellation', { lines: oneMug, restock: false }],
    [
      'cancel 12 --reason Broken',
      'POST /v1/orders/12/cancellation',
      { reason: 'Broken', restock: false },
    ],
    [
      'refund-return 12 --restock',
      'PATCH /v1/orders/12/returns/2',
      { state: 'refunded', restock: true },
    ],
    [
      'decline-return 12 1 --answer No',
      'PATCH /v1/orders/12/returns/1',
      { state: 'declined', answer: 'No' },
    ],
  ])('%s', async (words, request, body) => {
    const returns = [{ ...asked(1), state: 'declined' }, asked(2)]
    const { run, sent } = await seller({
      'GET /v1/orders/12': { ...order, returns },
      [request]: order,
    })
    expect(JSON.parse((await run(`orders ${words} --json`)).said)).toEqual(order)
    expect(sent.at(-1)).toEqual({ request, body })
  })

  it('changes nothing if it would have to guess', async () => {
    const { run, sent } = await seller({
      'GET /v1/orders/12': { ...order, returns: [asked(1), asked(2)] },
    })
    for (const words of [
      ...['refund-return 12', 'ship 12 2-1', 'cancel 12 2-1=0', '--all --shipped'],
      ...['ship 12 M2=1', "ship 12 --tracking '94 00'"],
    ]) {
      expect([words, (await run(`orders ${words}`)).code]).toEqual([words, 2])
    }
    expect(sent.filter(({ body }) => body)).toEqual([])
  })

  it('does not invite a second shipment when the outcome is unknown', async () => {
    const { run } = await seller({
      'GET /v1/orders/12': order,
      'POST /v1/orders/12/shipments': { status: 500, code: 'INTERNAL' },
    })
    expect((await run('orders ship 12 2-1=1')).said).toMatch(/Check first: .*orders show 12/)
  })

  it('prints a slip of the open units, on which a buyer cannot begin a line', async () => {
    const address = { ...order.address, name: 'Ada\nFrom Eve' }
    const { run } = await seller({
      'GET /v1/orders/12': { ...order, address },
      'GET /v1/me': { name: 'Ann' },
    })
    const { said } = await run('orders slip 12')
    expect(said).toMatch(/From Ann\n\nAda.+From Eve\n1 Main St\nBoston 02108\nUnited States\n/)
    expect(said).toMatch(/\n +2 +2-1 +Mug +M1\n$/)
  })

  it('prints the pickup code on a slip', async () => {
    const { run } = await seller({
      'GET /v1/orders/12': { ...order, ...pickup },
      'GET /v1/me': { name: 'Ann' },
    })
    expect((await run('orders slip 12 M1=1')).said).toContain('(place 3)\npickup code K7QF\n')
  })
})

describe('shipping', () => {
  const zone = (countries: string[], first: number, further = 0) => {
    return { countries, first: usd(first), further: usd(further) }
  }
  const withTerms = (...zones: object[]) => {
    const terms = { zones, pickup: [] }
    return seller({ 'GET /v1/shipping': terms, 'PUT /v1/shipping': terms })
  }
  const [free, america] = [zone(['*'], 0), zone(['US', 'CA'], 500)]

  it.each([
    ['set us,Canada --first 5', free, { zones: [america] }],
    [
      'set CA --first 7 --further 1.50 --free-from 50',
      america,
      { zones: [zone(['US'], 500), { ...zone(['CA'], 700, 150), freeFrom: usd(5_000) }] },
    ],
    ['remove CA', america, { zones: [zone(['US'], 500)] }],
    ['reset', america, { zones: [free] }],
    ['pickup 3 --where Here', free, { zones: [free], pickup: [{ storeId: 3, where: 'Here' }] }],
  ])('%s', async (words, before, after) => {
    const { run, sent } = await withTerms(before)
    await run(`shipping ${words}`)
    expect(sent.at(-1)?.body).toEqual({ localZones: [], pickup: [], ...after })
  })

  it('reset prints the zones that it deletes', async () => {
    const { said } = await (await withTerms(america)).run('shipping reset')
    expect(said).toMatch(/These zones are deleted:.*US CA +5\.00/s)
  })

  const town = { country: 'US', postcodes: ['80302', '804*'], first: usd(200), further: usd(0) }
  const bakery = { storeId: 5, name: 'Mill', where: '7-12', address: 'Mill', hours: '7-12' }

  it.each([
    [
      'set US --postcodes 804,80501-80504 --first 3',
      { localZones: [{ postcodes: ['80302'] }, { postcodes: ['804', '80501-80504'] }] },
    ],
    ['remove US --postcodes 804', { zones: [america], localZones: [{ postcodes: ['80302'] }] }],
    ['remove US', { zones: [{ countries: ['CA'] }], localZones: [town] }],
    ['pickup-only', { zones: [], localZones: [], pickup: [bakery] }],
    ['pickup --address Mill --hours 8-1', { pickup: [{ storeId: 5, where: '8-1' }] }],
    ['pickup --address Market', { pickup: [bakery, { address: 'Market' }] }],
    ['pickup --cancel-by-request', { pickup: [{ where: '7-12', cancelsByRequest: true }] }],
    ['pickup --remove', { localZones: [town], pickup: [] }],
  ])('%s [J20, J22]', async (words, after) => {
    const terms = { zones: [america], localZones: [town], pickup: [bakery] }
    const { run, sent } = await seller({ 'GET /v1/shipping': terms, 'PUT /v1/shipping': terms })
    const { said } = await run(`shipping ${words}`)
    expect(sent.at(-1)?.body).toMatchObject(after)
    expect(said).toContain('US: 80302, 804*')
  })

  it.each([
    ['set US CA --postcodes 803 --first 5', 'exactly one country'],
    ['set US --postcodes 8*3 --first 5', '8*3 must be a postcode'],
    ['set US --postcodes 2134 --first 5', 'Write 02134, or 2134*'],
    ['remove US --postcodes 803', 'None of your zones names 803'],
    ['pickup-only', 'shipping pickup --address'],
    ['pickup --hours 7-12', 'Give --address'],
    ['set README.md --first 5', "'*' in quotes"],
    ['remove FR', 'None of your zones names FR'],
    ['remove US CA', 'shipping reset'],
    ['pickup 3 --remove', 'no pickup at store 3'],
  ])('refuses %s', async (words, message) => {
    const { run } = await withTerms(america)
    expect(await run(`shipping ${words}`)).toEqual({
      code: 2,
      said: expect.stringContaining(message),
    })
  })
})
