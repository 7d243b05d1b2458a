/** Sellers with more items than one command marks. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { MemoryTables } from '../../replication/state-machine/memory-tables.fixture.ts'
import { apply } from '../calls.fixture.ts'
import { sellers } from '../sellers/tables.ts'
import { asMarked, markingsIn } from './hidden.ts'
import { MARKED_AT_ONCE, markMoreItems } from './marking.ts'
import { items, markings } from './tables.ts'

const shoe = { name: 'Shoe', category: 0, keywords: [], price: 1, quantity: 9 }
const ITEMS = 4 * MARKED_AT_ONCE + 2

const newTables = (): MemoryTables => {
  const tables: MemoryTables = new MemoryTables((_sql, [id, after]) => ({
    rows: tables
      .all(items)
      .filter(({ seller_id, serial }) => seller_id === id && serial > Number(after))
      .sort((a, b) => a.serial - b.serial)
      .slice(0, MARKED_AT_ONCE),
  }))
  return tables
}

const putUp = (sellerId: number, tables: MemoryTables) =>
  apply({ type: 'createItem', sellerId, condition: 'new', ...shoe }, tables, 1)

/** Sellers 1 and 2 each have one item more than two steps mark. */
const filled = newTables()
for (let n = 0; n < ITEMS; n += 1) await putUp(1 + (n % 2), filled)

function market(): MemoryTables {
  const tables = newTables()
  tables.copyFrom(filled)
  return tables
}

it('the last item cannot be reserved at once, although each step marks only some', async () => {
  const tables = market()
  const marked = (): number => tables.all(items).filter(({ hidden }) => hidden).length
  await apply({ type: 'closeSeller', sellerId: 2 }, tables, 1)
  const lines = [{ item: { category: 0, serial: ITEMS }, quantity: 1, ceiling: 1 }]
  const purchase = { purchaseId: 'p', buyerId: 1, currency: 'USD', lines }
  expect(await apply({ type: 'reserve', ...purchase }, tables, 1)).toMatchObject({
    code: 'OUT_OF_STOCK',
  })
  expect(marked()).toBe(MARKED_AT_ONCE)
  expect([await markMoreItems(tables), marked()]).toEqual(['more', 2 * MARKED_AT_ONCE])
  expect([await markMoreItems(tables), marked()]).toEqual(['done', ITEMS / 2])
  expect(tables.all(markings)).toEqual([])
})

it('the note of a holiday goes with its seller, and no later one is stored', async () => {
  const tables = market()
  const leave = () =>
    apply({ type: 'setHoliday', sellerId: 2, holiday: { note: 'Ann' } }, tables, 1)
  const notes = () => tables.all(sellers).flatMap(({ holiday }) => holiday ?? [])
  expect([await leave(), notes()]).toEqual([{ ok: true, value: {} }, [{ note: 'Ann' }]])
  await apply({ type: 'closeSeller', sellerId: 2 }, tables, 1)
  await leave()
  expect(notes()).toEqual([])
})

it('needs no SQL while there is nothing to mark', async () => {
  expect(await markMoreItems(new MemoryTables())).toBe('done')
})

const sellerId = fc.constantFrom(1, 2)
const serial = fc.constantFrom(1, 2, ITEMS / 2, ITEMS - 1, ITEMS)
const action = fc.oneof(
  fc.record({ is: fc.constant('standing' as const), sellerId, isSuspended: fc.boolean() }),
  fc.record({ is: fc.constant('hiding' as const), serial, isHidden: fc.boolean() }),
  fc.record({ is: fc.constant('holiday' as const), sellerId, isAway: fc.boolean() }),
  fc.record({ is: fc.constant('draft' as const), serial, isDraft: fc.boolean() }),
  fc.record({ is: fc.constant('adding' as const), sellerId }),
  fc.record({ is: fc.constant('step' as const) }),
)

it('whatever happens between the steps, exactly the right items are hidden, and then marked', async () => {
  const property = fc.property(
    fc.array(action, { minLength: 12, maxLength: 16 }),
    async (actions) => {
      const tables = market()
      const suspended = new Map<number, boolean>()
      const hidden = new Map<number, boolean>()
      const away = new Map<number, boolean>()
      const drafts = new Map<number, boolean>()
      const wrong = async () => {
        const due = await markingsIn(tables)
        return tables.all(items).filter((item) => {
          const { seller_id, serial } = item
          const causes = {
            item: hidden.get(serial),
            seller: suspended.get(seller_id),
            draft: drafts.get(serial),
            holiday: away.get(seller_id),
          }
          const [first] = Object.entries(causes).find(([, applies]) => applies) ?? []
          const mark = asMarked(item, due).hidden
          return mark?.by !== first || Boolean(mark?.isDraft) !== Boolean(causes.draft)
        })
      }
      for (const [n, one] of actions.entries()) {
        if (one.is === 'standing') {
          suspended.set(one.sellerId, one.isSuspended)
          await apply({ type: 'setSellerStanding', ...one, revision: n + 1 }, tables, 1)
        } else if (one.is === 'hiding') {
          hidden.set(one.serial, one.isHidden)
          const item = { category: 0, serial: one.serial }
          await apply({ type: 'setItemHidden', ...one, item, reason: 'A fake' }, tables, 1)
        } else if (one.is === 'holiday') {
          away.set(one.sellerId, one.isAway)
          const holiday = one.isAway ? { note: '' } : undefined
          await apply({ type: 'setHoliday', sellerId: one.sellerId, holiday }, tables, 1)
        } else if (one.is === 'draft') {
          drafts.set(one.serial, one.isDraft)
          const edits = [{ item: { category: 0, serial: one.serial }, isDraft: one.isDraft }]
          const editor = { sellerId: 2 - (one.serial % 2), picturesMaxBytes: 0 }
          await apply({ type: 'editItems', ...editor, edits }, tables, 1)
        } else if (one.is === 'adding') await putUp(one.sellerId, tables)
        else await markMoreItems(tables)
        expect(await wrong()).toEqual([])
      }
      for (let step = 0; step < 4; step += 1) await markMoreItems(tables)
      expect([tables.all(markings), await wrong()]).toEqual([[], []])
    },
  )
  await fc.assert(property, { seed: 1, numRuns: 15 })
})
