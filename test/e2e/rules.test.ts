/** The main rules of docs/reference/rules.md, through REST. They share one small cluster. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { differences } from '../../lab/torture/cluster/databases.ts'
import type { Market } from './checkout/market.ts'
import { orderRules } from './checkout/orders.ts'
import { refundRules } from './checkout/refunds.ts'
import { accountRules } from './rules/accounts.ts'
import { cartRules } from './rules/carts.ts'
import { openRulesMarket } from './rules/cluster.ts'
import { itemRules, searchRules } from './rules/items.ts'
import { manyWorkersRules } from './rules/many-workers.ts'
import { purchaseRules } from './rules/purchases.ts'
import { repeatRules } from './rules/repeats.ts'

let cluster: Market

beforeAll(async () => {
  cluster = await openRulesMarket()
})
afterAll(() => cluster?.remove())

const here = (): Market => cluster

describe('accounts and sessions', () => accountRules(here))
describe('items', () => itemRules(here))
describe('many workers', () => manyWorkersRules(here))
describe('search', () => searchRules(here))
describe('the cart', () => cartRules(here))
describe('a purchase', () => purchaseRules(here))
describe('a repeated request', () => repeatRules(here))
// These mostly wait, so they run at the same time.
describe.concurrent('after a purchase', () => {
  describe('refunds', () => refundRules(here))
  describe('orders', () => orderRules(here))
})

it('in the end, all replicas of a group hold the same rows', async () => {
  expect(await differences(cluster, 'customers')).toEqual([])
  expect(await differences(cluster, 'products')).toEqual([])
})
