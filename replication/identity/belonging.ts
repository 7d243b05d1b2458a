/**
 * Which group a disk belongs to, and whom its member therefore listens to. The rules and their
 * numbers are those of docs/internals/decisions/0068-a-group-has-an-identity.md.
 */
import type { MemberId } from '../../common/member.ts'
import type { GroupIdentity, ProtocolCore } from '../protocol.ts'
import type { Stamp, Standing, StoredIdentity } from './stamp.ts'

export type IdentifiableCore<M> = ProtocolCore<M> & {
  /** Whether the disk holds nothing of any group: no entry, vote, promise or configuration. */
  isEmpty(): boolean
  /** An empty disk has found its group. What others have told it until now must not count. */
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

/** For so long, an empty disk waits for a working group before it follows a member of another. */
const choosingMs = 1_000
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
  #firstOfferAtMs: number | undefined
  /** Of a guest: the latest word from a member of its group. */
  #host = { heardAtMs: 0, isSealed: false }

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
    if (this.#own?.standing === 'guest' && !this.#options.core.isEmpty()) this.#settle()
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
    if (own === undefined) return stamp === undefined || this.#adopts(from, stamp, isNotice)
    if (stamp === undefined) {
      this.#storedAtMs.delete(from)
      // Rule 4: a recorded member may have missed the entry.
      return own.standing !== 'guest' && own.standing !== 'sealed' && this.peers.includes(from)
    }
    if (stamp.identity !== own.identity) return false
    if (own.standing === 'guest') {
      if (stamp.standing === 'guest') return false
      const isSealed = this.#host.isSealed || stamp.standing === 'sealed'
      this.#host = { heardAtMs: this.#options.nowMs(), isSealed }
      return true
    }
    if (stamp.standing === 'sealed') this.#become('sealed')
    else if (stamp.standing === 'stored') this.#storedAtMs.set(from, this.#options.nowMs())
    else this.#storedAtMs.delete(from)
    return true
  }

  /** The log or a snapshot has this identity. Rule 1: only the first one counts. */
  learn(identity: GroupIdentity): void {
    const { own } = this
    if (own === undefined) this.#own = { identity, standing: 'learnt' }
    else if (own.standing === 'guest') this.#settle()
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
      this.#firstOfferAtMs = undefined
    }
    if (standing !== 'stored') return
    const hasStored = (id: MemberId): boolean =>
      nowMs - (this.#storedAtMs.get(id) ?? -Infinity) <= storedForMs
    if (this.peers.every(hasStored) && isUpToDate()) this.#become('sealed')
  }

  #adopts(from: MemberId, { identity, standing, isWorking }: Stamp, isNotice: boolean): boolean {
    const { core, nowMs } = this.#options
    if (standing === 'guest') return false
    if (!core.isEmpty()) {
      // Rule 4, as the disk without an identity sees it.
      const isRecorded = standing !== 'sealed' && !isNotice && this.peers.includes(from)
      if (isRecorded) this.learn(identity)
      return isRecorded
    }
    // Rule 3.
    this.#firstOfferAtMs ??= nowMs()
    if (!isWorking && nowMs() - this.#firstOfferAtMs < choosingMs) return false
    core.forgetOthers?.()
    this.#own = { identity, standing: 'guest' }
    this.#host = { heardAtMs: nowMs(), isSealed: standing === 'sealed' }
    return true
  }

  /** The guest has taken data of its group. */
  #settle(): void {
    this.#become(this.#host.isSealed ? 'sealed' : 'learnt')
  }

  #become(standing: Standing): void {
    if (this.#own !== undefined && this.#own.standing !== standing) {
      this.#own = { identity: this.#own.identity, standing }
    }
  }
}
