/** The words that files use for a status, for stock, for a condition and for a total. */
import { type Layout, no, yes } from '../layouts/layout.ts'

const anyOf = (words: string): RegExp =>
  new RegExp(`^(${words.trim().split(/,\s+/).join('|').replaceAll(' ', '[ _-]?')})$`, 'i')

const notForSale = anyOf(`drafts?, archived?, inactive, disabled, deactivated, hidden, private,
  unpublished, not published, not active, not visible, invisible, not for sale, unlisted, delisted,
  offline, pending, pending review, in review, proposed, rejected, scheduled, staging, paused,
  on hold, suspended, discontinued, retired, obsolete, deleted, removed, trash, trashed, ended,
  expired, closed, -1, entwurf, archiviert, inaktiv, brouillon, archivé, borrador, archivado`)
const forSale = anyOf(`active, published, publish, enabled, visible, public, live, online, listed,
  for sale, on sale, new, ok, aktiv, actif, activo`)
const soldOut = anyOf(`out of stock, sold out, sold, no stock, not in stock, oos, unavailable,
  not available, none, pre order, back order, on back order, back ordered, ausverkauft`)
const inStock = anyOf(`in stock, available, low stock, limited availability, available for order,
  unlimited`)

export type Status = 'for sale' | 'not for sale' | 'sold out'

export function statusOf(cell: string): Status | undefined {
  if (notForSale.test(cell) || no.test(cell)) return 'not for sale'
  if (soldOut.test(cell)) return 'sold out'
  return forSale.test(cell) || inStock.test(cell) || yes.test(cell) ? 'for sale' : undefined
}

/** What a word in a column of stock says. Undefined: it is no such word. */
export function isInStock(cell: string): boolean | undefined {
  if (soldOut.test(cell) || no.test(cell) || /^discontinued$/i.test(cell)) return false
  return inStock.test(cell) || yes.test(cell) ? true : undefined
}

const used =
  /used|pre.?(owned|loved)|second.?hand|refurb|renewed|remanufactured|like.new|as new|vintage|for parts|good|acceptable|fair|excellent|graded|worn|gebraucht|occasion|usado/i

export function conditionOf(cell: string, layout: Layout): 'new' | 'used' | undefined {
  if (layout.conditionCodes?.new.test(cell)) return 'new'
  if (layout.conditionCodes?.used.test(cell)) return 'used'
  if (/^((brand.?)?new|unused|nwo?t|neu|neuf|nuevo|open box)(\b|_)/i.test(cell)) return 'new'
  if (/^((never|not) |un)(worn|used|opened)\b/i.test(cell)) return 'new'
  return used.test(cell) ? 'used' : undefined
}

const total = `(grand |sub.?|overall )?(totals?|sum)|(gesamt|zwischen)?summe|gesamt|insgesamt|totale|totaal|somme|suma|итого|合計|合计`
const ofWhat = String.raw`all|of|value|price|stock|items?|products?|amount|sum|qty|quantity|units|inventory|general|général|\d+|\(.*\)`
const totalLabel = new RegExp(`^(${total})(:? (${ofWhat}))* ?:?$`, 'iu')

/** `Total` and `Total (12 items):`, but not `Total Eclipse`. */
export function isTotalLabel(cell: string): boolean {
  return cell.length < 60 && totalLabel.test(cell)
}

/** What people and programs write for "no value". */
export function isPlaceholder(cell: string): boolean {
  return /^(-+|–|—|#?n\/a|null|nan|does not apply|no_selection)$/i.test(cell)
}
