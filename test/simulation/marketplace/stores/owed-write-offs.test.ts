/** A unit that a count has missed, and that is then cancelled as out of stock, is missing once. */
import { describe, expect, it } from 'vitest'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { itemAt } from '../../../../db-products/items/tables.ts'
import { sales } from '../../../../db-products/sales/tables.ts'
import { groupVersionTable } from '../../../../replication/state-machine/state-tables.ts'
import { Street } from './street.ts'

/** Orders 1 and 2 have five mugs each, and a count has missed five of the ten. */
async function shortOfMugs(where: 'warehouse' | 'store') {
  const street = new Street()
  await street.upgrade()
  const mug = await street.putUp('Mug')
  const run = (command: object) => street.must(command as ProductsCommand)
  const inStore = where === 'store' ? mug : await street.putUp('Lamp')
  const till = await street.openStore(inStore, { online: 10 })
  await street.offerPickup(till, where === 'store' ? {} : { storeId: undefined, address: 'Home' })
  // A pickup place with an address gets the next number of a store.
  const delivery = where === 'store' ? {} : { pickup: [2] }
  for (const _ of [1, 2]) await street.order(till, mug, 5, delivery)
  const count = { id: 'five', change: -5, mayOwe: true }
  const row = () => itemAt(mug.serial, street.tables)
  const ifVersion = (await row()).version
  await run({ type: 'editItem', sellerId: 1, ifVersion, edit: { item: mug, count } })
  expect((await row()).counted).toMatchObject({ added: -5, owed: 5 })
  const cancel = (orderId: number, more: object) =>
    run({ type: 'cancelOrder', orderId, lines: [], reason: '', ...more })
  return { street, run, row, cancel }
}

const outOfStock = { sellerId: 1, writesOff: true }

describe.each(['warehouse', 'store'] as const)('mugs in the %s', (where) => {
  it('are owed no longer once they are written off [J10]', async () => {
    const { street, row, cancel } = await shortOfMugs(where)
    await cancel(1, outOfStock)
    // An undo of the count has nothing to put back.
    expect((await row()).counted).toMatchObject({ added: 0, owed: 0 })
    await cancel(2, { buyerId: 1 })
    const { quantity, put_up } = await row()
    const sold = street.tables.all(sales).reduce((sum, one) => sum + one.quantity - one.returned, 0)
    expect({ quantity, sold, put_up }).toEqual({ quantity: 5, sold: 5, put_up: 10 })
  })

  it('stay owed until the group is upgraded', async () => {
    const { street, row, cancel } = await shortOfMugs(where)
    street.tables.put(groupVersionTable, { one: true, version: 24 })
    await cancel(1, outOfStock)
    expect((await row()).counted).toMatchObject({ added: -5, owed: 5 })
  })
})

it('the same holds for a part that its seller ends [J10]', async () => {
  const { run, row } = await shortOfMugs('store')
  await run({ type: 'endOrder', sellerId: 1, id: 1, state: 'cancelled', restock: false })
  expect((await row()).counted?.owed).toBe(0)
})
