/**
 * Compares the copies in the store with the pictures that the groups need. It copies what is missing,
 * and deletes what is left over. It needs no note of how far it has come: the store is that note.
 */
import type { BackupStore } from '../store/store.ts'
import { AT_ONCE, type Copier } from './copier.ts'
import { countPictures, type Needed, neededPictures, type PictureGroup } from './groups.ts'
import { PREFIX_DIGITS_MAX } from './names.ts'

/** About so many pictures are in memory at a time. */
export const PART_MAX = 20_000

export type Comparison = {
  readonly groups: readonly PictureGroup[]
  readonly store: BackupStore
  readonly copier: Copier
  /** False while backups may name copies of which the groups do not know. */
  readonly mayDelete: () => boolean
}

/** After each small step, it yields about how many pictures are still to be copied. */
export async function* compare(comparison: Comparison): AsyncGenerator<number, undefined> {
  const { groups, copier, mayDelete } = comparison
  const prefixes = prefixesFor(await countPictures(groups))
  copier.forget()
  for (const [place, prefix] of prefixes.entries()) {
    const lacking = await differences(comparison, prefix)
    // Hashes are random, so the parts are alike.
    const inLaterParts = lacking.length * (prefixes.length - place - 1)
    yield lacking.length + inLaterParts
    while (lacking.length > 0) {
      await copier.copy(lacking.splice(-AT_ONCE))
      yield lacking.length + inLaterParts
    }
    for (const name of copier.doomed) {
      if (!mayDelete() || !(await copier.remove(name))) break
      yield inLaterParts
    }
    copier.doomed.clear()
  }
}

/** The first digits of hashes that divide so many pictures into parts of PART_MAX at most. */
function prefixesFor(pictures: number): string[] {
  let digits = 0
  while (digits < PREFIX_DIGITS_MAX && pictures > PART_MAX * 16 ** digits) digits += 1
  if (digits === 0) return ['']
  return Array.from({ length: 16 ** digits }, (_, n) => n.toString(16).padStart(digits, '0'))
}

/**
 * Resolves with what the store lacks, and dooms what nobody needs. The store is listed first: a copy
 * is written after its row, so each listed copy that is needed is then among the rows.
 */
async function differences(
  { groups, store, copier: { names, doomed } }: Comparison,
  prefix: string,
): Promise<Needed[]> {
  const stored = new Set((await store.list(names.prefixOf(prefix))).map(({ name }) => name))
  const unneeded = new Set(stored)
  const lacking: Needed[] = []
  for await (const page of neededPictures(groups, prefix)) {
    for (const picture of page) {
      const name = names.of(picture.hash)
      if (stored.has(name)) unneeded.delete(name)
      else lacking.push(picture)
    }
  }
  doomed.clear()
  for (const name of unneeded) if (names.isCopy(name)) doomed.add(name)
  return lacking
}
