/** The operator's rule that sellers need shipping terms and legal details. */
import * as fc from 'fast-check'
import { beforeEach, expect, it } from 'vitest'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { anywhereForFree } from '../../common/orders/shipping.ts'
import { MemoryTables } from '../../replication/state-machine/memory-tables.fixture.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import { apply } from '../calls.fixture.ts'
import type { ProductsCommand } from '../calls.ts'
import { itemAt, items } from '../items/tables.ts'
import { isHidden, markingsIn } from '../items/hidden.ts'
import { MARKED_AT_ONCE, markMoreItems } from '../items/marking.ts'
import { sellers } from '../sellers/tables.ts'
import { MARKINGS_AT_ONCE, reviewMoreSellers, sellersToReviewSql } from './review.ts'

/** A review takes two steps. Each seller's first item has the seller's id as its serial. */
const LAST = MARKINGS_AT_ONCE + 2
const shoe = { name: 'Shoe', category: 0, keywords: [], price: 1, quantity: 9 }
const legal = { name: 'Ada', addressLines: ['1 Main Street'], taxId: '', taxPpm: 0 }

let tables: MemoryTables

const run = (command: ProductsCommand) => apply(command, tables, 1)
const putUp = (sellerId: number, more: { isDraft?: true } = {}) =>
  run({ type: 'createItem', sellerId, condition: 'new', ...shoe, ...more })
const putUpBatch = (sellerId: number, sku: string) =>
  run({ type: 'createItems', sellerId, items: [{ ...shoe, condition: 'new', sku }] })
const setRule = (isRequired: boolean) => run({ type: 'setSetupRule', isRequired })
const setTerms = (sellerId: number) =>
  run({ type: 'setShipping', sellerId, zones: [...anywhereForFree] as never, pickup: [] })
const setLegal = (sellerId: number) => run({ type: 'setLegalDetails', sellerId, legal })
const markOf = async (serial: number) => (await itemAt(serial, tables)).hidden

function reserve(purchaseId: string, serial: number) {
  const lines = [{ item: { category: 0, serial }, quantity: 1, ceiling: 1 }]
  return run({ type: 'reserve', purchaseId, buyerId: 1, currency: 'USD', lines })
}

async function takeStep(): Promise<boolean> {
  return [await reviewMoreSellers(tables), await markMoreItems(tables)].includes('more')
}

async function openMarket(): Promise<void> {
  tables = new MemoryTables((sql, [id, after]) => ({
    rows:
      sql === sellersToReviewSql
        ? tables
            .all(sellers)
            .filter(({ seller_id }) => seller_id > Number(id))
            .map(({ seller_id }) => ({ seller_id }))
            .sort((a, b) => a.seller_id - b.seller_id)
        : tables
            .all(items)
            .filter(({ seller_id, serial }) => seller_id === id && serial > Number(after))
            .sort((a, b) => a.serial - b.serial)
            .slice(0, MARKED_AT_ONCE),
  }))
  tables.put(groupVersionTable, { one: true, version: 20 })
  for (let sellerId = 1; sellerId <= LAST; sellerId += 1) await putUp(sellerId)
}

beforeEach(openMarket)

it('nobody can buy from a seller whom the review has not reached, but held units go on', async () => {
  await reserve('before', LAST)
  await setRule(true)
  expect([await markOf(1), await markOf(LAST)]).toEqual([{ by: 'seller' }, null])
  expect(await reserve('after', LAST)).toMatchObject({ code: 'OUT_OF_STOCK' })
  expect(await run({ type: 'confirm', purchaseId: 'before' })).toMatchObject({ ok: true })
  expect([await takeStep(), await markOf(LAST)]).toEqual([false, { by: 'seller' }])
})

it('a seller is told what is missing, keeps drafts and batches, and sells once it has both', async () => {
  await setRule(true)
  const lacks = (what: string) => ({
    code: 'ACCOUNT_RESTRICTED',
    message: expect.stringContaining(`You need ${what} before`),
  })
  const [draft, imported] = [LAST + 1, LAST + 2]
  const edit = { item: { category: 0, serial: draft }, isDraft: false }
  const publish = () => run({ type: 'editItem', sellerId: 1, ifVersion: 0, edit } as never)
  expect(await putUp(1)).toMatchObject(lacks('shipping terms and legal details'))
  await putUp(1, { isDraft: true })
  await putUpBatch(1, 'A')
  await setTerms(1)
  expect(await publish()).toMatchObject(lacks('legal details'))
  expect(await markOf(imported)).toEqual({ by: 'seller' })

  await setLegal(1)
  const marks = [await markOf(1), await markOf(imported), await markOf(draft)]
  expect(marks).toEqual([null, null, { by: 'draft', isDraft: true }])
  await publish()
  expect(await reserve('p', draft)).toMatchObject({ ok: true })
})

it('the house seller needs no setup', async () => {
  await setRule(true)
  await putUp(HOUSE_SELLER)
  expect(await reserve('p', LAST + 1)).toMatchObject({ ok: true })
})

const sellerId = fc.constantFrom(1, LAST)
const action = fc.oneof(
  fc.record({ is: fc.constant('rule' as const), isOn: fc.boolean() }),
  fc.record({ is: fc.constantFrom('terms', 'legal', 'batch'), sellerId }),
  fc.record({ is: fc.constant('suspension' as const), sellerId, isOn: fc.boolean() }),
  fc.record({ is: fc.constant('step' as const) }),
)

it('whatever happens between the steps, no wrong item is for sale, and the marks end right', async () => {
  const property = fc.property(fc.array(action, { minLength: 10 }), async (actions) => {
    await openMarket()
    // More than one command marks.
    for (let n = 0; n < MARKED_AT_ONCE; n += 1) await putUp(1)
    const facts = new Map<string, boolean>()
    const isOffSale = (id: number): boolean =>
      facts.get(`suspension ${id}`) === true ||
      (facts.get('rule') === true && !(facts.has(`terms ${id}`) && facts.has(`legal ${id}`)))
    for (const [n, one] of actions.entries()) {
      facts.set('sellerId' in one ? `${one.is} ${one.sellerId}` : one.is, 'isOn' in one && one.isOn)
      if (one.is === 'rule') await setRule(one.isOn)
      else if (one.is === 'step') await takeStep()
      else if (one.is === 'suspension') {
        const standing = { sellerId: one.sellerId, isSuspended: one.isOn, revision: n + 1 }
        await run({ type: 'setSellerStanding', ...standing })
      } else if (one.is === 'batch') await putUpBatch(one.sellerId, `sku ${n}`)
      else await (one.is === 'terms' ? setTerms : setLegal)(one.sellerId)
      const offSale = tables.all(items).filter(({ seller_id }) => isOffSale(seller_id))
      expect(await Promise.all(offSale.map((item) => isHidden(item, tables)))).not.toContain(false)
    }
    for (let step = 0; step < 6; step += 1) await takeStep()
    const wrong = tables.all(items).filter((item) => !item.hidden === isOffSale(item.seller_id))
    expect([await markingsIn(tables), wrong]).toEqual([[], []])
  })
  // The setup is completed between the end of the rule and the review.
  const late = [
    { is: 'rule', isOn: true },
    { is: 'step' },
    { is: 'rule', isOn: false },
    { is: 'terms', sellerId: LAST },
    { is: 'legal', sellerId: LAST },
  ] as const
  await fc.assert(property, { seed: 1, numRuns: 30, examples: [[[...late]]] })
})
