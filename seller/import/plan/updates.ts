/** Plans the import of a list without names, which changes only prices and stock. */
import { groupBy } from '../../../common/group-by.ts'
import { VARIANTS_MAX } from '../../../common/listings.ts'
import { isSpoiltCopy } from '../../../common/spreadsheet.ts'
import type { ItemEdit, CatalogueItem as OwnItem } from '../../api.ts'
import type { Update } from '../read/catalogue.ts'
import { excerpt } from '../read/report.ts'
import { Kinship, whyUnclear } from './spoilt-codes.ts'
import { planOffer } from './offer.ts'
import type { FileOptions, Plan } from './types.ts'
import { keeper } from './whole-codes.ts'

const keys = ['sku', 'id', 'barcode'] as const
type Found = { readonly item: OwnItem; readonly key: (typeof keys)[number] }

/** Adds to `plan`. */
export function planUpdates(
  updates: readonly Update[],
  own: readonly OwnItem[],
  options: FileOptions,
  plan: Plan,
): void {
  if (updates.length === 0) return
  const find = finder(updates, own)
  const known = updates.flatMap((update) => {
    const found = find(update)
    if (typeof found !== 'string') return { ...found, update }
    plan.problems.push({ line: update.line, message: found })
    return []
  })
  for (const [item, rows] of groupBy(known, ({ item }) => item)) {
    const [{ update: first, key }] = rows
    // Such as the stock of two places. Neither the first, the last nor their sum is surely right.
    if (
      rows.some(({ update }) => update.price !== first.price || update.quantity !== first.quantity)
    ) {
      const message = `gives "${excerpt(item.name)}" other values than another line. Keep only one`
      for (const { update } of rows) plan.problems.push({ line: update.line, message })
      continue
    }
    plan.knownIds.push(item.id)
    const edit = {
      ...planOffer(first, item, options, plan),
      ...planWholeCode(first, { item, key }, plan),
    }
    if (options.update && Object.keys(edit).length > 0) {
      plan.edits.push({ line: first.line, reach: 1, edit: { id: item.id, ...edit } })
    }
  }
}

/** If the row's code or the item's is a spoilt copy of the other, the item gets the whole one. */
function planWholeCode(update: Update, { item, key: field }: Found, plan: Plan): ItemEdit {
  const { line, [field]: inFile = '' } = update
  const { id, name, [field]: inShop = '' } = item
  const isKept = keeper(line, plan.notes)(field, inFile, inShop) === inShop
  if (isKept || field === 'id' || !isSpoiltCopy(inShop, inFile)) return {}
  plan.differences.push({ line, id, name, field, inShop, inFile })
  return { [field]: inFile }
}

/** Returns a function that gives a row's item, or its problem. An item with another SKU never fits. */
function finder(updates: readonly Update[], own: readonly OwnItem[]) {
  const kinship = new Kinship(updates, own)
  const ways = keys.map((key) => ({
    key,
    index: groupBy(own, (item) => item[key] || undefined),
    findings: kinship.find(key, updates, own),
  }))
  return (update: Update): Found | string => {
    for (const { key, index, findings } of ways) {
      if (findings.get(update)?.isDistrusted) continue
      const withCode = index.get(update[key] ?? '') ?? []
      // A barcode that so many items share is a placeholder, and the SKU must decide.
      if (update.sku && withCode.length > VARIANTS_MAX) continue
      const items = withCode.filter(({ sku }) => !kinship.disagree('sku', update.sku, sku))
      if (items.length > 1) {
        return `${items.length} of your items have the barcode "${excerpt(update[key] ?? '')}". Use SKUs`
      }
      if (items[0]) return { item: items[0], key }
    }
    for (const { key, findings } of ways) {
      const item = findings.get(update)?.item
      if (item) return { item, key }
    }
    const [finding] = ways.flatMap(({ findings }) => findings.get(update) ?? [])
    if (finding) return whyUnclear(finding)
    const { sku, id, barcode = '' } = update
    const [noun, code] = sku ? ['SKU', sku] : id ? ['id', id] : ['barcode', barcode]
    return `you have no item with the ${noun} "${excerpt(code)}"`
  }
}
