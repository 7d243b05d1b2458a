/** Plans an existing item's price, stock and status. A doubt changes no price and raises no stock. */
import type { ItemEdit, CatalogueItem as OwnItem } from '../../api.ts'
import type { CatalogueItem as Line, Update } from '../read/catalogue.ts'
import { excerpt } from '../read/report.ts'
import { type Change, priceChanges } from './compare.ts'
import { isInDoubt, planDoubts } from './doubts.ts'
import { awaitedBy, countOf, readMark, recountOf } from './stock.ts'
import type { Plan, PlanOptions, Remark } from './types.ts'

/** A line of a catalogue, or of a list without names. */
type Offer = Update & Pick<Line, 'exported' | 'isDraft' | 'isUncounted'>

/** Adds the differences and remarks to `plan`. Returns what an update sends, which may be nothing. */
export function planOffer(read: Offer, item: OwnItem, options: PlanOptions, plan: Plan): ItemEdit {
  const { id, name } = item
  const offer = planDoubts(read, { name, item }, options, plan)
  const { line } = offer
  const remark = (kind: Remark['kind'], message: string): void => {
    plan.notes.push({ kind, line, message, value: excerpt(name) })
  }

  const changes = isInDoubt(offer, 'price') ? [] : priceChanges(offer.price, item, options)
  let { count, needed, repeat } = isInDoubt(offer, 'quantity')
    ? {}
    : recountOf(offer, item, options)
  const counted = { line, id, name, inFile: offer.quantity ?? 0 }
  if (options.update && needed) plan.needed.push({ ...counted, ...needed })
  if (options.update && repeat) plan.repeats.push({ ...counted, inShop: item.warehouse, ...repeat })
  // Without `update`, nothing is asked. So she must see that the quantity differs.
  const isUnasked = !options.update && repeat?.isOpen
  if (count?.change || isUnasked) {
    const units = isUnasked ? counted.inFile : item.warehouse - item.owed + (count?.change ?? 0)
    const [inShop, inFile] = [String(item.warehouse), String(Math.max(0, units))]
    if (inShop !== inFile) changes.push({ field: 'quantity', inShop, inFile, edit: {} })
    if (units < 0 && options.subtractsOpenUnits) remark('decide', tooFewUnits)
  }

  const status = statusOf(offer, item, options)
  // Publishing ends the item's doubts, and Undo brings them back with the earlier count.
  if (status === 'publish' && awaitedBy(item).length > 0) count ??= countOf(item, read.fingerprint)
  if (status === 'publish' || status === 'take off sale') changes.push(statusChanges[status])
  if (status === 'cleared') plan.clearedIds.push(id)
  if (status === 'outdated') remark('decide', outdatedStatus)
  if (status === 'own draft') remark('kept', 'you have taken it off sale, so it stays a draft')

  for (const { edit: _, ...one } of changes) plan.differences.push({ line, id, name, ...one })
  return Object.assign({}, ...changes.map(({ edit }) => edit), count && { count })
}

const tooFewUnits =
  'open orders need more units than there are, so none is for sale. Get more, or cancel an order'
const outdatedStatus =
  'a draft stays one, because it has changed since this export. To sell it, publish it'

const statusChanges = {
  publish: { field: 'status', inShop: 'draft', inFile: 'active', edit: { isDraft: false } },
  'take off sale': { field: 'status', inShop: 'active', inFile: 'draft', edit: { isDraft: true } },
} satisfies Record<string, Change>

type Status = keyof typeof statusChanges | 'cleared' | 'outdated' | 'own draft' | 'stays'

/** A draft goes on sale only on the seller's word: with `publish`, or by editing an export. */
function statusOf(offer: Offer, item: OwnItem, { publish }: PlanOptions): Status {
  const read = readMark(offer.exported, item)
  const mark = typeof read === 'object' ? read : undefined
  // What was exported as a draft may have been published since.
  if (!item.isDraft) return offer.isDraft && !mark?.isDraft ? 'take off sale' : 'stays'
  if (offer.isDraft || offer.doubts) return 'stays'
  if (offer.isDraft === false) {
    // Only if the item is as it was exported, we know that the seller has edited the cell.
    return mark?.version === item.version ? 'publish' : 'outdated'
  }
  const awaited = awaitedBy(item)
  if (awaited.length === 0) return 'own draft'
  if (awaited.some((field) => offer[field] === undefined)) return 'stays'
  return publish ? 'publish' : 'cleared'
}
