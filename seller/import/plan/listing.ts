/** Plans the import of one listing, or of one single item. */
import { withDetails } from '../../../common/item-details.ts'
import { doubtFields, VARIANTS_MAX, variantName } from '../../../common/listings.ts'
import { plural } from '../../../common/plural.ts'
import type { ItemEdit, ItemRequest, CatalogueItem as OwnItem } from '../../api.ts'
import type { CatalogueItem as Line } from '../read/catalogue.ts'
import { excerpt } from '../read/report.ts'
import { type Change, ignoresListing, listingNameOf, ownChanges, sharedChanges } from './compare.ts'
import { isInDoubt, keepsOwnPrices, planDoubts } from './doubts.ts'
import type { Answers } from './gaps.ts'
import { derivedHandle, folded, lacksIdentity, type Matches } from './match.ts'
import { planOffer } from './offer.ts'
import { awaitedBy } from './stock.ts'
import type { NewItem, Plan, PlannedEdit, PlanOptions } from './types.ts'

type Context = Matches & {
  readonly lineOf: ReadonlyMap<OwnItem, Line>
  readonly answers: Answers
  readonly options: PlanOptions & { readonly defaultCategory: number }
  /** Those of the seller and of the file, and those that were derived so far. */
  readonly handles: Set<string | undefined>
  /** The seller's items that no line means, by the folded name of their listing. */
  readonly otherIds: ReadonlyMap<string, string>
}
type Lines = readonly [Line, ...Line[]]

/** Adds to `plan`. `handle` is the one that the items of these lines will have. */
export function planListing(
  lines: Lines,
  handle: string | undefined,
  context: Context,
  plan: Plan,
): void {
  const { itemOf, lineOf, listings } = context
  const [first] = lines
  const staying = (listings.get(handle ?? '') ?? []).filter(
    (item) => (lineOf.get(item)?.handle ?? handle) === handle,
  )
  const known = lines.flatMap((line) => itemOf.get(line) ?? [])
  // Items that join a listing take what it shares. So an item that is in it stands for all.
  const anchor = staying[0] ?? known[0]
  if (anchor !== undefined) planChanges(lines, anchor, staying.length + known.length, context, plan)
  for (const item of staying) {
    if (lineOf.has(item) || first.handle === undefined) continue
    const message = 'a variant that is not in the file stays in the shop'
    plan.notes.push({ kind: 'kept', line: first.line, message, value: excerpt(item.name) })
  }
  const present = context.options.update ? [...new Set([...staying, ...known])] : staying
  const newItems = planNewItems(lines, present, context, plan)
  const otherId = anchor === undefined ? context.otherIds.get(folded(first.name)) : undefined
  if (otherId !== undefined && newItems.length > 0) {
    const message = 'an item of the same name stays, and the line is added beside it'
    const value = `${excerpt(first.name)} (${otherId})`
    plan.notes.push({ kind: 'kept', line: first.line, message, value })
  }
  if (first.pictures !== undefined && (anchor !== undefined || newItems.length > 0)) {
    const { line, name, pictures: sources } = first
    plan.galleries.push({ line, name, sources, owner: anchor ?? newItems })
  }
}

function planChanges(lines: Lines, anchor: OwnItem, size: number, context: Context, plan: Plan) {
  const { itemOf, options } = context
  const edits = new Map<OwnItem, PlannedEdit>()
  const addEdit = ({ line }: Line, item: OwnItem, fields: ItemEdit, reach: number): void => {
    const earlier = edits.get(item) ?? { line, reach, edit: { id: item.id } }
    const edit = { ...earlier.edit, ...fields }
    edits.set(item, { ...earlier, edit, reach: Math.max(reach, earlier.reach) })
  }
  const add = (from: Line, item: OwnItem, name: string, changes: Change[], reach = 1): void => {
    for (const { edit, ...difference } of changes) {
      plan.differences.push({ line: from.line, id: item.id, name, ...difference })
      addEdit(from, item, edit, reach)
    }
  }
  const head = { ...lines[0], category: context.answers.categoryOf(lines[0], anchor) }
  add(head, anchor, listingNameOf(anchor), sharedChanges(head, anchor, options), size)
  const variants = lines.flatMap((line) => itemOf.get(line) ?? [])
  const keepsPrices = keepsOwnPrices(head, variants)
  if (keepsPrices) {
    const message = 'your variants keep their prices, because the file has only one for all'
    plan.notes.push({ kind: 'kept', line: head.line, message, value: excerpt(head.name) })
  }
  for (const line of lines) {
    const item = itemOf.get(line)
    if (item === undefined) continue
    plan.knownIds.push(item.id)
    const read = { ...line, quantity: quantityFor(line, item, context, plan) }
    const offer = planOffer(keepsPrices ? { ...read, price: undefined } : read, item, options, plan)
    if (Object.keys(offer).length > 0) addEdit(line, item, offer, 1)
    const own = ownChanges(line, item)
    const isPlacedAnew = own.some(({ edit }) => edit.handle !== undefined || edit.options)
    const leaving = context.listings.get(item.handle ?? '')?.length ?? 0
    add(line, item, item.name, own, isPlacedAnew ? size + leaving : 1)
    if (ignoresListing(line, item) && ![item.name, listingNameOf(item)].includes(line.name)) {
      const message = 'a variant keeps its name, because the line has no options'
      plan.notes.push({ kind: 'kept', line: line.line, message, value: excerpt(item.name) })
    }
  }
  if (options.update) plan.edits.push(...edits.values())
}

/** A draft that an import has made, and that still waits for its stock, counts as a new item. */
function quantityFor(
  line: Line,
  item: OwnItem,
  { answers }: Context,
  plan: Plan,
): number | undefined {
  const isWaiting = awaitedBy(item).includes('quantity') && !isInDoubt(line, 'quantity')
  if (!isWaiting || line.quantity !== undefined) return line.quantity
  const quantity = answers.quantityOf(line)
  if (quantity === undefined) {
    const message = 'still a draft, because the file has no count. Set its stock, and publish it'
    plan.notes.push({ kind: 'decide', line: line.line, message, value: excerpt(item.name) })
  }
  return quantity
}

/** `present`: the items that the listing has when the new ones arrive. */
function planNewItems(lines: Lines, present: readonly OwnItem[], context: Context, plan: Plan) {
  const { itemOf, lineOf, ambiguous, options } = context
  const optionNames = present
    .map((item) => (options.update && lineOf.get(item)?.options) || item.options || [])
    .filter(({ length }) => length > 0)
    .map((all) => all.map(({ name }) => name))
  const added: NewItem[] = []
  for (const line of lines) {
    if (itemOf.has(line)) continue
    const message =
      whyAmbiguous(ambiguous.get(line)) ??
      whyNoVariant(line, optionNames, present.length + added.length)
    const reach = added.length === 0 ? 1 + present.length : 1
    if (message !== undefined) {
      plan.problems.push({ line: line.line, message })
      continue
    }
    const subject = { name: variantName(line.name, line.options), item: undefined }
    const item = requestOf(planDoubts(line, subject, options, plan), context)
    added.push({ line: line.line, item, reach })
  }
  plan.newItems.push(...added)
  return added
}

function whyAmbiguous(items: readonly OwnItem[] | undefined): string | undefined {
  if (items === undefined) return undefined
  const ids = items.slice(0, 3).map(({ id }) => id)
  const which = `${plural(items.length, 'item')} ${ids.join(', ')}`
  return `has the name of your ${which}, and it is not clear which line means which. To change an item, edit an export. To add another one, give the line an sku`
}

/** The server checks the same. It is checked here for the dry run. */
function whyNoVariant({ options }: Line, taken: readonly string[][], size: number) {
  if (size >= VARIANTS_MAX) return `handle has ${VARIANTS_MAX} variants already, which is the limit`
  const fits = (some: readonly string[]): boolean =>
    some.length === options.length && options.every(({ name }) => some.includes(name))
  const [names] = taken
  return names === undefined || taken.some(fits)
    ? undefined
    : `options must be those of the listing: ${names.join(', ')}`
}

function requestOf(line: Line, { options: market, handles, answers }: Context): ItemRequest {
  const { name, sku, options, keywords = [], condition = 'new', doubts } = line
  const quantity =
    answers.quantityOf(line) ?? line.quantity ?? (isInDoubt(line, 'quantity') ? 0 : 1)
  const awaited = line.isDraft ? [] : doubtFields.filter((field) => isInDoubt(line, field))
  const handle = lacksIdentity(line) ? takeHandle(derivedHandle(line), handles) : line.handle
  return {
    name,
    keywords,
    condition,
    quantity,
    category: answers.categoryOf(line) ?? market.defaultCategory,
    price: { amount: line.price, currency: market.currency },
    ...withDetails(null, line.details),
    ...(sku && { sku }),
    ...(handle && { handle }),
    ...(options.length > 0 && { options }),
    ...((line.isDraft || doubts) && { isDraft: true }),
    countId: line.fingerprint,
    imported: { file: line.fingerprint, quantities: [quantity], doubts: awaited },
  }
}

function takeHandle(wanted: string, taken: Context['handles']): string {
  let handle = wanted
  for (let number = 2; taken.has(handle); number += 1) handle = `${wanted}-${number}`
  taken.add(handle)
  return handle
}
