/**
 * A set of ids as a bitmap, for sending it from one group to another. 100,000 consecutive ids take
 * 13 KiB. The bitmap is cut into blocks, because a restore leaves a large gap in the ids.
 */

export const ID_BLOCK_BYTES = 1_024
const BLOCK_IDS = 8 * ID_BLOCK_BYTES

/** Bit 0 of the first byte stands for the id `number * 8192`. */
export type IdBlock = { readonly number: number; readonly bits: Uint8Array }

export class IdSet {
  readonly #blocks = new Map<number, Uint8Array>()

  /** The union of copies of these. Several may have the same number. */
  constructor(blocks: readonly IdBlock[] = []) {
    for (const { number, bits } of blocks) {
      const known = this.#blocks.get(number)
      this.#blocks.set(
        number,
        known?.map((byte, place) => byte | (bits[place] ?? 0)) ?? Uint8Array.from(bits),
      )
    }
  }

  has(id: number): boolean {
    const byte = this.#blocks.get(Math.floor(id / BLOCK_IDS))?.[byteOf(id)] ?? 0
    return (byte & bitOf(id)) !== 0
  }

  set(id: number, isIn: boolean): void {
    const number = Math.floor(id / BLOCK_IDS)
    const bits = this.#blocks.get(number) ?? new Uint8Array(ID_BLOCK_BYTES)
    const byte = bits[byteOf(id)] ?? 0
    bits[byteOf(id)] = isIn ? byte | bitOf(id) : byte & ~bitOf(id)
    this.#blocks.set(number, bits)
  }

  /** They change with the set. */
  blocks(): IdBlock[] {
    return [...this.#blocks].map(([number, bits]) => ({ number, bits }))
  }
}

const byteOf = (id: number): number => (id % BLOCK_IDS) >> 3
const bitOf = (id: number): number => 1 << (id % 8)
