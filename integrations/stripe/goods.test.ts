import { expect, it } from 'vitest'
import { AMOUNT_MAX, QUANTITY_MAX } from '../../common/money.ts'
import { goodsIn, marksOfGoods, type NamedGoods } from './goods.ts'

function cartOf(count: number, name: string, sender: string): NamedGoods {
  const line = {
    itemId: '99-999999999999',
    sender,
    quantity: QUANTITY_MAX,
    price: AMOUNT_MAX,
    name,
  }
  const times = <Value>(value: Value): Value[] => Array.from({ length: count }, () => value)
  return { lines: times(line), postage: times({ sender, amount: AMOUNT_MAX }) }
}

it.each([
  ['with names', cartOf(30, '🏺'.repeat(40), '7'), '🏺'.repeat(40)],
  ['too large for names', cartOf(100, '🏺'.repeat(99), `${'n'.repeat(32)}/${'9'.repeat(16)}`), ''],
])("a cart %s fits into Stripe's metadata, and is read back", (_, goods, name) => {
  const metadata = marksOfGoods(goods)
  expect(Object.keys(metadata).length).toBeLessThanOrEqual(40)
  for (const value of Object.values(metadata)) {
    expect(value.length).toBeLessThanOrEqual(500)
    expect(Buffer.from(value).toString()).toBe(value)
  }
  const lines = goods.lines.map((line) => ({ ...line, name }))
  expect(goodsIn({ metadata })).toEqual({ ...goods, lines })
})

it.each([{}, { agora_goods_0: '[[["3-1","7",1' }, { agora_goods_0: '[[["x","7",1,5,""]],[]]' }])(
  'knows no goods in %j',
  (metadata) => expect(goodsIn({ metadata })).toBeUndefined(),
)
