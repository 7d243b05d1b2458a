/**
 * A sorted list that is searched by signature. It is cut into blocks, so that a change moves a few
 * hundred entries and not all of them.
 */
import { candidatesAmong, pack, type Signature } from './signature.ts'

const BLOCK_MAX = 512

/** Never empty. `packed`: its signatures, unless it has changed since the last search. */
type Block<Entry> = { readonly entries: Entry[]; packed: Int32Array | undefined }

type Walk<Key> = {
  /** Undefined: from the beginning. */
  readonly after: Key | undefined
  readonly isDescending: boolean
  readonly signature: Signature
}

/** `Key` is the part of an entry by which it is compared. No two entries have the same. */
export class SortedList<Entry extends Key & { readonly signature: Signature }, Key> {
  readonly #blocks: Block<Entry>[] = []
  readonly #compare: (a: Key, b: Key) => number

  constructor(compare: (a: Key, b: Key) => number) {
    this.#compare = compare
  }

  add(entry: Entry): void {
    const at = this.#blockAt(entry)
    const block = this.#blocks[at]
    if (block === undefined) {
      this.#blocks.push({ entries: [entry], packed: undefined })
      return
    }
    block.entries.splice(this.#placeIn(block, entry), 0, entry)
    block.packed = undefined
    if (block.entries.length <= BLOCK_MAX) return
    const entries = block.entries.splice(BLOCK_MAX / 2)
    this.#blocks.splice(at + 1, 0, { entries, packed: undefined })
  }

  /** It must be in the list. */
  delete(entry: Entry): void {
    const at = this.#blockAt(entry)
    const block = this.#blocks[at] as Block<Entry>
    block.entries.splice(this.#placeIn(block, entry), 1)
    block.packed = undefined
    if (block.entries.length === 0) this.#blocks.splice(at, 1)
  }

  /** The entries that may match, block by block. The list must not change meanwhile. */
  *candidates({ after, isDescending, signature }: Walk<Key>): Generator<readonly Entry[]> {
    const step = isDescending ? -1 : 1
    const last = this.#blocks.length - 1
    const first = after ? this.#blockAt(after) : isDescending ? last : 0
    for (let at = first; at >= 0 && at <= last; at += step) {
      const block = this.#blocks[at] as Block<Entry>
      block.packed ??= pack(block.entries)
      const found = candidatesAmong(block.entries, block.packed, signature)
      if (isDescending) found.reverse()
      yield after && at === first
        ? found.filter((one) => step * this.#compare(one, after) > 0)
        : found
    }
  }

  /** The first block that does not end before `key`, or else the last one. */
  #blockAt(key: Key): number {
    const reaches = ({ entries }: Block<Entry>) => this.#compare(entries.at(-1) as Entry, key) >= 0
    return Math.min(firstPlace(this.#blocks, reaches), this.#blocks.length - 1)
  }

  #placeIn({ entries }: Block<Entry>, key: Key): number {
    return firstPlace(entries, (entry) => this.#compare(entry, key) >= 0)
  }
}

/** By bisection. The length of the list if `isReached` holds nowhere. */
function firstPlace<Value>(list: readonly Value[], isReached: (value: Value) => boolean): number {
  let [low, high] = [0, list.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (isReached(list[middle] as Value)) high = middle
    else low = middle + 1
  }
  return low
}
