import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderForEach } from '../../../platform/testing/temporary-folder.ts'
import { type Facts, readFacts } from './facts.ts'
import { compare, type Later } from './later.ts'
import { payoutLines } from './report.ts'
import { type Contents, payment, writePlain } from './rows.fixture.ts'

const folder = folderForEach()

async function factsOf(contents: Contents, earlier?: Facts): Promise<Facts> {
  const path = join(folder, 'plain.gz')
  await writePlain(path, '2027-01-04T12:00:00.000Z', contents)
  return await readFacts(path, earlier)
}

async function compared(before: Contents, ...after: Contents[]): Promise<Later> {
  const moment = await factsOf(before)
  const ends: Facts[] = []
  for (const end of after) ends.push(await factsOf(end, moment))
  return compare(moment, ends)
}

const buyers = (...deletions: (string | null)[]) =>
  deletions.map((deletion, n) => ({ role: 'buyer', id: n + 1, username: `b${n + 1}`, deletion }))

const action = (serial: number, subject: string, operator = 'ann') => {
  return { serial, at_ms: 5, operator, action: 'delete account', subject }
}

it('finds the later deletions, and tells those of operators from those of holders', async () => {
  const earlier = [action(1, 'buyer 4')]
  const accounts = buyers(null, null, null, 'waiting', 'done', null)
  const { deleted, actions } = await compared(
    { rows: { 'customers.accounts': accounts, 'customers.actions': earlier } },
    {
      rows: {
        'customers.accounts': buyers('done', 'erasing', 'waiting', 'done', 'done', null, 'done'),
        'customers.actions': [
          ...earlier,
          { ...action(2, 'buyer 2'), account_id: 2, note: 'Bo has phoned' },
          { ...action(3, 'marketplace', '(automatic)'), action: 'back up' },
          { ...action(4, 'marketplace'), action: 'back up to the same disk' },
        ],
      },
    },
  )
  expect(deleted.map(({ id, deletion, by }) => [id, deletion, by?.operator])).toEqual([
    [1, 'erased', undefined],
    [2, 'erased', 'ann'],
    [3, 'asked', undefined],
    [4, 'erased', undefined],
  ])
  expect(actions).toMatchObject([{ serial: 2, note: '' }])
})

const address = (id: string, buyer_id: number | null = 1) => ({ id, buyer_id })
const purchasesTo = (...ids: string[]) => ids.map((addressId) => ({ delivery: { addressId } }))

it('finds erased addresses, but leaves those of an erased account to its deletion', async () => {
  const gone = [address('used'), address('unused'), address('of 2', 2), address('nord/1', null)]
  const purchases = { 'customers.purchases': purchasesTo('used', 'kept') }
  const { addresses } = await compared(
    {
      rows: {
        ...purchases,
        'customers.accounts': buyers(null, null),
        'customers.addresses': [address('kept'), ...gone],
      },
    },
    {
      rows: {
        ...purchases,
        'customers.accounts': buyers(null, 'done'),
        'customers.addresses': [address('kept')],
        'customers.dropped_addresses': [{ id: 'nord/1' }],
      },
    },
  )
  expect(addresses.map(({ id }) => id)).toEqual(['used', 'unused', 'nord/1'])
})

it('a marketplace that has gone back further has not erased or rewound what it lacks', async () => {
  const moment = {
    rows: {
      'customers.accounts': buyers(null, null),
      'customers.addresses': [address('used'), address('of 2', 2), address('nord/1', null)],
      'customers.purchases': purchasesTo('used'),
      'products.payouts': [payout('A', 'paid')],
    },
    payments: [payment('p', 1)],
  }
  const restored = {
    rows: { 'customers.accounts': buyers(null), 'products.payouts': [payout('A', 'open')] },
    payments: [payment('p'), payment('q')],
  }
  expect(await compared(moment, moment, restored)).toMatchObject({
    deleted: [],
    addresses: [],
    payouts: [],
    payments: [payment('p', 1), payment('q')],
    changedPayments: 1,
  })
})

it('finds the later shipments of the orders that were open, in any products group', async () => {
  const parcel = (quantity: number, store: object | null = null) => {
    return { lines: [{ serial: 9, quantity }], carrier: 'DHL', trackingNumber: '42', store }
  }
  const order = (id: number, state: string, shipments: object[], seller_id: number | null = 7) => {
    return { id, state, seller_id, buyer_id: 1, lines: [{ serial: 9, category: 3 }], shipments }
  }
  const orders = (...rows: ReturnType<typeof order>[]) => ({
    rows: { 'products2.seller_orders': rows },
  })
  const { shipped } = await compared(
    orders(order(1, 'open', [parcel(1)]), order(2, 'open', []), order(3, 'open', [], null)),
    orders(
      order(1, 'shipped', [parcel(1), parcel(2), parcel(3, { id: 1 })]),
      order(2, 'cancelled', []),
      order(3, 'shipped', [parcel(1)], null),
      order(4, 'shipped', [parcel(1)]),
    ),
  )
  const shipments = [
    { lines: [{ itemId: '3-9', quantity: 2 }], trackingNumber: '42', isOfStore: false },
    { isOfStore: true },
  ]
  expect(shipped).toMatchObject([{ id: 1, sellerId: 7, shipments }])
})

function payout(run: string, state: string, words: object = {}) {
  return { run_id: run.repeat(10), seller_id: 7, amount: 1_250, state, reference: 'T1', ...words }
}

it('gives the commands for each payout that was made or marked later', async () => {
  const { payouts } = await compared(
    {
      rows: {
        'products.payouts': [
          ...['A', 'B', 'C'].map((run) => payout(run, 'open')),
          payout('D', 'paid'),
        ],
      },
    },
    {
      rows: {
        'products.payouts': [
          payout('A', 'open'),
          payout('B', 'paid', { reference: "Ann's $(run)" }),
          payout('C', 'cancelled', { reason: 'Wrong' }),
          payout('D', 'bounced', { reason: 'Closed' }),
        ],
        'products2.payouts': [payout('E', 'open', { reference: '' }), payout('F', 'cancelled')],
      },
    },
  )
  const euros = { currency: 'EUR', currencyDecimals: 2 }
  expect(payouts.flatMap((one) => payoutLines(one, euros))).toEqual([
    '# BBBBBBBBBB-7: 12.50 EUR, marked as paid',
    String.raw`./agora payouts enter BBBBBBBBBB-7 12.50 --reference 'Ann'\''s $(run)'`,
    '# CCCCCCCCCC-7: 12.50 EUR, marked as cancelled',
    './agora payouts cancel CCCCCCCCCC-7 --unsent --reason Wrong',
    '# DDDDDDDDDD-7: 12.50 EUR, marked as bounced',
    './agora payouts bounced DDDDDDDDDD-7 --reason Closed',
    '# EEEEEEEEEE-7: 12.50 EUR, not marked yet',
    "./agora payouts enter EEEEEEEEEE-7 12.50 --reference 'Before the restore'",
    '# FFFFFFFFFF-7: 12.50 EUR, marked as cancelled',
  ])
})

it('counts the ids that were given out, and no counter that is a time', async () => {
  const counters = (buyer: number, item: number, timeMs: number) => ({
    rows: {
      'customers.counters': [{ name: 'buyer', value: buyer }],
      'products2.counters': [
        { name: 'item_serial', value: item },
        { name: 'latest run', value: timeMs },
      ],
    },
  })
  const { idsGivenOut } = await compared(counters(5, 10, 1), counters(9, 3_000_010, 9e11))
  expect(idsGivenOut).toBe(3_000_000)
})
