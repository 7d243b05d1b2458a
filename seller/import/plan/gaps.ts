/** Fills what a file leaves open with the seller's answers: its own categories, and its counts. */
import { groupByKnown } from '../../../common/group-by.ts'
import { DEFAULT_CATEGORY } from '../../../common/listings.ts'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import type { CatalogueItem as Line, Note } from '../read/catalogue.ts'
import { excerpt } from '../read/report.ts'
import { categoryText } from './compare.ts'
import { folded, type Matches } from './match.ts'
import type { Gaps, Plan, PlanOptions } from './types.ts'

export const noGaps: Gaps = { categories: [], uncategorised: 0, uncounted: 0 }

/** A quantity in doubt is no gap: the file may well have one. */
const lacksCount = ({ quantity, isUncounted, doubts = [] }: Line): boolean =>
  (quantity === undefined || (quantity === 0 && isUncounted === true)) &&
  !doubts.some(({ field }) => field === 'quantity')

/** An item that the seller has sorted already keeps its category, whatever the answer is. */
const isUnsorted = (item: OwnItem | undefined): boolean =>
  item === undefined || item.category === DEFAULT_CATEGORY

export class Answers {
  readonly #options: PlanOptions
  readonly #categories: ReadonlyMap<string, number>

  constructor(options: PlanOptions) {
    this.#options = options
    const entries = Object.entries(options.categories ?? {})
    this.#categories = new Map(entries.map(([name, category]) => [folded(name), category]))
  }

  /** From the file, or else from an answer. `item` is the seller's item that the line means. */
  categoryOf({ category, ownCategory }: Line, item?: OwnItem): number | undefined {
    if (ownCategory === undefined || !isUnsorted(item)) return category
    return this.#categories.get(folded(ownCategory))
  }

  /** For a new item. Undefined: the line has a count, or there is no answer. */
  quantityOf(line: Line): number | undefined {
    return lacksCount(line) ? this.#options.defaultQuantity : undefined
  }

  gapsOf(lines: readonly Line[], { itemOf, listings }: Matches, { newItems }: Plan): Gaps {
    const newLines = new Set(newItems.map(({ line }) => line))
    const added = lines.filter((line) => !itemOf.has(line) && newLines.has(line.line))
    // A new variant takes the category of its listing.
    const anchorOf = (line: Line): OwnItem | undefined =>
      itemOf.get(line) ?? (line.handle ? listings.get(line.handle)?.[0] : undefined)
    const open = [...added, ...itemOf.keys()].filter((line) => isUnsorted(anchorOf(line)))
    const categories = [
      ...groupByKnown(open, ({ ownCategory }) => ownCategory && folded(ownCategory)),
    ]
      .map(([key, [{ ownCategory: name = '' }, ...others]]) => ({
        name,
        items: 1 + others.length,
        category: this.#categories.get(key),
      }))
      .sort((a, b) => b.items - a.items)
    const isUncategorised = (line: Line): boolean =>
      anchorOf(line) === undefined && this.categoryOf(line) === undefined
    return {
      categories,
      uncategorised: added.filter(isUncategorised).length,
      uncounted: added.filter(lacksCount).length,
    }
  }

  /** The notes of a file, without those that ask for what is answered. */
  withoutAnswered(notes: readonly Note[], lines: readonly Line[], { itemOf }: Matches): Note[] {
    const counted = lines.filter((line) => !itemOf.has(line) && this.quantityOf(line) !== undefined)
    const countedLines = new Set(counted.map(({ line }) => line))
    // A note has only the start of a long category, and its line may be a parent row without an item.
    const byNumber = new Map(lines.map((line) => [line.line, line]))
    const byCategory = new Map(lines.map((line) => [excerpt(line.ownCategory ?? ''), line]))
    return notes.flatMap((note): Note | [] => {
      const { kind, field, line = 0, value = '' } = note
      if (kind === 'decide' && field === 'quantity' && countedLines.has(line)) return []
      if (kind !== 'default' || field !== 'category' || value === '') return note
      const meant = byNumber.get(line) ?? byCategory.get(value)
      const category = meant?.ownCategory === undefined ? undefined : this.categoryOf(meant)
      if (category === undefined) return note
      const message = `category taken as ${categoryText(category, this.#options)}, except for items that you have sorted already`
      return { ...note, kind: 'changed', message }
    })
  }
}
