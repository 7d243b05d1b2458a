/**
 * Gives the group of any protocol an identity. It stands between the driver and the core: it stamps
 * what goes out and onto the disk, and keeps from the core what belonging.ts does not admit.
 */
import type { MemberId } from '../../common/member.ts'
import {
  type ActionId,
  type Activity,
  type BarrierId,
  type Completed,
  type CoreStatus,
  type Delivered,
  type DurableState,
  emptyReady,
  type FetchSnapshot,
  type GroupIdentity,
  type Hint,
  type Outgoing,
  type ProposalId,
  type ProtocolCore,
  type Ready,
  type Rejected,
} from '../protocol.ts'
import type { GroupAction, Position } from '../replicated-log.ts'
import { Belonging, type IdentifiableCore } from './belonging.ts'
import { StampedDisk, withoutIdentities } from './stamped-disk.ts'
import {
  identityIn,
  identityText,
  type Stamp,
  type Stamped,
  withIdentity,
  withoutIdentity,
} from './stamp.ts'
import { Strangers } from './strangers.ts'

export type IdentifiedCoreOptions<Core> = {
  readonly self: MemberId
  readonly members: readonly { readonly id: MemberId }[]
  readonly durable: DurableState
  readonly tickMs: number
  /** Random. This member proposes it if its group has no identity. */
  readonly drawn: GroupIdentity
  createCore(durable: DurableState): Core
}

/** Far above the numbers that the driver gives out. */
const firstOwnProposal = 2 ** 52
const proposeEveryMs = 200
/** Members order their clocks every five seconds. */
const workingForMs = 15_000

export class IdentifiedCore<M, Core extends IdentifiableCore<M> = IdentifiableCore<M>>
  implements ProtocolCore<Stamped<M>>
{
  readonly inner: Core
  readonly #options: IdentifiedCoreOptions<Core>
  readonly #belonging: Belonging
  readonly #disk: StampedDisk
  readonly #strangers: Strangers
  #nowMs = 0
  #deliveredAtMs = -Infinity
  #proposedAtMs = 0
  #proposals = 0
  #isProposing = false
  #rejected: Rejected[] = []
  /** The snapshot that the driver is fetching. */
  #fetching: FetchSnapshot | undefined

  /** Throws NewerData or CodecError, like the core. */
  constructor(options: IdentifiedCoreOptions<Core>) {
    const { self, members, durable } = options
    const nowMs = (): number => this.#nowMs
    this.#options = options
    this.#disk = new StampedDisk(durable)
    this.inner = options.createCore(withoutIdentities(durable))
    const peers = members.map(({ id }) => id).filter((id) => id !== self)
    this.#belonging = new Belonging({ core: this.inner, stored: this.#disk.atStart, peers, nowMs })
    this.#strangers = new Strangers(nowMs)
  }

  tick(): void {
    this.#nowMs += this.#options.tickMs
    this.inner.tick()
    this.#strangers.tick()
    this.#belonging.tick(() => this.inner.unavailableReason() === undefined)
    if (this.#nowMs - this.#proposedAtMs >= proposeEveryMs) this.#proposeIfDue()
  }

  receive(from: MemberId, { stamp, body }: Stamped<M>): void {
    const isNotice = body === undefined
    if (this.#belonging.admits(from, stamp, isNotice)) {
      if (!isNotice) this.inner.receive(from, body)
      return
    }
    this.#noteStranger(from, stamp, !isNotice)
    if (!isNotice && this.#belonging.kept !== undefined) this.#strangers.notify(from)
  }

  suspect(member: MemberId, hint: Hint): void {
    this.inner.suspect?.(member, hint)
  }

  /** Whether the core may learn from the status of this member. */
  believes(from: MemberId, stamp: Stamp | undefined): boolean {
    const isAdmitted = this.#belonging.admits(from, stamp, false)
    if (!isAdmitted) this.#noteStranger(from, stamp, false)
    return isAdmitted
  }

  propose(proposal: { readonly id: ProposalId; readonly payload: Uint8Array }): void {
    if (!this.#refuses('proposal', proposal.id)) this.inner.propose(proposal)
  }

  readBarrier(id: BarrierId): void {
    if (!this.#refuses('barrier', id)) this.inner.readBarrier(id)
  }

  abandon(id: ProposalId | BarrierId, kind: 'proposal' | 'barrier'): void {
    this.inner.abandon(id, kind)
  }

  administer(id: ActionId, action: GroupAction): void {
    this.inner.administer(id, action)
  }

  prepareToStop(): void {
    this.inner.prepareToStop()
  }

  canStop(): boolean {
    return this.inner.canStop()
  }

  nextTimeoutAtMs(): number | undefined {
    return this.inner.nextTimeoutAtMs?.()
  }

  leader(): MemberId | undefined {
    return this.inner.leader?.()
  }

  activity(): Activity {
    return this.inner.activity?.() ?? 'busy'
  }

  advance(done: Completed): void {
    if (done.kind === 'fetched') {
      this.#fetched(done.position)
      return
    }
    if (done.kind === 'persisted' && this.#disk.hasIdentity) this.#belonging.stored()
    this.inner.advance(done)
  }

  takeReady(nowMs: number): Ready<Stamped<M>> | undefined {
    const taken = this.inner.takeReady(nowMs)
    const hasOwn = this.#strangers.hasNotices || this.#rejected.length > 0 || this.#isFetchStale
    if (taken === undefined && !hasOwn) return undefined
    const ready: Ready<M> = taken ?? emptyReady
    if (ready.peers !== undefined) this.#belonging.peers = ready.peers.map(({ id }) => id)
    const deliver = ready.deliver.map((delivered) => this.#deliver(delivered))
    const { own, kept } = this.#belonging
    const isWorking = this.#nowMs - this.#deliveredAtMs < workingForMs
    const stamp = own && { identity: own.identity, standing: own.standing, isWorking }
    const send = stampAll(ready.send, stamp)
    const notice = { stamp, body: undefined }
    for (const to of this.#strangers.takeNotices()) send.push({ to, message: notice })
    return {
      ...ready,
      send,
      persist: ready.persist && this.#disk.write(ready.persist, kept),
      install: ready.install && this.#disk.install(ready.install, kept),
      sendAfterPersist: stampAll(ready.sendAfterPersist, stamp),
      deliver,
      rejected: this.#takeRejected(ready.rejected),
      fetch: this.#takeFetch(ready.fetch),
    }
  }

  unavailableReason(): string | undefined {
    const reason = this.inner.unavailableReason()
    if (reason === undefined) return this.#whyFoundedByMistake()
    const strangers = this.#strangers.describe(this.#belonging.kept?.identity)
    return strangers === undefined ? reason : `${reason} ${strangers}`
  }

  status(): CoreStatus {
    const { members, protocolDetails } = this.inner.status()
    const { kept } = this.#belonging
    const own = {
      identity: kept === undefined ? null : identityText(kept.identity),
      isSealed: kept?.isSealed === true,
      isEmpty: this.inner.isEmpty(),
      outside: this.#whyFoundedByMistake() ?? protocolDetails.outside,
    }
    return { members, protocolDetails: { ...protocolDetails, ...own } }
  }

  #noteStranger(from: MemberId, stamp: Stamp | undefined, isAddressed: boolean): void {
    if (stamp === undefined || stamp.standing === 'guest' || this.inner.isEmpty()) return
    this.#strangers.note(from, stamp, isAddressed)
  }

  #whyFoundedByMistake(): string | undefined {
    if (this.#belonging.peers.length > 0 || !this.#strangers.isExpectedByOthers) return undefined
    const { self } = this.#options
    return (
      `The data of member ${self} belongs to another group than the one that expects it. If it has ` +
      'founded that group by mistake, stop it, delete its data, and start it with all members listed.'
    )
  }

  #refuses(kind: Rejected['kind'], id: Rejected['id']): boolean {
    const message = this.#whyFoundedByMistake()
    if (message === undefined) return false
    this.#rejected.push({ kind, id, code: 'UNAVAILABLE', definite: true, message })
    return true
  }

  /** An entry for a group that has its identity only causes a write, which stores it. */
  #proposeIfDue(): void {
    const { drawn } = this.#options
    const { own, kept } = this.#belonging
    this.#proposedAtMs = this.#nowMs
    const isDue = own === undefined || this.#disk.lacks(kept)
    if (!isDue || this.#isProposing || this.unavailableReason() !== undefined) return
    this.#isProposing = true
    this.#proposals += 1
    const id = (firstOwnProposal + this.#proposals) as ProposalId
    const payload = withIdentity({ identity: own?.identity ?? drawn, isSealed: false })
    this.inner.propose({ id, payload })
  }

  /** Takes out the entries that propose an identity. */
  #deliver({ index, commands, context }: Delivered): Delivered {
    this.#deliveredAtMs = this.#nowMs
    const others = commands.filter(({ proposal, payload }) => {
      const proposed = identityIn(payload)
      if (proposed === undefined) return true
      if (proposal !== undefined) this.#isProposing = false
      this.#belonging.learn(proposed.identity)
      return false
    })
    const { kept } = this.#belonging
    return { index, commands: others, context: kept ? withIdentity(kept, context) : context }
  }

  #takeRejected(ofCore: readonly Rejected[]): readonly Rejected[] {
    if (ofCore.length === 0 && this.#rejected.length === 0) return ofCore
    const ofCallers = ofCore.filter(({ id }) => id < firstOwnProposal)
    if (ofCallers.length < ofCore.length) this.#isProposing = false
    return [...this.#rejected.splice(0), ...ofCallers]
  }

  /** This member has learnt an identity since it asked for a snapshot. */
  get #isFetchStale(): boolean {
    if (this.#fetching === undefined) return false
    const identity = this.#belonging.own?.identity
    return identity !== undefined && identity !== this.#fetching.identity
  }

  #takeFetch(ofCore: FetchSnapshot | undefined): FetchSnapshot | undefined {
    const wanted = ofCore ?? (this.#isFetchStale ? this.#fetching : undefined)
    if (wanted === undefined) return undefined
    this.#fetching = { ...wanted, identity: this.#belonging.own?.identity }
    return this.#fetching
  }

  /** The driver fetches only a snapshot with the identity that was asked for. */
  #fetched({ index, context }: Position): void {
    if (this.#isFetchStale) return
    const identity = this.#fetching?.identity
    this.#fetching = undefined
    if (identity !== undefined) this.#belonging.learn(identity)
    this.inner.advance({ kind: 'fetched', position: { index, context: withoutIdentity(context) } })
  }
}

/** A message for several members stays one object, so that the driver encodes it once. */
function stampAll<M>(
  messages: readonly Outgoing<M>[],
  stamp: Stamp | undefined,
): Outgoing<Stamped<M>>[] {
  let last: Stamped<M> | undefined
  return messages.map(({ to, message: body }) => {
    if (last?.body !== body) last = { stamp, body }
    return { to, message: last as Stamped<M> }
  })
}
