/**
 * Which group a disk belongs to, and whom its member therefore listens to. The rules and their
 * numbers are those of docs/internals/decisions/0068-a-group-has-an-identity.md.
 */
import type { MemberId } from '../../common/member.ts'
import type { GroupIdentity, ProtocolCore } from '../protocol.ts'
import type { Stamp, Standing, StoredIdentity } from './stamp.ts'

export type IdentifiableCore<M> = ProtocolCore<M> & {
  /** Whether the disk holds nothing that a group counts on: no entry, vote or promise. */
  isEmpty(): boolean
  /** An empty disk turns to another group, or to none. What others have told it until now must not count. */
  forgetOthers?(): void
}

type BelongingOptions = {
  readonly core: Pick<IdentifiableCore<never>, 'isEmpty' | 'forgetOthers'>
  readonly stored: StoredIdentity | undefined
  /** Until the core names them. */
  readonly peers: readonly MemberId[]
  /** The time in this member's ticks. */
  readonly nowMs: () => number
}

/** A guest leaves a group that has been silent for so long. */
const guestForMs = 5_000
/** An older stamp may be that of a disk which has been lost since. */
const storedForMs = 2_000

export class Belonging {
  readonly #options: BelongingOptions
  /** The other members, as the core last named them. */
  peers: readonly MemberId[]
  #own: { readonly identity: GroupIdentity; readonly standing: Standing } | undefined
  /** When each member last showed that it has stored the identity. */
  readonly #storedAtMs = new Map<MemberId, number>()
  /** When a guest last heard its group, and when that group last had a majority. */
  #host = { heardAtMs: 0, workedAtMs: 0, isSealed: false }

  constructor(options: BelongingOptions) {
    const { stored, peers } = options
    this.#options = options
    this.peers = peers
    this.#own = stored && {
      identity: stored.identity,
      standing: stored.isSealed ? 'sealed' : 'stored',
    }
  }

  /** Undefined: this disk knows of no identity. */
  get own(): Pick<Stamp, 'identity' | 'standing'> | undefined {
    if (this.#own?.standing === 'guest' && !this.#options.core.isEmpty()) this.#adopt()
    return this.#own
  }

  /** What the disk must keep. A guest keeps nothing. */
  get kept(): StoredIdentity | undefined {
    const { own } = this
    if (own === undefined || own.standing === 'guest') return undefined
    return { identity: own.identity, isSealed: own.standing === 'sealed' }
  }

  /** Whether the core may hear what came with this stamp. `isNotice`: it came alone. */
  admits(from: MemberId, stamp: Stamp | undefined, isNotice: boolean): boolean {
    const { own } = this
    if (own?.standing === 'guest') return stamp !== undefined && this.#admitsAsGuest(stamp)
    if (own === undefined) {
      if (stamp === undefined) return true
      return this.#options.core.isEmpty()
        ? this.#admitsAsGuest(stamp)
        : this.#admitsAsOlderDisk(from, stamp, isNotice)
    }
    if (stamp === undefined) {
      this.#storedAtMs.delete(from)
      // Rule 4: a recorded member may have missed the entry.
      return own.standing !== 'sealed' && this.peers.includes(from)
    }
    if (stamp.identity !== own.identity) return false
    if (stamp.standing === 'sealed') this.#become('sealed')
    else if (stamp.standing === 'stored') this.#storedAtMs.set(from, this.#options.nowMs())
    else this.#storedAtMs.delete(from)
    return true
  }

  /** The log or a snapshot has this identity. Rule 1: only the first one counts. */
  learn(identity: GroupIdentity): void {
    const { own } = this
    if (own === undefined) this.#own = { identity, standing: 'learnt' }
    else if (own.standing === 'guest') this.#adopt()
  }

  /** A write with the identity has become durable. */
  stored(): void {
    if (this.#own?.standing === 'learnt') this.#become('stored')
  }

  /** `isUpToDate`: whether `peers` can be trusted to name all members. */
  tick(isUpToDate: () => boolean): void {
    const standing = this.own?.standing
    const nowMs = this.#options.nowMs()
    if (standing === 'guest' && nowMs - this.#host.heardAtMs > guestForMs) {
      this.#own = undefined
      this.#options.core.forgetOthers?.()
    }
    if (standing !== 'stored') return
    const hasStored = (id: MemberId): boolean =>
      nowMs - (this.#storedAtMs.get(id) ?? -Infinity) <= storedForMs
    if (this.peers.every(hasStored) && isUpToDate()) this.#become('sealed')
  }

  /** Rule 4, as the used disk without an identity sees it. */
  #admitsAsOlderDisk(from: MemberId, { identity, standing }: Stamp, isNotice: boolean): boolean {
    const isOpen = standing === 'learnt' || standing === 'stored'
    const isRecorded = isOpen && !isNotice && this.peers.includes(from)
    if (isRecorded) this.learn(identity)
    return isRecorded
  }

  /** Rule 3: an empty disk follows one group at a time, and prefers one that works. */
  #admitsAsGuest({ identity, standing, isWorking }: Stamp): boolean {
    if (standing === 'guest') return false
    const nowMs = this.#options.nowMs()
    if (this.#own?.identity !== identity) {
      const isBetter = isWorking && nowMs - this.#host.workedAtMs > guestForMs
      if (this.#own !== undefined && !isBetter) return false
      this.#options.core.forgetOthers?.()
      this.#own = { identity, standing: 'guest' }
      this.#host = { heardAtMs: nowMs, workedAtMs: -Infinity, isSealed: false }
    }
    this.#host.heardAtMs = nowMs
    if (isWorking) this.#host.workedAtMs = nowMs
    if (standing === 'sealed') this.#host.isSealed = true
    return true
  }

  /** The guest has taken data of its group. */
  #adopt(): void {
    this.#become(this.#host.isSealed ? 'sealed' : 'learnt')
  }

  #become(standing: Standing): void {
    if (this.#own !== undefined && this.#own.standing !== standing) {
      this.#own = { identity: this.#own.identity, standing }
    }
  }
}
