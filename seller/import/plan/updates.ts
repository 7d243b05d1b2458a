/** Plans the import of a list without names, which changes only prices and stock. */
import { groupByKnown } from '../../../common/group-by.ts'
import { haveSameValues, VARIANTS_MAX } from '../../../common/listings.ts'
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
  const known = updates.flatMap((update) => {
    const found = find(update)
    if (typeof found !== 'string') return { item: found, update }
    plan.problems.push({ line: update.line, message: found })
    return []
  })
  for (const [item, rows] of Map.groupBy(known, ({ item }) => item)) {
    const [{ update: first }] = rows
    // Such as the stock of two places. Neither the first, the last nor their sum is surely right.
    const differs = ({ price, quantity }: Update) => price !== first.price || quantity !== undefined
    if (rows.length > 1 && rows.some(({ update }) => differs(update))) {
      const message = `is not the only line for "${excerpt(item.name)}". Keep one of them`
      for (const { update } of rows) plan.problems.push({ line: update.line, message })
      continue
    }
    plan.knownIds.push(item.id)
    const edit = planOffer(first, item, options, plan)
    if (options.update && Object.keys(edit).length > 0) {
      plan.edits.push({ line: first.line, reach: 1, edit: { id: item.id, ...edit } })
    }
  }
}

const keys = ['sku', 'id', 'barcode', 'handle'] as const

/** Returns a function that gives a row's item, or its problem. An item with another SKU never fits. */
function finder(own: readonly OwnItem[]): (update: Update) => OwnItem | string {
  const ways = keys.map((key) => ({
    key,
    index: groupByKnown(own, (item) => item[key] || undefined),
  }))
  return (update) => {
    const { sku, options = [] } = update
    for (const { key, index } of ways) {
      const withCode = index.get(update[key] ?? '') ?? []
      // A barcode that so many items share is a placeholder, and the SKU must decide.
      if (sku && withCode.length > VARIANTS_MAX) continue
      const items = withCode
        .filter((one) => !sku || !one.sku || one.sku === sku)
        .filter((one) => key !== 'handle' || haveSameValues(one.options ?? [], options))
      if (items.length > 1) {
        return `${items.length} of your items have the ${key} "${excerpt(update[key] ?? '')}". Use SKUs`
      }
      if (items[0]) return items[0]
    }
    const key = keys.find((one) => update[one]) ?? 'sku'
    const noun = { sku: 'SKU', id: 'id', barcode: 'barcode', handle: 'options and the handle' }[key]
    return `you have no item with the ${noun} "${excerpt(update[key] ?? '')}"`
  }
}
