/**
 * Copies pictures from the bucket into the repository, and remembers those that it could not read.
 */
import { AppError } from '../../../common/errors.ts'
import { LruMap } from '../../../common/lru-map.ts'
import { picturePath } from '../../../common/pictures.ts'
import { counted } from '../../../common/plural.ts'
import type { MachineKey } from '../../cluster/config/backup-key.ts'
import { withDeadline } from '../../cluster/office/calls.ts'
import type { BackupRepository } from '../repository/repository.ts'
import type { Needed } from './groups.ts'
import type { PictureNames } from './names.ts'
import { sealPicture } from './sealed.ts'

/** With 256 KiB each, these leave room for trade and for the pieces of changes. */
export const AT_ONCE = 4
/** An import gives the same picture to many items, one after the other. */
const RECENT_MAX = 10_000
/** Of the lost pictures, and of those that are tried again. */
const REMEMBERED_MAX = 1_000

export class Copier {
  readonly names: PictureNames
  /** The files that the follower is about to delete. A picture that comes back is taken out. */
  readonly doomed = new Set<string>()
  readonly #repository: BackupRepository
  readonly #key: MachineKey
  #recent = new LruMap<string, true>(RECENT_MAX)
  /** The hashes of the pictures in use that neither the bucket nor the repository has. */
  readonly #lost = new Set<string>()
  /** By hash: those for which the bucket has failed. They wait here, so that they block no other. */
  readonly #failed = new Map<string, { readonly picture: Needed; readonly reason: string }>()
  /** Why a copy could not be deleted. */
  #refusal: string | undefined

  constructor(repository: BackupRepository, key: MachineKey, names: PictureNames) {
    this.#repository = repository
    this.#key = key
    this.names = names
  }

  /** How many wait for retry(). */
  get failures(): number {
    return this.#failed.size
  }

  get hasLeftovers(): boolean {
    return this.#refusal !== undefined
  }

  get problem(): string | undefined {
    const [failed] = this.#failed.values()
    if (failed !== undefined) return `Pictures cannot be read from their bucket. ${failed.reason}`
    const [lost] = this.#lost
    if (lost === undefined)
      return this.#refusal && `Old pictures were not deleted. ${this.#refusal}`
    const amount = `${this.#lost.size === REMEMBERED_MAX ? 'at least ' : ''}${counted(this.#lost.size, 'picture')}`
    return (
      `The bucket has lost ${amount} before there was a copy, such as ${picturePath(lost)}. ` +
      'To see the items that need a new upload: ./agora items check-pictures'
    )
  }

  /** Rejects if the repository or a group fails. Give it AT_ONCE pictures at most. */
  async copy(pictures: readonly Needed[]): Promise<void> {
    const different = new Map(pictures.map((one) => [one.hash, one]))
    const results = await Promise.allSettled([...different.values()].map((one) => this.#copy(one)))
    for (const result of results) if (result.status === 'rejected') throw result.reason
  }

  /** Tries those that have waited longest. Resolves with whether one of them has worked. */
  async retry(): Promise<boolean> {
    const before = this.failures
    await this.copy([...this.#failed.values()].slice(0, AT_ONCE).map(({ picture }) => picture))
    return this.failures < before
  }

  /** False if the repository refuses. Keys that may not delete must not keep new pictures out. */
  async remove(name: string): Promise<boolean> {
    try {
      await this.#repository.remove(name)
      return true
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      this.#refusal = error.message
      return false
    }
  }

  /** For a comparison, which finds out anew what the repository lacks. */
  forget(): void {
    this.#recent = new LruMap(RECENT_MAX)
    this.#lost.clear()
    this.#refusal = undefined
  }

  async #copy(picture: Needed): Promise<void> {
    const { hash, isUsed } = picture
    const name = this.names.of(hash)
    this.doomed.delete(name)
    if (this.#recent.get(name) === undefined) {
      const bytes = await this.#read(picture)
      if (bytes === undefined) return
      if (bytes.length > 0) {
        await this.#repository.write(name, sealPicture(bytes, this.#key), bytes.length)
        this.#recent.set(name, true)
        this.#lost.delete(hash)
      } else if (isUsed && this.#lost.size < REMEMBERED_MAX) this.#lost.add(hash)
    }
    this.#failed.delete(hash)
  }

  /** Empty: the bucket has lost it. Undefined: the bucket has failed, and it waits for retry(). */
  async #read(picture: Needed): Promise<Buffer | undefined> {
    const { group, hash, generation } = picture
    try {
      const request = { context: {}, hash, generation }
      return (await group.readPictureObject(request, withDeadline())).bytes
    } catch (error) {
      if (!(error instanceof AppError && error.details.pictureStore === true)) throw error
      // It goes to the end of the line.
      this.#failed.delete(hash)
      if (this.#failed.size === REMEMBERED_MAX) throw error
      this.#failed.set(hash, { picture, reason: error.message })
      return undefined
    }
  }
}
