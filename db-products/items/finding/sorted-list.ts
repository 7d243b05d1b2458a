/** A sorted list in blocks, so that a change moves a few hundred entries and not all of them. */

const BLOCK_MAX = 512

/** `Key` is the part of an entry by which it is compared. No two entries have the same. */
export class SortedList<Entry extends Key, Key> {
  /** None is empty. */
  readonly #blocks: Entry[][] = []
  readonly #compare: (a: Key, b: Key) => number

  constructor(compare: (a: Key, b: Key) => number) {
    this.#compare = compare
  }

  add(entry: Entry): void {
    const at = Math.min(this.#blockAt(entry), this.#blocks.length - 1)
    const block = this.#blocks[at]
    if (block === undefined) {
      this.#blocks.push([entry])
      return
    }
    block.splice(this.#placeIn(block, entry), 0, entry)
    if (block.length > BLOCK_MAX) this.#blocks.splice(at + 1, 0, block.splice(BLOCK_MAX / 2))
  }

  /** It must be in the list. */
  delete(entry: Entry): void {
    const at = this.#blockAt(entry)
    const block = this.#blocks[at] as Entry[]
    block.splice(this.#placeIn(block, entry), 1)
    if (block.length === 0) this.#blocks.splice(at, 1)
  }

  /** The entries beyond `key`, or all, block by block. The list must not change meanwhile. */
  *beyond(key: Key | undefined, isDescending: boolean): Generator<readonly Entry[]> {
    const step = isDescending ? -1 : 1
    const last = this.#blocks.length - 1
    const first = key ? Math.min(this.#blockAt(key), last) : isDescending ? last : 0
    for (let at = first; at >= 0 && at <= last; at += step) {
      const own = this.#blocks[at] as Entry[]
      const block = isDescending ? own.toReversed() : own
      yield key && at === first ? block.filter((one) => step * this.#compare(one, key) > 0) : block
    }
  }

  /** The first block that does not end before `key`. */
  #blockAt(key: Key): number {
    return firstPlace(this.#blocks, (block) => this.#compare(block.at(-1) as Entry, key) >= 0)
  }

  #placeIn(block: readonly Entry[], key: Key): number {
    return firstPlace(block, (entry) => this.#compare(entry, key) >= 0)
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
