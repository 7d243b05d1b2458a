/**
 * The ways in which an order, a return and a refund end: the real commands, and the mails that
 * follow.
 */
import { describe, expect, it } from 'vitest'
import { NEVER_CAME } from '../../../common/orders/never-came.ts'
import { buyer, run, tables } from '../../../db-products/calls.fixture.ts'
import { orderBooks } from '../../../db-products/ledger/tables.ts'
import { sellerOrders } from '../../../db-products/orders/tables.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { withoutWords } from '../../../db-products/orders/erased.ts'
import { orderMessage, type OrderView } from '../../../db-products/orders/messages.ts'
import { orderAt } from '../../../db-products/orders/access.ts'
import { returnedText } from '../../../roles/api/order-progress.ts'
import { type BuyersRequest, leftOf, refundForRequest } from '../../../roles/api/order-money.ts'
import {
  inVersion,
  sell,
  shown,
  type Step,
  deciders,
  mugs,
  ship,
  cancel,
  withdraw,
  ask,
  miss,
  change,
  appeal,
  answer,
  pays,
  keepsShipping,
  operatorRefunds,
  fails,
  bounce,
  play,
  endingOf,
} from './endings.ts'

type Ending = { steps: Step[]; refund: number; buyer?: RegExp; seller?: RegExp; isAtPickup?: true }

const endings: Record<string, Ending> = {
  'the buyer cancels one mug': {
    steps: [cancel(1)],
    refund: 1_050,
    buyer: /The refund comes to 10\.50 USD/,
    seller: /The refund comes to 10\.50 USD/,
  },
  'the operator cancels one mug, and adds an amount': {
    steps: [operatorRefunds({ open: 1, amount: 100 })],
    refund: 1_150,
    buyer: /The refund comes to 11\.50 USD/,
    seller: /The refund comes to 11\.50 USD/,
  },
  'the buyer asks for a return': {
    steps: [ship(), ask()],
    refund: 0,
    buyer: /received your request.*2 × Mug: 15\.00 USD\n\nDo not send them before/s,
    seller: /wants to return/,
  },
  'the seller refunds at once': {
    steps: [ship(), ask(), pays('seller')],
    refund: 1_500,
    buyer: /You get 15\.00 USD back.*You need not send the items back/s,
  },
  'the seller pays a part': {
    steps: [ship(), ask(), pays('seller', 500)],
    refund: 500,
    buyer: /You get 5\.00 USD back.*You keep the items.*ask the marketplace to decide/s,
  },
  'the seller pays a part for goods that were sent back': {
    steps: [ship(), ask(), answer('seller', 'accepted'), pays('seller', 500)],
    refund: 500,
    buyer: /You get 5\.00 USD back.*You need not send anything back/s,
  },
  'the buyer appeals': {
    steps: [ship(), ask(), answer('seller', 'declined'), appeal],
    refund: 0,
    buyer: /You have asked the marketplace to decide/,
    seller: /The buyer has asked the marketplace to decide/,
  },
  'the operator adds 4.00 to 5.00': {
    steps: [ship(), ask(), pays('seller', 500), appeal, pays('operator', 400)],
    refund: 400,
    buyer: /You get 4\.00 USD back\. The refunds of this order add up to 9\.00 USD.*is final/s,
    seller: /The buyer gets 4\.00 USD back.*Once it is paid/s,
  },
  'the operator refunds all after a part': {
    steps: [ship(), ask(), pays('seller', 500), appeal, pays('operator')],
    refund: 1_000,
    buyer: /You get 10\.00 USD back.*You need not send the items back/s,
    seller: /The buyer gets 10\.00 USD back.*not asked to send the items back/s,
  },
  'the operator refunds the units of an appeal at the order': {
    steps: [ship(), ask(), pays('seller', 500), appeal, operatorRefunds({ shipped: 2 })],
    refund: 1_000,
    buyer: /You get 10\.00 USD back.*You need not send the items back/s,
    seller: /The buyer gets 10\.00 USD back/,
  },
  'the operator refunds two returns at once': {
    steps: [ship(), ask(1), ask(1), operatorRefunds({ shipped: 2 })],
    refund: 1_500,
    buyer: /add up to 15\.00 USD/,
    seller: /has decided to refund 15\.00 USD/,
  },
  'the operator declines the rest': {
    steps: [ship(), ask(), pays('seller', 500), appeal, answer('operator', 'declined')],
    refund: 0,
    buyer: /has declined the rest of your return.*is final/s,
    seller: /has declined the rest of the return/,
  },
  'the operator refunds a withdrawal': {
    steps: [ship(), withdraw(2), pays('operator')],
    refund: 2_290,
    buyer: /You get 22\.90 USD back.*If you still have the items, send them back/s,
    seller: /is asked to send the items back/,
  },
  'the operator refunds what was paid at pickup': {
    isAtPickup: true,
    steps: [ship(), ask(), pays('operator')],
    refund: 1_500,
    buyer: /You get 15\.00 USD back\. The shop hands the money back/,
    seller: /The buyer is owed 15\.00 USD\. You were paid at pickup/,
  },
  'the buyer says that it never came': {
    steps: [ship(), miss()],
    refund: 0,
    buyer: /Shipping: 7\.90 USD\n\nYou need not send anything back/,
    seller: /has not received.*Shipping: 7\.90 USD/s,
  },
  'the seller accepts that it never came': {
    steps: [ship(), miss(), answer('seller', 'accepted')],
    refund: 0,
    buyer: /You need not send anything back/,
  },
  'the seller refunds what never came': {
    steps: [ship(), miss(), pays('seller')],
    refund: 2_290,
    buyer: /You get 22\.90 USD back/,
  },
  'one of two mugs never came': {
    steps: [ship(), miss(1), pays('seller')],
    refund: 750,
    buyer: /^Refund approved.*You get 7\.50 USD back/s,
  },
  'the second mug never came either': {
    steps: [ship(), miss(1), pays('seller'), miss(1), pays('seller')],
    refund: 1_540,
    buyer: /You get 15\.40 USD back/,
  },
  'the seller keeps the shipping of what never came': {
    steps: [ship(), miss(), keepsShipping],
    refund: 1_500,
    buyer: /^Partial.*15\.00 USD back.*shipping of 7\.90 USD is not refunded.*ask the marketplace/s,
  },
  'the operator grants that shipping on appeal': {
    steps: [ship(), miss(), keepsShipping, appeal, pays('operator')],
    refund: 790,
    buyer: /^Refund approved.*You get 7\.90 USD back/s,
    seller: /The buyer gets 7\.90 USD back/,
  },
  'the operator grants it without an appeal': {
    steps: [ship(), miss(), keepsShipping, pays('operator')],
    refund: 790,
    buyer: /You get 7\.90 USD back/,
    seller: /The buyer gets 7\.90 USD back/,
  },
  'the buyer gives up that appeal': {
    steps: [ship(), miss(), keepsShipping, appeal, change('withdrawn')],
    refund: 0,
    buyer: /You get no further refund/,
    seller: /has withdrawn the rest of the claim/,
  },
  'the operator decides on a refund': {
    steps: [ship(), operatorRefunds({ amount: 400 })],
    refund: 400,
    seller: /has decided to refund 4\.00 USD.*Once it is paid/s,
  },
  'that refund fails': {
    steps: [ship(), operatorRefunds({ amount: 400 }), fails],
    refund: 0,
    buyer: /We could not pay you 4\.00 USD/,
    seller: /We could not pay the buyer 4\.00 USD.*It is disputed.*try again/s,
  },
  'a refund that has come back is sent again': {
    steps: [ship(), bounce('bounced'), bounce('repeated')],
    refund: 0,
    buyer: /We have sent your delayed refund of 4\.00 USD/,
  },
}

it.each(Object.entries(endings))('what is said if %s [R12]', async (_, ending) => {
  await sell({ isAtPickup: ending.isAtPickup === true })
  const told = await endingOf(ending.steps)
  expect(told.refund).toBe(ending.refund)
  expect(told.buyer).toMatch(ending.buyer ?? /^$/)
  expect(told.seller).toMatch(ending.seller ?? /^$/)
  // No money has moved yet.
  expect(told.buyer + told.seller).not.toMatch(/(has|have|was) refunded/)
})

describe('a claim for an order that never came [J25]', () => {
  it('holds its shipping in an appeal, which the seller ends only by paying that', async () => {
    await sell()
    await play(ship(), miss(), keepsShipping)
    expect(shown().returns).toMatchObject([{ mayAppeal: true, postage: { amount: 790 } }])
    expect(tables.all(orderBooks)).toMatchObject([{ held: null }])
    await play(appeal)
    expect(returnedText(shown(), shown().lines[0]?.itemId ?? '')).toBe('missing')
    expect(tables.all(orderBooks)).toMatchObject([{ held: [] }])
    expect(await keepsShipping()).toMatchObject({ code: 'NOT_RETURNABLE' })
    await play(pays('seller'))
    expect(shown()).toMatchObject({ refunding: { amount: 2_290 }, returns: [{ mayAppeal: false }] })
  })

  it('can be appealed if its units are refunded at the order, until the operator declines', async () => {
    await sell()
    const parts = { shipped: mugs(2), open: [], postage: 0, amount: 0, restock: false, remark: '' }
    await play(ship(), miss(), () => run({ type: 'refundOrder', ...deciders.seller, ...parts }))
    await play(appeal, answer('operator', 'declined'))
    expect(await appeal()).toMatchObject({ code: 'NOT_RETURNABLE' })
  })

  it('does not call its units returned', async () => {
    await sell()
    await play(ship(), miss(1), pays('seller'))
    const word = () => returnedText(shown(), shown().lines[0]?.itemId ?? '')
    expect(word()).toBe('missing')
    const erased = withoutWords(await orderAt(1, tables), 'buyer', { keepsKinds: true })
    expect(erased.returns).toMatchObject([{ reason: 'It never came. (erased)' }])
    await play(ask(1), pays('seller'))
    expect(word()).toBe('returned')
  })

  it('no longer asks for the shipping once a parcel has turned up', async () => {
    await sell()
    await play(ship(), miss(1), miss(1), change('withdrawn'))
    expect(await endingOf([pays('seller')])).toMatchObject({ refund: 750 })
  })

  it('does not count a unit twice that is claimed again after a part was paid', async () => {
    await sell()
    await play(ship(), miss(1), pays('seller', 100), miss(1))
    expect(shown().returns[1]).not.toHaveProperty('postage')
  })

  it('asks for the shipping once, however many claims there are', async () => {
    await sell()
    await play(ship(), miss(1), miss(1), keepsShipping)
    expect(shown().returns.map(({ postage }) => postage?.amount)).toEqual([undefined, 790])
  })

  it('can be appealed for the shipping once the rest is cancelled', async () => {
    await sell()
    await play(ship(1), miss(1), pays('seller'), cancel(1), appeal)
    expect(await endingOf([pays('operator')])).toMatchObject({ refund: 490 })
  })

  it('ends if the shipping of its appeal is refunded at the order', async () => {
    await sell()
    const parts = { shipped: [], open: [], postage: 790, amount: 0, restock: false, remark: '' }
    await play(ship(), miss(), keepsShipping, appeal)
    await play(() => run({ type: 'refundOrder', ...deciders.seller, ...parts }))
    expect(shown().returns).toMatchObject([{ state: 'refunded', mayAppeal: false }])
  })

  it('is decided and mailed as in 0.5.0 until the group is upgraded', async () => {
    await sell({ version: 24 })
    expect(await endingOf([ship(), miss(), pays('seller')])).toEqual({
      refund: 1_500,
      buyer: '',
      seller: '',
    })
    expect(tables.all(sellerOrders)[0]?.returns[0]).not.toHaveProperty('withPostage')
  })

  it.each([
    [24, 0],
    [stateVersion, 790],
  ])('shows the shipping that a group of version %i refunds', async (version, postage) => {
    await sell({ version })
    await play(ship())
    const requested = await run({
      type: 'requestReturn',
      orderId: 1,
      buyerId: buyer,
      lines: mugs(2),
      reason: NEVER_CAME,
    })
    const reply = orderMessage((requested as { value: OrderView }).value, 'USD')
    expect(reply.returns[0]?.postage ?? 0).toBe(postage)
    expect(shown().returns[0]?.postage?.amount ?? 0).toBe(postage)
    expect(await endingOf([pays('seller')])).toMatchObject({ refund: 1_500 + postage })
  })

  it('gets its shipping if it was made before the upgrade', async () => {
    await sell({ version: 24 })
    await play(ship(), miss())
    inVersion(stateVersion)
    expect(await endingOf([pays('seller')])).toMatchObject({ refund: 2_290 })
  })
})

const granted: Record<BuyersRequest, (units: number) => Step[]> = {
  cancel: (units) => [cancel(units)],
  return: (units) => [ask(units), pays('seller')],
  missing: (units) => [miss(units), pays('seller')],
  withdraw: (units) => [withdraw(units), pays('seller')],
}

it.each<[BuyersRequest, number, string, Step[]]>([
  ['cancel', 1, 'nothing', []],
  ['cancel', 2, 'an amount', [operatorRefunds({ amount: 400 })]],
  ['cancel', 1, 'a shipment', [ship(1)]],
  ['return', 2, 'an amount', [ship(), operatorRefunds({ amount: 400 })]],
  ['return', 1, 'a part for the other', [ship(), ask(1), pays('seller', 500)]],
  ['return', 1, 'a part for the same', [ship(1), ask(1), pays('seller', 500)]],
  ['missing', 1, 'a shipment of both', [ship()]],
  ['missing', 2, 'a shipment of both', [ship()]],
  ['missing', 1, 'the other is cancelled', [ship(1), cancel(1)]],
  ['withdraw', 1, 'a shipment of both', [ship()]],
  ['withdraw', 2, 'a shipment of one', [ship(1)]],
])(
  'the dialog "%s" shows what %i mugs then get, after %s [R12]',
  async (kind, quantity, _, steps) => {
    await sell()
    await play(...steps)
    const before = shown()
    await play(...granted[kind](quantity))
    const units = before.lines.map(({ itemId }) => ({ itemId, quantity }))
    expect(refundForRequest(before, kind, units)).toBe(leftOf(before) - leftOf(shown()))
  },
)
