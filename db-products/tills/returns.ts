/**
 * Voids and returns at the counter. The receipt decides: it has the prices, and it counts what has
 * come back, so no unit comes back twice, whatever a till has forgotten.
 */
import { backTo, type Places } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { addToItem } from '../items/stock.ts'
import { itemAt } from '../items/tables.ts'
import { shelfAt, storeAt, updateShelf } from '../stores/shelves.ts'
import { type ReceiptLine, reports, type ShelfKey } from '../stores/tables.ts'

type Return = {
  readonly kind: string
  readonly receipt?: { readonly number: number; readonly id: string } | undefined
  readonly lines: readonly {
    readonly itemId: { readonly serial: number }
    readonly quantity: number
    readonly isCounted?: boolean | undefined
  }[]
}

type Context = { readonly store_id: number; readonly tables: TableSession }

/**
 * Returns the lines that count, and whether the till has named more than the receipt had left.
 * `isAllCounted`: the till has sent a count in place of this report, which has moved its units.
 */
export async function takeReturn(
  { kind, receipt: named, lines }: Return,
  { store_id, tables, isAllCounted }: Context & { readonly isAllCounted: boolean },
): Promise<{ readonly lines: ReceiptLine[]; readonly isTooMuch: boolean }> {
  const receipt = named && (await tables.get(reports, { store_id, ...named }))
  if (receipt?.kind !== 'sale') return { lines: [], isTooMuch: true }
  const isVoid = kind === 'void'
  const wanted = new Map<number, number>()
  for (const { itemId, quantity } of lines) {
    wanted.set(itemId.serial, (wanted.get(itemId.serial) ?? 0) + quantity)
  }
  const [sold, back]: [ReceiptLine[], ReceiptLine[]] = [[], []]
  for (const line of receipt.sold) {
    const { from: _, returned = 0, isVoid: __, ...named } = line
    const [left, requested] = [line.quantity - returned, wanted.get(line.serial) ?? 0]
    const units = isVoid ? left : Math.min(left, requested)
    wanted.set(line.serial, requested - units)
    sold.push(
      units === 0 ? line : { ...line, returned: returned + units, ...(isVoid && { isVoid }) },
    )
    if (units === 0) continue
    back.push({ ...named, quantity: units })
    const isCounted =
      isAllCounted || lines.some((one) => one.itemId.serial === line.serial && one.isCounted)
    if (!line.isUnbooked) await putBack(line, { units, isVoid, isCounted }, { store_id, tables })
  }
  tables.put(reports, { ...receipt, sold })
  const isTooMuch = back.length === 0 || [...wanted.values()].some((units) => units > 0)
  return { lines: back, isTooMuch }
}

type Back = { readonly units: number; readonly isVoid: boolean; readonly isCounted: boolean }

async function putBack(line: ReceiptLine, back: Back, { store_id, tables }: Context) {
  const key: ShelfKey = { store_id, serial: line.serial }
  const { own, online } = await placesFor(line, back, tables)
  const shelf = await shelfAt(key, tables)
  // A count or a later sale may have found the units that never left.
  const isInDoubt =
    back.isVoid && !back.isCounted && shelf.corrected !== (line.from?.corrected ?? 0)
  const after = {
    own: shelf.own + own,
    online: shelf.online + online,
    sold: shelf.sold - back.units,
    corrected: shelf.corrected - (back.units - own - online),
    count_round: isInDoubt ? (await storeAt(store_id, tables)).count_round - 1 : shelf.count_round,
  }
  await updateShelf(key, () => after, tables)
  if (online > 0) await addToItem(line.serial, { forSale: online }, tables)
}

async function placesFor(line: ReceiptLine, back: Back, tables: TableSession): Promise<Places> {
  if (back.isCounted) return { own: 0, online: 0 }
  const { own, online } = backTo(line, back)
  // Only the till can still sell a removed item.
  const { is_removed } = await itemAt(line.serial, tables)
  return is_removed ? { own: own + online, online: 0 } : { own, online }
}
