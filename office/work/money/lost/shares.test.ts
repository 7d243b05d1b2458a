import { expect, it } from 'vitest'
import { noGoods } from '../../../../common/lost-payments.ts'
import { planOf } from './shares.ts'

const own = { itemId: '1-1', sender: '3', quantity: 1, price: 500 }
const ofPartner = { itemId: '1-2', sender: 'nord/3', quantity: 2, price: 700 }
const ownShare = [{ sellerId: 3, amount: 500, shipping: 0 }]

it.each([
  ['own goods', [own], 500, 500, ownShare],
  ['own goods, partly refunded', [own], 300, 300, undefined],
  ['unknown goods', [], 300, 300, undefined],
  ["a partner's goods", [ofPartner], 1_400, 0, []],
  ["a partner's goods, partly refunded", [ofPartner], 700, 0, []],
  ['both', [own, ofPartner], 1_900, 500, ownShare],
  ['both, partly refunded', [own, ofPartner], 1_200, 500, undefined],
])('sellers get at most their own part of %s', (_, lines, amountLeft, toCredit, shares) => {
  const plan = planOf({ amountLeft, booked: noGoods, goods: { lines, postage: [] } })
  expect(plan).toMatchObject({ toCredit, shares })
})
