/** Undo at the seller's desk, after an import has broken off or its products have sold. */
import { expect, it } from 'vitest'
import { lamp } from '../../../operations/demo/people.ts'
import { buyCart, newBuyer } from '../../e2e/people.ts'
import { look, press, see, type Visit } from './browser.ts'
import { drop, openDesk } from './import.ts'

export function undoTests(visit: () => Visit): void {
  it('removes products whose answer was lost, and names a stock that was corrected [I23]', async () => {
    const { desk, client, items } = await openDesk(visit())
    const { item } = await client.createItem({ ...lamp, name: 'Hoe', sku: 'H', quantity: 10 })
    const price = (lamp.price.amount / 100).toFixed(2)
    const hasArrived = new Promise((resolve) =>
      desk.route('**/v1/items/batch', (route) => resolve(route.fetch()), { times: 1 }),
    )
    await drop(desk, `name,sku,price,quantity\nHoe,H,${price},50\nRake,R,9,4\nTwine,,2,7`)
    await desk.getByLabel('Update the products that differ').check()
    await press(desk, 'Add 2 products and update 1 product')
    await hasArrived
    await desk.reload()
    await client.changeUnits(item.id, -40)
    await client.createItem({ ...lamp, name: 'Spade' })
    await press(desk, 'Undo')
    await see(desk, /removes the products that it was adding/)
    await press(desk, 'Undo the import')
    await see(desk, /Check the stock of .Hoe.: you have changed it since the import/)
    expect(await items()).toMatchObject([{ name: 'Hoe', quantity: 10 }, { name: 'Spade' }])
  })

  it('asks about a refill, and undoes all runs of the same file [I23]', async () => {
    const { desk, items } = await openDesk(visit())
    const list = (price: number) => `name,sku,price,quantity\nMug,M,${price},11\nJug,J,${price},4`
    const offers = async () => (await items()).flatMap((one) => [one.price.amount, one.quantity])
    await drop(desk, list(6))
    await press(desk, 'Add 2 products')
    await see(desk, '2 products added.')
    const buyer = await newBuyer(visit().cluster.report)
    await buyer.addToCart((await items())[0]?.id ?? '', 3)
    await buyCart(buyer)

    await drop(desk, list(7))
    await see(desk, 'Is this a new count?')
    await look(desk, 'desk-import-refill')
    await press(desk, 'Update 2 products')
    await see(desk, /Until you answer, the lower count applies/)
    await see(desk, '2 products updated.')
    expect(await offers()).toEqual([700, 8, 700, 4])
    await drop(desk, list(7))
    await desk.getByLabel('Yes, I have counted or refilled').check()
    await desk.getByLabel('No, only those for sale').check()
    await press(desk, 'Update 1 product')
    await see(desk, '1 product updated.')
    expect(await offers()).toEqual([700, 11, 700, 4])

    await press(desk, 'Undo')
    await press(desk, 'Undo the import')
    await see(desk, /2 products changed back\. Your earlier import of .spring\.csv. stays/)
    expect(await offers()).toEqual([600, 8, 600, 4])
  })

  it('brings no sold unit back when the undone file is imported again [I23]', async () => {
    const { desk, items } = await openDesk(visit())
    const file = 'name,sku,price,quantity\nSickle,S,9,10\nScythe,Y,30,4'
    await drop(desk, file)
    await press(desk, 'Add 2 products')
    await see(desk, '2 products added.')
    const buyer = await newBuyer(visit().cluster.report)
    await buyer.addToCart((await items())[0]?.id ?? '', 3)
    await buyCart(buyer)
    await press(desk, 'Undo')
    await press(desk, 'Undo the import')
    await see(desk, '1 product removed and 1 product taken off sale')
    expect(await items()).toMatchObject([{ name: 'Sickle', isDraft: true }])

    await drop(desk, file)
    await desk.getByLabel('Publish the drafts of an earlier import').check()
    await press(desk, 'Add 1 product and update 1 product')
    await see(desk, '1 product added.')
    expect((await items()).map(({ name, quantity, isDraft }) => [name, quantity, isDraft])).toEqual(
      [
        ['Sickle', 7, undefined],
        ['Scythe', 4, undefined],
      ],
    )
  })
}
