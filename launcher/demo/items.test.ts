import { describe, expect, it } from 'vitest'
import { readPicture } from '../../seller/items/picture.ts'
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
    expect(items[0]).toMatchObject({ name: 'Trail Shoe, red', category: 2 })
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

  it('of one seller have different names', () => {
    for (const seller of demoSellers()) {
      expect(new Set(seller.items.map(({ name }) => name)).size).toBe(seller.items.length)
    }
  })

  it('have drawings that the servers accept', () => {
    for (const { title, variant } of items) {
      expect(readPicture(btoa(drawingOf(title, variant))).type).toBe('image/svg+xml')
    }
  })
})
