/** Plans the import of a list without names, which changes only prices and stock. */
import { groupBy } from '../../../common/group-by.ts'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import type { Update } from '../read/catalogue.ts'
import { excerpt } from '../read/report.ts'
import { planOffer } from './offer.ts'
import type { Plan, PlanOptions } from './types.ts'

/** Adds to `plan`. */
export function planUpdates(
  updates: readonly Update[],
  own: readonly OwnItem[],
  options: PlanOptions,
  plan: Plan,
): void {
  if (updates.length === 0) return
  const find = finder(own)
  const byItem = groupBy(updates, (update) => {
    const items = find(update)
    if (items.length === 1) return items[0]
    plan.problems.push({ line: update.line, message: whyNotFound(update, items.length) })
    return undefined
  })
  for (const [item, rows] of byItem) {
    const [first] = rows
    // Such as the stock of two places. Neither the first, the last nor their sum is surely right.
    if (rows.some(({ price, quantity }) => price !== first.price || quantity !== first.quantity)) {
      const message = `gives "${excerpt(item.name)}" other values than another line. Keep only one`
      for (const { line } of rows) plan.problems.push({ line, message })
      continue
    }
    plan.knownIds.push(item.id)
    const edit = planOffer(first, item, options, plan)
    if (options.update && Object.keys(edit).length > 0) {
      plan.edits.push({ line: first.line, reach: 1, edit: { id: item.id, ...edit } })
    }
  }
}

/** The items that a row may mean. An item with another SKU is never meant. */
function finder(own: readonly OwnItem[]): (update: Update) => readonly OwnItem[] {
  const indexes = (['sku', 'id', 'barcode'] as const).map(
    (key) => [key, groupBy(own, (item) => item[key] || undefined)] as const,
  )
  return (update) => {
    const fits = ({ sku }: OwnItem): boolean => !sku || !update.sku || sku === update.sku
    const found = indexes.map(([key, index]) => index.get(update[key] ?? '')?.filter(fits) ?? [])
    return found.find(({ length }) => length > 0) ?? []
  }
}

function whyNotFound({ sku, id, barcode = '' }: Update, count: number): string {
  if (count > 1) return `${count} of your items have the barcode "${excerpt(barcode)}". Use SKUs`
  const [key, value] = sku ? ['SKU', sku] : id ? ['id', id] : ['barcode', barcode]
  return `you have no item with the ${key} "${excerpt(value)}"`
}
