/** Rules of drafts and holidays (docs/reference/rules.md). */
import { expect, it } from 'vitest'
import { lamp } from '../../../operations/demo/people.ts'
import { MARKED_AT_ONCE } from '../../../db-products/items/marking.ts'
import { until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { send } from '../../rest/http.ts'
import { operatorOf } from '../owners/operator.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'
import { codeOf, putUp } from './asking.ts'

const newWord = (): string => uniqueName('x').slice(2)

export function draftRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  const people = async () => [await newSeller(report()), await newBuyer(report())] as const

  it('a draft cannot be found, opened or bought, until it is published [I26]', async () => {
    const [seller, buyer] = await people()
    const name = newWord()
    const { id, sellerId, isDraft, doubts } = await putUp(seller, {
      name,
      isDraft: true,
      imported: { quantities: [5], doubts: ['price'] },
    })
    const found = async () => (await buyer.search({ keywords: [name] })).items.map((one) => one.id)
    const page = () => send({ url: `${report().buyers[0]}/items/${id}`, method: 'GET' })
    expect([isDraft, doubts]).toEqual([true, ['price']])
    expect((await seller.listItems()).items).toMatchObject([{ id, doubts }])
    expect(await found()).toEqual([])
    expect((await buyer.search({ seller: sellerId })).items).toEqual([])
    expect(await codeOf(buyer.getItem(id))).toBe('ITEM_NOT_FOUND')
    expect(await page()).toMatchObject({ status: 404, text: expect.not.stringContaining(name) })
    await expect(buyer.addToCart(id, 1)).rejects.toMatchObject({
      code: 'OUT_OF_STOCK',
      message: expect.not.stringContaining(name),
    })

    const { cursor } = await seller.listChanges({ cursor: 'now' })
    expect((await seller.editItem(id, { isDraft: false })).item).not.toHaveProperty('isDraft')
    expect(await found()).toEqual([id])
    await buyer.addToCart(id, 1)
    expect(await seller.editItems([{ id, isDraft: true }])).toEqual([{ status: 'edited' }])
    expect((await buyer.cart()).problems).toMatchObject([{ itemId: id, withdrawn: true }])
    expect(await codeOf(buyCart(buyer))).toBe('OUT_OF_STOCK')

    const [own] = (await seller.listCatalogue()).items
    expect(own).toMatchObject({ quantity: lamp.quantity, isDraft: true, imported: { doubts: [] } })
    const changes = (await seller.listChanges({ cursor })).items.map(({ data }) => data)
    expect(changes.at(-1)).toMatchObject({ id, isDraft: true })
    for (const shown of [own, ...changes]) {
      expect(shown).not.toHaveProperty('hidden')
      expect(shown).not.toHaveProperty('doubts')
    }
  })

  it('buyers do not see the variants that are drafts [I26]', async () => {
    const [seller, buyer] = await people()
    const cap = (value: string) => ({ ...lamp, handle: 'cap', options: [{ name: 'Size', value }] })
    await seller.createItems([cap('S'), { ...cap('L'), isDraft: true }])
    const [small, large] = (await seller.listCatalogue()).items.map(({ id }) => id)
    expect((await buyer.getItem(small ?? '')).variants?.map(({ id }) => id)).toEqual([small])
    const { variants = [] } = (await seller.getItem(small ?? '')).item
    expect(variants.filter(({ isDraft }) => isDraft)).toMatchObject([{ id: large }])
  })

  it('the seller and the operator cannot undo what the other has hidden [I26, X3]', async () => {
    const [seller, buyer] = await people()
    const operator = operatorOf(cluster())
    const { id } = await putUp(seller, { isDraft: true })
    await operator.hide(id, 'A fake')
    await operator.unhide(id)
    expect(await codeOf(buyer.getItem(id))).toBe('ITEM_NOT_FOUND')

    await operator.hide(id, 'A fake')
    await seller.editItem(id, { isDraft: false })
    await seller.startHoliday('')
    await seller.endHoliday()
    expect((await seller.getItem(id)).item.hidden).toEqual({ by: 'item', reason: 'A fake' })
    expect(await codeOf(buyer.getItem(id))).toBe('ITEM_NOT_FOUND')
    await operator.unhide(id)
    expect(await buyer.getItem(id)).toMatchObject({ quantity: lamp.quantity })
  })

  it('a holiday stops all sales at once, shows its note, and lets orders go on [I27]', async () => {
    const [seller, buyer] = await people()
    const draft = await putUp(seller, { isDraft: true })
    const { sellerId } = draft
    await seller.createItems(Array(MARKED_AT_ONCE).fill(lamp))
    const { id, name } = await putUp(seller, { name: newWord() })
    await buyer.addToCart(id, 1)
    await buyCart(buyer)
    await buyer.addToCart(id, 1)
    const holiday = { note: 'Back on <b>14 August</b>.' }

    expect(await seller.startHoliday(holiday.note)).toEqual(holiday)
    expect(await codeOf(buyCart(buyer))).toBe('OUT_OF_STOCK')
    const added = await putUp(seller)
    expect((await buyer.search({ seller: sellerId })).items).toEqual([])
    for (const one of [id, added.id]) {
      expect(await buyer.getItem(one)).toMatchObject({ quantity: 0, onHoliday: true })
    }
    expect(await codeOf(buyer.getItem(draft.id))).toBe('ITEM_NOT_FOUND')
    const message = `${name} cannot be bought while its seller is on holiday.`
    expect((await buyer.cart()).problems).toEqual([
      { itemId: id, code: 'SOLD_OUT', onHoliday: true, message },
    ])
    await expect(buyer.addToCart(id, 1)).rejects.toThrow(message)
    expect([await seller.holiday(), (await buyer.sellerRating(sellerId)).holiday]).toEqual([
      holiday,
      holiday,
    ])
    const orderId = (await seller.listOrders()).items[0]?.id ?? 0
    expect(await seller.shipOrder(orderId, {})).toMatchObject({ state: 'shipped' })

    await seller.endHoliday()
    expect(await buyCart(buyer)).toMatchObject({ state: 'completed' })
    expect(await buyer.sellerRating(sellerId)).not.toHaveProperty('holiday')
    expect(await codeOf(buyer.getItem(draft.id))).toBe('ITEM_NOT_FOUND')
    const isFound = async () => (await buyer.search({ keywords: [name] })).items.length > 0
    await until(isFound, 'the last item is back in the search')
  })
}
