/** The latest join of each other member, and when that member itself was last heard. */
import type { MemberId } from '../../../common/member.ts'
import type { Incarnation, ViewId, ViewMember } from '../view.ts'
import type { JoinRecord } from '../wire/message.ts'

export class JoinTable {
  readonly #self: MemberId
  readonly #joins = new Map<MemberId, { readonly record: JoinRecord; readonly tick: number }>()
  readonly #heard = new Map<
    MemberId,
    { readonly incarnation: Incarnation; readonly tick: number }
  >()
  /** They count as not heard, until their next datagram (suspicion.ts). */
  readonly #suspected = new Set<MemberId>()
  #groupExists = false
  #highestViewNumber = 0

  constructor(self: MemberId) {
    this.#self = self
  }

  /** Some member has installed a view: this is not a new group. */
  get groupExists(): boolean {
    return this.#groupExists
  }

  /** The highest number of all view ids that this member has heard of. */
  get highestViewNumber(): number {
    return this.#highestViewNumber
  }

  /** The highest known incarnation of the member. */
  incarnationOf(member: MemberId): Incarnation | undefined {
    const heard = this.#heard.get(member)?.incarnation
    const joined = this.#joins.get(member)?.record.incarnation
    if (heard === undefined || joined === undefined) return heard ?? joined
    return Math.max(heard, joined) as Incarnation
  }

  /** A datagram has come from the member itself, in its current incarnation. */
  hear(member: MemberId, incarnation: Incarnation, now: number): void {
    this.#heard.set(member, { incarnation, tick: now })
    this.#suspected.delete(member)
  }

  /** True if that is news. */
  suspect(member: MemberId): boolean {
    if (!this.#heard.has(member) || this.#suspected.has(member)) return false
    this.#suspected.add(member)
    return true
  }

  isSuspected(member: MemberId): boolean {
    return this.#suspected.has(member)
  }

  /** Members heard lately. */
  heard(now: number, timeoutTicks: number): ViewMember[] {
    return [...this.#heard]
      .filter(([id, { tick }]) => this.#counts(id) && now - tick <= timeoutTicks)
      .map(([id, { incarnation }]) => ({ id, incarnation }))
      .sort((a, b) => a.id - b.id)
  }

  /** The same members as bits, for the header of every datagram. */
  heardMask(voters: readonly MemberId[], now: number, timeoutTicks: number): number {
    let mask = 0
    for (const [id, { tick }] of this.#heard) {
      if (this.#counts(id) && now - tick <= timeoutTicks) mask |= 1 << voters.indexOf(id)
    }
    return mask
  }

  heardTick(member: MemberId): number | undefined {
    return this.#heard.get(member)?.tick
  }

  /** A join, from the member itself or passed on. True if it is news. */
  add(record: JoinRecord, now: number): boolean {
    this.noteViewId(record.promised)
    if (record.installed !== undefined) this.noteView(record.installed)
    if (record.member === this.#self) return false
    const known = this.#joins.get(record.member)?.record
    if (known !== undefined && !isNewer(record, known)) return false
    if (record.incarnation < (this.incarnationOf(record.member) ?? 0)) return false
    this.#joins.set(record.member, { record, tick: now })
    return true
  }

  /** The group exists, and has these voters. Joins of an earlier epoch say nothing about it. */
  beginEpoch(voters: readonly MemberId[]): void {
    this.#groupExists = true
    this.#joins.clear()
    for (const id of this.#heard.keys()) if (!voters.includes(id)) this.#heard.delete(id)
  }

  /** Somebody has installed this view. */
  noteView(id: ViewId): void {
    this.#groupExists = true
    this.noteViewId(id)
  }

  /** This id is used up, whether or not its view was installed. */
  noteViewId(id: ViewId | undefined): void {
    if (id !== undefined) this.#highestViewNumber = Math.max(this.#highestViewNumber, id.number)
  }

  record(member: MemberId): JoinRecord | undefined {
    return this.#joins.get(member)?.record
  }

  /** Joins that came lately, of incarnations that have not been replaced. */
  records(now: number, timeoutTicks: number): JoinRecord[] {
    return [...this.#joins.values()]
      .filter(({ tick }) => now - tick <= timeoutTicks)
      .map(({ record }) => record)
      .filter(({ member, incarnation }) => incarnation === this.incarnationOf(member))
      .sort((a, b) => a.member - b.member)
  }

  #counts(member: MemberId): boolean {
    return member !== this.#self && !this.#suspected.has(member)
  }
}

function isNewer(record: JoinRecord, known: JoinRecord): boolean {
  if (record.incarnation !== known.incarnation) return record.incarnation > known.incarnation
  return record.number > known.number
}
