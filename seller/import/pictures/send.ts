/** Gives listings the pictures that a file names, for the command line and for the desk. */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { PICTURES_MAX } from '../../../common/listings.ts'
import { fromBase64, stripMetadata } from '../../../common/metadata/strip.ts'
import { picturePath } from '../../../common/pictures.ts'
import { counted } from '../../../common/plural.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import type { CatalogueItem as OwnItem, SellerClient } from '../../api.ts'
import type { Gallery } from '../plan/types.ts'
import type { ImportRun, Outcome } from '../run.ts'

/** A picture cannot be had. The message follows its name. */
export class NoPicture extends Error {
  override readonly name = 'NoPicture'
}

/** Gives the picture in base64, small enough for the servers. Throws NoPicture. */
export type LoadPicture = (source: string) => Promise<string>

export type PictureOptions = {
  /** Undefined in a dry run. */
  readonly client: Pick<SellerClient, 'addPicture' | 'editItem'> | undefined
  readonly load: LoadPicture
  /** The seller's items before the import. */
  readonly own: readonly OwnItem[]
  readonly update: boolean
  /** The paths that sources have had. It is added to, and spares a later attempt their loading. */
  readonly paths?: Map<string, string>
  /** After each listing. `problems` is empty if it has got all that it should. */
  readonly onDone: (gallery: Gallery, problems: readonly string[]) => void
}

/** The part of an import's run that the pictures read and add to. */
export type PictureRun = Pick<ImportRun, 'ids'> & {
  readonly outcome: Pick<Outcome, 'differences' | 'updated' | 'pictures'>
}

/** Without `base64`, the seller has it already. */
type Picture = { readonly path: string; readonly base64?: string }

/** So many listings at a time, each with one download or upload. */
const PARALLEL = 4

/** The path in an address that an export has written. It names the bytes, so the host is no matter. */
const pathIn = (source: string): string => /\/pictures\/[0-9a-f]{64}$/.exec(source)?.[0] ?? ''

export const picturesOf = ({ owner }: Gallery): readonly string[] =>
  ('id' in owner && owner.pictures) || []

/** How many pictures the file names, without those that an export has written for the same item. */
export function countToLoad(galleries: readonly Gallery[]): number {
  return galleries.flatMap((gallery) =>
    gallery.sources.filter((source) => !picturesOf(gallery).includes(pathIn(source))),
  ).length
}

/** Adds to the outcome of `run`. A picture that fails is named there, and stops nothing. */
export async function sendPictures(
  galleries: readonly Gallery[],
  run: PictureRun,
  options: PictureOptions,
): Promise<void> {
  const sender = new PictureSender(run, options)
  const waiting = galleries.toReversed()
  const work = async (): Promise<void> => {
    try {
      for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
        options.onDone(next, await sender.send(next))
      }
    } finally {
      // After a failure of the marketplace, the other workers stop, too.
      waiting.length = 0
    }
  }
  const ends = await Promise.allSettled(Array.from({ length: PARALLEL }, work))
  for (const end of ends) if (end.status === 'rejected') throw end.reason
}

class PictureSender {
  readonly #run: PictureRun
  readonly #options: PictureOptions
  readonly #tally: NonNullable<Outcome['pictures']>
  readonly #ownPaths: ReadonlySet<string>
  readonly #updatedIds: ReadonlySet<string>

  constructor(run: PictureRun, options: PictureOptions) {
    this.#run = run
    this.#options = options
    this.#ownPaths = new Set(options.own.flatMap(({ pictures = [] }) => pictures))
    this.#updatedIds = new Set(run.outcome.differences.map(({ id }) => id))
    run.outcome.pictures ??= { added: 0, problems: [] }
    this.#tally = run.outcome.pictures
  }

  /** Resolves with the problems of this listing. */
  async send(gallery: Gallery): Promise<string[]> {
    const problems: string[] = []
    await this.#send(gallery, problems)
    for (const message of problems) this.#tally.problems.push({ line: gallery.line, message })
    return problems
  }

  async #send(gallery: Gallery, problems: string[]): Promise<void> {
    const { line, name, owner, sources } = gallery
    const { client, update } = this.#options
    const { outcome, ids } = this.#run
    const id = 'id' in owner ? owner.id : (owner.map((one) => ids.get(one)).find(Boolean) ?? '')
    if (client !== undefined && id === '') return
    const present = picturesOf(gallery)
    const wanted = await this.#loadAll(gallery, problems)
    const paths = wanted.map(({ path }) => path)
    if (paths.join() === present.join()) return
    const onlyLacks = present.length < paths.length && present.every((one) => paths.includes(one))
    if (!onlyLacks) {
      // An address that no longer works must not cost the item a picture.
      if (problems.length > 0) return
      const inShop = counted(present.length, 'picture')
      const inFile = `${counted(sources.length, 'picture')} of the file`
      outcome.differences.push({ line, id, name, field: 'pictures', inShop, inFile })
      if (!update) return
      if (!this.#updatedIds.has(id)) outcome.updated += 1
    }
    try {
      await this.#replace(id, present, wanted)
    } catch (error) {
      if (!(error instanceof ApiProblem && ownFaults.has(error.code))) throw error
      problems.push(`pictures were refused: ${error.detail}`)
    }
  }

  async #loadAll({ sources }: Gallery, problems: string[]): Promise<Picture[]> {
    const { load, paths } = this.#options
    const found = new Map<string, Picture>()
    for (const source of sources) {
      try {
        const path = paths?.get(source) ?? pathIn(source)
        const picture = this.#ownPaths.has(path) ? { path } : named(await load(source))
        paths?.set(source, picture.path)
        found.set(picture.path, picture)
      } catch (error) {
        if (!(error instanceof NoPicture)) throw error
        problems.push(`picture ${JSON.stringify(source.slice(0, 300))} ${error.message}`)
      }
    }
    return [...found.values()]
  }

  /** Old pictures go last, or when there is no room. So an interruption leaves the item some. */
  async #replace(id: string, present: readonly string[], wanted: readonly Picture[]) {
    const { client } = this.#options
    const paths = wanted.map(({ path }) => path)
    let now = present
    for (const { path, base64 } of wanted) {
      if (base64 === undefined || now.includes(path)) continue
      if (now.length >= PICTURES_MAX) {
        now = now.filter((one) => paths.includes(one))
        await client?.editItem(id, { pictures: now })
      }
      await client?.addPicture(id, base64)
      now = [...now, path]
      this.#tally.added += 1
    }
    if (now.join() !== paths.join()) await client?.editItem(id, { pictures: paths })
  }
}

/** Refusals that concern one listing. A seller's full quota concerns all the rest. */
const ownFaults: ReadonlySet<string> = new Set(['INVALID_ARGUMENT', 'ITEM_NOT_FOUND'])

/** By the bytes that the client will send. Some browsers write metadata into what they draw. */
function named(base64: string): Picture {
  const bytes = stripMetadata(fromBase64(base64))
  return { path: picturePath(bytesToHex(sha256(bytes))), base64 }
}
