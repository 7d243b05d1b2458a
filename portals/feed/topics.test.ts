import { expect, it } from 'vitest'
import { messageOf } from './topics.ts'

const price = { amount: 250, currency: 'USD' }
const pen = { id: '0-7', name: 'Pen', price, quantity: 4, held: 0 }
const line = { productId: 'pen', name: 'Pen', price, quantity: 1 }

const cases = [
  ['client', { id: 'c1', fields: { name: 'Shop' } }, 'c1', { CID: 'c1', name: 'Shop' }],
  ['client', { id: 'c2', fields: { name: 'Copy', CID: 'c1' } }, 'c2', { CID: 'c2', name: 'Copy' }],
  [
    'item',
    { ...pen, product: { id: 'pen', fields: {} } },
    'pen',
    { PID: 'pen', name: 'Pen', price: 2.5, quantity: 4 },
  ],
  ['item', pen, 'item:0-7', { PID: 'item:0-7' }],
  [
    'order',
    { id: 'o1', clientId: 'c1', lines: [line], total: price, fields: {} },
    'o1',
    { OID: 'o1', CID: 'c1', products: [{ PID: 'pen', price: 2.5, quantity: 1 }] },
  ],
] as const

it.each(cases)('the data of each message about a %s has its ids (%#)', (kind, shown, key, data) => {
  for (const op of ['ADD', 'UPDATE', 'DELETE'] as const) {
    const { payload } = messageOf({ kind, op, key: shown.id, data: JSON.stringify(shown) }, 2)
    expect(JSON.parse(payload)).toMatchObject({ op, key, data })
  }
})
