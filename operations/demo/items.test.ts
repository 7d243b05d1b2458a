import { describe, expect, it } from 'vitest'
import { detailProblem, tidyDetail } from '../../common/item-details.ts'
import { readPicture } from '../../seller/pictures/read.ts'
import { drawingOf } from './drawings/drawing.ts'
import { demoSellers } from './items.ts'

describe('the demo items', () => {
  const items = demoSellers().flatMap((seller) => seller.items)

  it('are several hundred from several sellers, and always the same', () => {
    expect(demoSellers().length).toBeGreaterThanOrEqual(5)
    expect(items.length).toBeGreaterThanOrEqual(300)
    expect(demoSellers()).toEqual(demoSellers())
  })

  it('begin with the item that the examples of the command line use', () => {
    expect(items.slice(0, 3)).toMatchObject([
      { name: 'Trail Shoe, red', category: 2, amount: 8_990, quantity: 100, condition: 'new' },
      { name: 'Trail Shoe, black', category: 2, amount: 9_709, quantity: 125, condition: 'new' },
      { name: 'Trail Shoe, blue', category: 2, amount: 10_428, quantity: 69, condition: 'used' },
    ])
    const found = items.filter(({ name, description }) => /trail|shoe/i.test(name + description))
    expect(found).toHaveLength(3)
  })

  it('have descriptions of several paragraphs, as the servers store them', () => {
    for (const { name, description } of items) {
      expect(description, name).toMatch(/.{40}\n\n./)
      expect(tidyDetail('description', description), name).toBe(description)
      expect(detailProblem('description', description), name).toBeUndefined()
    }
  })

  it('keep the rules of the marketplace', () => {
    for (const item of items) {
      expect([...item.name].length, item.name).toBeLessThanOrEqual(32)
      expect(item.keywords.length, item.name).toBeLessThanOrEqual(5)
      for (const keyword of item.keywords)
        expect([...keyword].length, keyword).toBeLessThanOrEqual(8)
      expect(Number.isInteger(item.amount) && item.amount > 0, item.name).toBe(true)
    }
  })

  it('of one seller have different names and SKUs', () => {
    for (const seller of demoSellers()) {
      expect(new Set(seller.items.map(({ sku }) => sku)).size).toBe(seller.items.length)
      expect(new Set(seller.items.map(({ name }) => name)).size).toBe(seller.items.length)
    }
  })

  it('have drawings that the servers accept', () => {
    for (const { title, variant } of items) {
      expect(readPicture(btoa(drawingOf(title, variant))).type).toBe('image/svg+xml')
    }
  })
})
