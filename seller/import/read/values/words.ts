/** The words that files use for a status, for stock, for a condition and for a total. */
import { type Layout, no, yes } from '../layouts/layout.ts'

export const listOf = (words: string): string[] => words.trim().split(/,\s+/)

/** In small letters, and without accents. */
export function folded(text: string): string {
  return text.normalize('NFKD').toLowerCase().replace(/\p{M}/gu, '').replaceAll('ß', 'ss')
}

const anyOf = (words: string): RegExp =>
  new RegExp(`^(${listOf(words).join('|').replaceAll(' ', '[ _-]?')})$`, 'i')

const notForSale = anyOf(`drafts?, archived?, inactive, disabled, deactivated, hidden, private,
  unpublished, not published, not active, not visible, invisible, not for sale, unlisted, delisted,
  offline, pending, pending review, in review, proposed, rejected, scheduled, staging, paused,
  on hold, suspended, discontinued, retired, obsolete, deleted, removed, trash, trashed, ended,
  expired, closed, -1, entwurf, archiviert, inaktiv, brouillon, archivé, borrador, archivado,
  incomplete, deaktiviert, versteckt, inactif, désactivé, masqué, inactivo, oculto, descatalogado,
  bozza, archiviato, inattivo, nascosto, concept, gearchiveerd, inactief, verborgen, rascunho,
  arquivado, inativo`)
const forSale = anyOf(`active, published, publish, enabled, visible, public, live, online, listed,
  for sale, on sale, new, ok, aktiv, actif, activo, attivo, actief, ativo, veröffentlicht, publié,
  publicado, pubblicato, gepubliceerd`)
const soldOut = anyOf(`out of stock, sold out, sold, no stock, not in stock, not stocked, oos,
  unavailable, not available, none, pre order, back order, on back order, back ordered, ausverkauft,
  nicht vorrätig, nicht auf lager, nicht verfügbar, épuisé, rupture, rupture de stock, indisponible,
  agotado, sin stock, no disponible, esaurito, non disponibile, uitverkocht, niet op voorraad,
  esgotado, sem estoque, indisponível`)
const inStock = anyOf(`in stock, available, low stock, limited availability, available for order,
  unlimited, infinite, vorrätig, auf lager, verfügbar, en stock, disponible, disponibile,
  op voorraad, em estoque, disponível`)
const soldAhead = anyOf('continue, notify, allow pre order, pre order, back order, on back order')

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

/** Whether the cell says that buyers may order what is not in stock. */
export const isSoldAhead = (cell: string): boolean => soldAhead.test(cell)

/** `kg`, `per 100 g`. */
export const isMeasure = (text: string): boolean =>
  /(?<![\p{L}'’])(k?g|kilo\w*|gram\w*|lbs?|pound|oz|ounce|m?l|lit(re|er)s?|m|met(re|er)s?|foot|yard)(?![\p{L}'’])/iu.test(
    text,
  )

const used =
  /used|pre.?(owned|loved)|second.?hand|refurb|renewed|remanufactured|like.new|as new|vintage|for parts|good|acceptable|fair|excellent|graded|worn|gebraucht|occasion|usado|usato|gebruikt/i

export function conditionOf(cell: string, layout: Layout): 'new' | 'used' | undefined {
  if (layout.conditionCodes?.new.test(cell)) return 'new'
  if (layout.conditionCodes?.used.test(cell)) return 'used'
  if (/^((brand.?)?new|unused|nwo?t|neu|neuf|nuevo|nuovo|nieuw|novo|open box)(\b|_)/i.test(cell))
    return 'new'
  if (/^((never|not) |un)(worn|used|opened)\b/i.test(cell)) return 'new'
  return used.test(cell) ? 'used' : undefined
}

const total = `(grand |sub.?|overall )?(totals?|sum)|(gesamt|zwischen)?summe|gesamt|insgesamt|totale|totaal|somme|suma|итого|合計|合计`
const ofWhat = String.raw`all|of|value|price|stock|items?|products?|amount|sum|qty|quantity|units|inventory|general|général|\d+|\(.*\)`
const totalLabel = new RegExp(`^(${total})(:? (${ofWhat}))* ?:?$`, 'iu')

/** `Total` and `Total (12 items):`, but not `Total Eclipse`. */
export function isTotalLabel(cell: string): boolean {
  return cell.length < 60 && totalLabel.test(cell.trim())
}

/** What people and programs write for "no value". */
export function isPlaceholder(cell: string): boolean {
  return /^(-+|–|—|#?n\/a|null|nan|does not apply|no_selection)$/i.test(cell)
}
