/**
 * Keeps the repository's copies in step with the bucket. Each step copies the new uploads first,
 * and then does a little of the rest, so that a new picture never waits for the old ones.
 */
import { backoff } from '../../../common/backoff.ts'
import type { BackupsConfig } from '../../cluster/config/backups.ts'
import { withDeadline } from '../../cluster/office/calls.ts'
import type { StoredFile } from '../repository/names.ts'
import type { BackupRepository } from '../repository/repository.ts'
import { AT_ONCE, Copier } from './copier.ts'
import {
  countPictures,
  lineageOf,
  type Needed,
  neededPictures,
  type PictureGroup,
} from './groups.ts'
import { PictureNames, PREFIX_DIGITS_MAX } from './names.ts'
import { review, type Standing } from './review.ts'

/** While people trade, so that a copy which the repository has lost is replaced. */
const COMPARE_EVERY_MS = 86_400_000
/** About so many pictures are in memory at a time. */
export const PART_MAX = 20_000

/** The pauses after failures, and while the first backup is awaited. */
export const retries = { first: 1_000, max: 30_000 }

export type FollowerOptions = {
  readonly groups: readonly PictureGroup[]
  readonly repository: BackupRepository
  readonly config: Pick<BackupsConfig, 'key' | 'intervalMs'>
  readonly marketplace: string
  /** Lists the files whose names begin with `agora-`. */
  readonly listBackups: () => Promise<StoredFile[]>
  readonly latestSerial: () => number
  /** A monotonic clock. */
  readonly nowMs: () => number
}

export type Progress = {
  /** About how many pictures the repository lacks. */
  readonly waiting: number
  readonly problem: string | undefined
  /**
   * When the next step is due, unless a group changes before. `new`: uploads are left. `old`: the
   * comparison goes on.
   */
  readonly next: 'new' | 'old' | { readonly inMs: number }
}

/** How far the uploads of a group are copied, and how many moves the comparison knows of. */
type Position = { upload: number; moves: number }

export class Follower {
  readonly #options: FollowerOptions
  #copier: Copier | undefined
  #standing: Standing = 'no backup'
  readonly #positions = new Map<PictureGroup, Position>()
  #comparison: AsyncGenerator<number, undefined> | undefined
  #needsComparison = true
  #comparedAtMs = 0
  #oldWaiting = 0
  readonly #reviewing = new Timer()
  readonly #retrying = new Timer()

  constructor(options: FollowerOptions) {
    this.#options = options
  }

  /** `hasChanged`: people have traded since the last step. If it rejects, it can be repeated. */
  async step({ hasChanged }: { readonly hasChanged: boolean }): Promise<Progress> {
    const { config, nowMs } = this.#options
    // A marketplace without a bucket never asks the repository.
    if (this.#copier === undefined && !(await this.#hasBucket())) {
      return { waiting: 0, problem: undefined, next: { inMs: config.intervalMs } }
    }
    if (this.#reviewing.leftMs(nowMs()) === 0) await this.#doReview()
    const copier = this.#copier
    if (copier === undefined || this.#standing === 'no backup') {
      return { waiting: 0, problem: undefined, next: { inMs: this.#reviewing.leftMs(nowMs()) } }
    }
    const isOld = nowMs() - this.#comparedAtMs >= COMPARE_EVERY_MS
    if (isOld && (hasChanged || copier.hasLeftovers)) this.#needsComparison = true
    const newWaiting = await this.#copyUploads(copier)
    if (copier.failures > 0 && this.#retrying.leftMs(nowMs()) === 0) {
      if (await copier.retry()) this.#retrying.set(nowMs())
      else this.#retrying.backOff(nowMs())
    }
    if (newWaiting === 0) await this.#compareSome(copier)
    const waiting = newWaiting + this.#oldWaiting + copier.failures
    return { waiting, problem: copier.problem, next: newWaiting > 0 ? 'new' : this.#next(copier) }
  }

  #next(copier: Copier): Progress['next'] {
    if (this.#comparison !== undefined || this.#needsComparison) return 'old'
    const timers = copier.failures > 0 ? [this.#reviewing, this.#retrying] : [this.#reviewing]
    return { inMs: Math.min(...timers.map((timer) => timer.leftMs(this.#options.nowMs()))) }
  }

  async #hasBucket(): Promise<boolean> {
    const ask = (group: PictureGroup) =>
      group.listPictureUploads({ context: {}, after: 0, limit: 0 }, withDeadline())
    return (await Promise.all(this.#options.groups.map(ask))).some(({ hasBucket }) => hasBucket)
  }

  async #doReview(): Promise<void> {
    const { groups, repository, config, listBackups, nowMs } = this.#options
    const names = new PictureNames(config.key, await lineageOf(groups))
    if (this.#copier?.names.era !== names.era) {
      this.#copier = new Copier(repository, config.key, names)
      this.#positions.clear()
      this.#compareAnew()
    }
    const files = await listBackups()
    const needsComparison = (): void => this.#compareAnew()
    this.#standing = await review({ ...this.#options, names, files, needsComparison })
    if (this.#standing === 'no backup') this.#reviewing.backOff(nowMs())
    else this.#reviewing.set(nowMs() + config.intervalMs)
  }

  #compareAnew(): void {
    this.#comparison = undefined
    this.#needsComparison = true
  }

  /** Copies the next ones of each group. Resolves with about how many are left. */
  async #copyUploads(copier: Copier): Promise<number> {
    let waiting = 0
    for (const group of this.#options.groups) {
      const known = this.#positions.get(group)
      const request = { context: {}, after: known?.upload ?? 0, limit: known ? AT_ONCE : 0 }
      const found = await group.listPictureUploads(request, withDeadline())
      await copier.copy(found.pictures.map((one) => ({ ...one, group })))
      // The first comparison begins after this, and so finds all earlier uploads.
      const upload = known ? found.reached : found.lastUpload
      if (found.moves !== known?.moves) this.#needsComparison = true
      this.#positions.set(group, { upload, moves: found.moves })
      waiting += Math.max(0, found.lastUpload - upload)
    }
    return waiting
  }

  async #compareSome(copier: Copier): Promise<void> {
    if (this.#comparison === undefined && this.#needsComparison) {
      const mayDelete = (): boolean => this.#standing === 'alone'
      this.#comparison = compare({ ...this.#options, copier, mayDelete })
      this.#needsComparison = false
      this.#comparedAtMs = this.#options.nowMs()
    }
    try {
      const step = await this.#comparison?.next()
      this.#oldWaiting = step?.value ?? 0
      if (step?.done) this.#comparison = undefined
    } catch (error) {
      this.#compareAnew()
      throw error
    }
  }
}

/** When something is due next. At first it is due at once. */
class Timer {
  #dueAtMs = Number.NEGATIVE_INFINITY
  #failures = 0

  leftMs(nowMs: number): number {
    return Math.max(0, this.#dueAtMs - nowMs)
  }

  set(dueAtMs: number): void {
    this.#dueAtMs = dueAtMs
    this.#failures = 0
  }

  backOff(nowMs: number): void {
    this.#dueAtMs = nowMs + backoff(this.#failures, retries)
    this.#failures += 1
  }
}

type Comparison = {
  readonly groups: readonly PictureGroup[]
  readonly repository: BackupRepository
  readonly copier: Copier
  /** False while backups may name copies of which the groups do not know. */
  readonly mayDelete: () => boolean
}

/**
 * Compares the copies in the repository with the pictures that the groups need. It copies what is
 * missing, and deletes what is left over. It needs no note of how far it has come: the repository
 * is that note. After each small step, it yields about how many pictures are still to be copied.
 */
async function* compare(comparison: Comparison): AsyncGenerator<number, undefined> {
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
 * Resolves with what the repository lacks, and dooms what nobody needs. The repository is listed
 * first: a copy is written after its row, so each listed copy that is needed is then among the
 * rows.
 */
async function differences(
  { groups, repository, copier: { names, doomed } }: Comparison,
  prefix: string,
): Promise<Needed[]> {
  const stored = new Set((await repository.list(names.prefixOf(prefix))).map(({ name }) => name))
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
