/**
 * A *signature* is a Bloom filter of the beginnings of an item's words, with further bits for its
 * category and its state. A search has one, too, and an item can match only if it has all these bits.
 * So a few numbers rule out nearly all other items.
 */

export type Signature = readonly number[]

/** V8 stores larger integers as floats. */
const BITS_PER_NUMBER = 30
/** The first number has the states and the category, and the others have the words. */
const SIGNATURE_LENGTH = 6

export type State = 'onSale' | 'soldOut' | 'draft' | 'hidden'

const stateBits: Readonly<Record<State, number>> = { onSale: 1, soldOut: 2, draft: 4, hidden: 8 }
const STATES = Object.keys(stateBits).length

type Signed = {
  readonly terms: readonly string[]
  readonly category: number | undefined
  readonly states: readonly State[]
}

export function signatureOf({ terms, category, states }: Signed): Signature {
  const signature = new Array<number>(SIGNATURE_LENGTH).fill(0)
  const set = (place: number, bits: number): void => {
    signature[place] = (signature[place] as number) | bits
  }
  for (const state of states) set(0, stateBits[state])
  if (category !== undefined) set(0, 1 << (STATES + (category % (BITS_PER_NUMBER - STATES))))
  for (const term of terms) {
    // FNV-1a, which passes through the hash of each beginning.
    let hash = 0x811c9dc5
    for (let place = 0; place < term.length; place += 1) {
      hash = Math.imul(hash ^ term.charCodeAt(place), 0x01000193)
      const bit = (hash >>> 0) % (BITS_PER_NUMBER * (SIGNATURE_LENGTH - 1))
      set(1 + Math.floor(bit / BITS_PER_NUMBER), 1 << (bit % BITS_PER_NUMBER))
    }
  }
  return signature
}

/** Side by side, because reading them from objects all over the heap takes many times as long. */
export function pack(entries: readonly { readonly signature: Signature }[]): Int32Array {
  const packed = new Int32Array(entries.length * SIGNATURE_LENGTH)
  for (const [place, { signature }] of entries.entries()) {
    packed.set(signature, place * SIGNATURE_LENGTH)
  }
  return packed
}

/** The entries whose signature in `packed` has all bits of `wanted`. */
export function candidatesAmong<Entry>(
  entries: readonly Entry[],
  packed: Int32Array,
  wanted: Signature,
): Entry[] {
  const found: Entry[] = []
  for (let place = 0; place < entries.length; place += 1) {
    let lacking = 0
    for (let part = 0; part < SIGNATURE_LENGTH && lacking === 0; part += 1) {
      lacking = (wanted[part] as number) & ~(packed[place * SIGNATURE_LENGTH + part] as number)
    }
    if (lacking === 0) found.push(entries[place] as Entry)
  }
  return found
}
