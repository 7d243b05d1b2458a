/** Listings and edits: what the rows must have in common after any series of commands. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { itemId } from '../../common/ids.ts'
import { optionsText, variantName } from '../../common/listings.ts'
import { MemoryTables } from '../../replication/state-machine/memory-tables.fixture.ts'
import { apply } from '../calls.fixture.ts'
import type { ProductsCommand } from '../calls.ts'
import { olderOfferOf } from './older-offer.ts'
import { wordsHashOf } from '../trades/trades.ts'
import { pictures, pictureUses } from '../pictures/tables.ts'
import { sellers } from '../sellers/tables.ts'
import { sharedBy } from './listings.ts'
import type { NewItem } from './new-item.ts'
import type { Edit } from '../editing/revise.ts'
import { type ItemRow, items, listings, skus } from './tables.ts'

const seller = { sellerId: 1, picturesMaxBytes: 0 }
const size = (value: string) => [{ name: 'Size', value }]
const shirt = { name: 'Shirt', category: 2, keywords: [], condition: 'new', price: 100 } as const
const newItem = (more: Partial<NewItem> = {}) => ({
  ...shirt,
  keywords: [],
  quantity: 5,
  details: {},
  ...more,
  sku: more.sku ?? '',
})
const at = (serial: number) => ({ category: 2, serial })

function shop() {
  const tables = new MemoryTables()
  const run = (command: ProductsCommand) => apply(command, tables, 1)
  return {
    tables,
    run,
    put: (...given: Partial<NewItem>[]) =>
      run({ type: 'createItems', ...seller, items: given.map(newItem) }),
    edit: (serial: number, edit: Omit<Edit, 'item'>) =>
      run({ type: 'editItem', ...seller, ifVersion: 0, edit: { ...edit, item: at(serial) } }),
    names: () => tables.all(items).map(({ name }) => name),
  }
}

it('a name that is sent back with its options does not get them twice', async () => {
  const { put, edit, names } = shop()
  await put({ handle: 'a', options: size('S') }, { handle: 'a', options: size('L') })
  await edit(1, { name: 'Tunic, S' })
  expect(names()).toEqual(['Tunic, S', 'Tunic, L'])
})

it('the name of a listing may end like an option', async () => {
  const { put, edit, names } = shop()
  await put({ name: 'Mug, Blue', handle: 'a', options: size('Blue') })
  await edit(1, { price: 5, name: 'Mug, Blue' })
  expect(names()).toEqual(['Mug, Blue, Blue'])
})

it('single items become a listing, and one that leaves it keeps its whole name', async () => {
  const { put, edit, names, tables } = shop()
  await put({ name: 'Shirt, S', details: { description: 'Linen' } }, { name: 'Large shirt' })
  await edit(1, { handle: 'a', options: size('S') })
  await edit(2, { handle: 'a', options: size('L') })
  await edit(2, { handle: '' })
  await edit(1, { name: 'Tunic' })
  expect(names()).toEqual(['Tunic, S', 'Shirt, L'])
  expect(tables.all(items)[1]).toMatchObject({ listing: null, details: { description: 'Linen' } })
})

it('while the options of a listing differ, a new variant may have those of any item', async () => {
  const { put, edit, names } = shop()
  await put({ handle: 'a', options: size('S') }, { handle: 'a', options: size('L') })
  await edit(1, { options: [{ name: 'Fit', value: 'Slim' }] })
  await put({ handle: 'a', options: size('XL') }, { handle: 'a' })
  expect(names()).toEqual(['Shirt, Slim', 'Shirt, L', 'Shirt, XL'])
})

it('a name must fit with the options of every variant', async () => {
  const { put, edit } = shop()
  await put({ handle: 'a', options: size('S') }, { handle: 'a', options: size('XXL') })
  expect(await edit(1, { name: 'x'.repeat(196) })).toMatchObject({ details: { path: 'name' } })
  expect(await edit(1, { name: 'x'.repeat(195) })).toMatchObject({ ok: true })
})

it('a listing has at most 100 variants, and one batch changes at most 1,000 items', async () => {
  const { put, run } = shop()
  const variants = Array.from({ length: 101 }, (_, n) => ({ handle: 'a', options: size(`${n}`) }))
  expect(await put(...variants)).toMatchObject({
    value: { refused: [{ place: 100, path: 'handle' }] },
  })
  const edits = Array.from({ length: 11 }, (_, n) => ({ item: at(1), name: `Shirt ${n}` }))
  expect(await run({ type: 'editItems', ...seller, edits })).toMatchObject({
    code: 'QUANTITY_LIMIT',
  })
})

it('a count of the warehouse includes the units that are held, and not those in stores', async () => {
  const { put, edit, tables } = shop()
  await put({ quantity: 10 })
  const [item] = tables.all(items) as [ItemRow]
  const stores = { ids: [], online: 3, waiting: 0, short: 0 }
  tables.put(items, { ...item, quantity: 8, held: 2, stores })
  expect(await edit(1, { count: { id: 'a', units: 4 } })).toMatchObject({ value: { quantity: 5 } })
  expect(await edit(1, { count: { id: 'b', units: 0 } })).toMatchObject({ value: { quantity: 1 } })
})

it('a count below the held units is refused, and can be made again later [I20]', async () => {
  const { put, edit, tables } = shop()
  await put({ quantity: 10 })
  const [item] = tables.all(items) as [ItemRow]
  const count = { id: '0', units: 0 }
  tables.put(items, { ...item, quantity: 7, held: 3 })
  expect(await edit(1, { count })).toMatchObject({ code: 'TOO_FEW_UNITS' })
  tables.put(items, { ...(tables.all(items)[0] as ItemRow), quantity: 10, held: 0 })
  expect(await edit(1, { count })).toMatchObject({ value: { quantity: 0 } })
})

it('a batch reads at most 1,000 items of listings, and a new price needs none of them', async () => {
  const { put, run } = shop()
  const handles = Array.from({ length: 11 }, (_, n) => `h${n}`)
  for (const handle of handles) {
    await put(...Array.from({ length: 99 }, (_, n) => ({ handle, options: size(`${n}`) })))
  }
  const editAll = (change: Omit<Edit, 'item'>) => {
    const edits = handles.map((_, n) => ({ ...change, item: at(1 + 99 * n) }))
    return run({ type: 'editItems', ...seller, edits })
  }
  const tooMany = { code: 'QUANTITY_LIMIT' }
  expect(await editAll({ options: size('XS') })).toMatchObject(tooMany)
  expect(await put(...handles.map((handle) => ({ handle, options: size('XS') })))).toMatchObject(
    tooMany,
  )
  expect(await editAll({ price: 5, details: { barcode: '1' } })).toEqual({
    ok: true,
    value: { refused: [] },
  })
})

it('a hold is refused if the name or the condition is not what its buyer has seen [C14]', async () => {
  const { put, edit, run } = shop()
  await put({ name: 'Shrit', handle: 'a', options: size('M') })
  let purchases = 0
  const hold = async (seen?: Pick<ItemRow, 'name' | 'condition'>) => {
    purchases += 1
    const line = { itemId: '2-1', quantity: 1, ceiling: 100, wordsHash: seen && wordsHashOf(seen) }
    const terms = { partner: 'nord', purchaseId: `${purchases}`, month: '2026-01', unitsMax: 9 }
    const outcome = await run({ type: 'holdUnits', ...terms, lines: [line] } as ProductsCommand)
    return outcome.ok && (outcome.value as { state: string }).state
  }
  await edit(1, { name: 'Shirt' })
  const seen = { name: 'Shirt, M', condition: 'new' } as const
  expect([await hold(seen), await hold()]).toEqual(['held', 'held'])
  await edit(1, { condition: 'used' })
  expect([await hold(seen), await hold()]).toEqual(['released', 'released'])
  await edit(1, { condition: 'new', options: size('XL') })
  expect([await hold(seen), await hold()]).toEqual(['released', 'released'])
})

it('partners of version 9 are told other words at most once, and never those of another thing', async () => {
  const { put, edit, tables } = shop()
  await put({ name: 'Lmap', keywords: ['waterproof', ...'abcdef'] })
  const told = async (change: Omit<Edit, 'item'>) => {
    await edit(1, change)
    const [item] = tables.all(items) as [ItemRow]
    const words = olderOfferOf(item, item.older_offer ?? undefined)
    return words && [words.name, ...words.keywords].join(' ')
  }
  expect(await told({ price: 5 })).toBe('Lmap a b c d e')
  expect(await told({ keywords: ['light'] })).toBe('Lmap a b c d e')
  expect(await told({ name: 'Desk lamp' })).toBe('Desk lamp light')
  expect(await told({ name: 'Brass lamp', keywords: [] })).toBe('Desk lamp light')
  expect(await told({ name: 'Bulb' })).toBeUndefined()
  expect(await told({ name: 'Desk lamp 40W' })).toBeUndefined()
  // A digit only since Unicode 17. All replicas must decide alike whether to hold the item.
  expect(await told({ name: 'Desk lamp \u{11de1}' })).toBe('Desk lamp light')
  expect(await told({ name: 'Desk lamp', condition: 'used' })).toBeUndefined()
})

const hashes = ['a', 'bb', 'ccc'] as const
const serial = fc.integer({ min: 1, max: 5 })
const place = {
  handle: fc.constantFrom('', 'one', 'two'),
  options: fc.constantFrom([], size('S'), size('M'), size('L'), [{ name: 'Colour', value: 'S' }]),
  sku: fc.constantFrom('', 'A', 'B'),
  name: fc.constantFrom('Shirt', 'Tunic'),
  details: fc.constantFrom({}, { description: 'Linen' }, { description: '', barcode: '1' }),
}
const some = { requiredKeys: [] }
const anyEdit = fc.record({ ...place, pictures: fc.subarray([...hashes]) }, some)
const anyCommand: fc.Arbitrary<ProductsCommand> = fc.oneof(
  fc
    .record(place, some)
    .map((one) => ({ type: 'createItems' as const, ...seller, items: [newItem(one)] })),
  fc.tuple(serial, anyEdit).map(([n, edit]) => ({
    type: 'editItems' as const,
    ...seller,
    edits: [{ ...edit, item: at(n) }],
  })),
  fc.tuple(serial, fc.constantFrom(...hashes), fc.boolean()).map(([n, hash, replaces]) => ({
    type: replaces ? ('setPicture' as const) : ('addPicture' as const),
    ...seller,
    item: at(n),
    ifVersion: 0,
    picture: { hash, type: 'image/png' as const, base64: btoa(hash) },
  })),
  serial.map((n) => ({ type: 'removeItems' as const, ...seller, items: [at(n)] })),
)

function expectConsistent(tables: MemoryTables): void {
  const present = tables.all(items).filter(({ is_removed }) => !is_removed)
  const groups = tables.all(listings).map(({ handle, serials }) => {
    const members = present.filter(({ listing }) => listing?.handle === handle)
    expect(serials.toSorted()).toEqual(members.map((one) => one.serial).sort())
    expect(new Set(members.map((one) => JSON.stringify(sharedBy(one)))).size).toBe(1)
    const values = members.map(({ listing }) => optionsText(listing?.options ?? []))
    expect(new Set(values).size).toBe(members.length)
    return members[0] as ItemRow
  })
  const used = [...groups, ...present.filter(({ listing }) => !listing)].flatMap(
    (one) => one.pictures,
  )
  const counts = hashes.map((hash) => [hash, used.filter((one) => one === hash).length] as const)
  const stored = counts.filter(([, count]) => count > 0)
  expect(tables.all(pictureUses).map(({ hash, items }) => [hash, items])).toEqual(stored)
  expect(tables.all(pictures)).toHaveLength(stored.length)
  expect(tables.all(sellers)[0]?.picture_bytes ?? 0).toBe(used.join('').length)
  for (const { name, listing, sku, serial } of present) {
    if (listing) expect(name).toBe(variantName(listing.name, listing.options))
    const named = tables.all(skus).filter(({ item_id }) => item_id === itemId(2, serial))
    expect(named.map((row) => row.sku)).toEqual(sku === null ? [] : [sku])
  }
}

it('listings, SKUs and pictures stay consistent, and a refused entry changes nothing', async () => {
  const series = fc.array(anyCommand, { minLength: 20, maxLength: 40 })
  const check = fc.property(series, async (commands) => {
    const { tables, run } = shop()
    for (const command of commands) {
      const before = tables.contents()
      const outcome = await run(command)
      const { refused = [] } = outcome.ok ? (outcome.value as { refused?: unknown[] }) : {}
      if (refused.length > 0) expect(tables.contents()).toEqual(before)
      expectConsistent(tables)
    }
  })
  await fc.assert(check, { seed: 41, numRuns: 200 })
})
