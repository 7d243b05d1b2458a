/** The plan of an import: what it puts up and edits, and what it has to say about the file. */
import type { BatchEdit, ItemRequest, CatalogueItem as OwnItem } from '../../api.ts'
import type { Doubt, Note, PriceQuestion, Problem } from '../read/catalogue.ts'
import type { Market } from './compare.ts'

export type PlanOptions = Market & {
  /** Whether items that the seller has take what the file says. */
  readonly update: boolean
  /** With `update`: whether drafts that an import has made go on sale once their doubts are gone. */
  readonly publish?: boolean | undefined
  /** For new items whose line names none. */
  readonly defaultCategory?: number | undefined
  /** From a category of the file's own, in any case, to the marketplace's. */
  readonly categories?: Readonly<Record<string, number>> | undefined
  /** For new items whose line has no count. It never refills an item that is on sale. */
  readonly defaultQuantity?: number | undefined
  /** The questions that the seller has confirmed for this very file. */
  readonly confirmed?: readonly PriceQuestion[] | undefined
  /** By item id, the units that are sold but still lie in the warehouse. */
  readonly openUnits?: ReadonlyMap<string, number> | undefined
  /** Whether the file's counts include `openUnits`. Until that is answered, they are subtracted. */
  readonly subtractsOpenUnits?: boolean | undefined
  /** Whether quantities that items have had before are counted anew, in a file that is not the last. */
  readonly isNewCount?: boolean | undefined
  /** The file is a new count, even if it is the same as the last one. */
  readonly countsAgain?: boolean | undefined
}

/** A quantity of the file. `isOpen`: the stock may be too low until the seller answers. */
type Counted = Pick<Difference, 'line' | 'id' | 'name'> & {
  readonly inFile: number
  readonly isOpen: boolean
}

/** It may include units which open orders need. */
export type NeededUnits = Counted & { readonly needed: number; readonly isSubtracted: boolean }

/** It may have been imported before, and the stock differs from it. */
export type Repeat = Counted & {
  readonly inShop: number
  readonly isSameFile: boolean
  readonly isTaken: boolean
}

/** What the file leaves open, and the seller can answer once for all of its items. */
export type Gaps = {
  /**
   * The file's own categories that an answer would affect, the largest first. `category` is the
   * answer, if there is one.
   */
  readonly categories: readonly {
    readonly name: string
    readonly items: number
    readonly category?: number | undefined
  }[]
  /** New items that get the default category, because neither the file nor an answer names one. */
  readonly uncategorised: number
  /** New items whose line has no count. They get `defaultQuantity`, if there is one. */
  readonly uncounted: number
}

/** What `update` changes, or would change. Values are written for people. */
export type Difference = {
  readonly line: number
  readonly id: string
  readonly name: string
  readonly field: string
  readonly inShop: string
  readonly inFile: string
}

/** `kept`: something of the seller's stays, although the file suggests otherwise. */
export type Remark = Omit<Note, 'kind'> & { readonly kind: Note['kind'] | 'kept' }

export type LineDoubt = Doubt & {
  readonly line: number
  readonly name: string
  /** The values in question, such as `6.00 USD → 650.00 USD`. */
  readonly values?: string | undefined
  /**
   * - `draft`: the item is new, or is the draft of an earlier import
   * - `kept`: it keeps its own value
   * - `left out`: the servers have refused the draft
   */
  readonly effect: 'draft' | 'kept' | 'left out'
}

export type NewItem = {
  readonly line: number
  readonly item: ItemRequest
  /** How many items the servers read for it. The first of a listing counts the existing ones, too. */
  readonly reach: number
}
export type PlannedEdit = {
  readonly line: number
  readonly edit: BatchEdit
  /** How many items it concerns at most, with the other variants of its listing. */
  readonly reach: number
}

/** The pictures that the file gives a listing. */
export type Gallery = {
  readonly line: number
  readonly name: string
  /** Paths or addresses. */
  readonly sources: readonly string[]
  /** An item of the listing that the seller has, or else those that the import puts up. */
  readonly owner: OwnItem | readonly NewItem[]
}

export type Plan = {
  readonly newItems: NewItem[]
  /** Empty without `update`. */
  readonly edits: PlannedEdit[]
  /** Of the items that lines of the file mean. */
  readonly knownIds: string[]
  /** Of the drafts that `publish` would put on sale. Empty with `publish`. */
  readonly clearedIds: string[]
  readonly doubts: LineDoubt[]
  readonly galleries: Gallery[]
  readonly differences: Difference[]
  readonly problems: Problem[]
  readonly notes: Remark[]
  readonly gaps: Gaps
  readonly needed: NeededUnits[]
  readonly repeats: Repeat[]
}
