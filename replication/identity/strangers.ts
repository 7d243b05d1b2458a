/** The members of other groups that this member has heard lately, and what it says about them. */
import type { MemberId } from '../../common/member.ts'
import type { GroupIdentity } from '../protocol.ts'
import { identityText, type Stamp } from './stamp.ts'

type Heard = {
  readonly identity: GroupIdentity
  readonly atMs: number
  /**
   * When the stranger last wrote to this member as to one of its own group, while that group worked.
   * Say member 2 loses its disk, is started with only itself listed, and founds a new group. Members
   * 0 and 1 go on writing to it, which shows it the mistake.
   */
  readonly expectedAtMs: number
}

const rememberMs = 5_000
const noticeEveryMs = 100

export class Strangers {
  readonly #nowMs: () => number
  readonly #heard = new Map<MemberId, Heard>()
  readonly #noticedAtMs = new Map<MemberId, number>()
  #noticesDue: MemberId[] = []

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs
  }

  /** `isAddressed`: it has written to this member as to one of its own group. */
  note(from: MemberId, { identity, isWorking }: Stamp, isAddressed: boolean): void {
    const atMs = this.#nowMs()
    const before = this.#heard.get(from)?.expectedAtMs ?? -Infinity
    this.#heard.set(from, {
      identity,
      atMs,
      expectedAtMs: isWorking && isAddressed ? atMs : before,
    })
  }

  /** Its message was dropped. It may be an empty disk, which needs the identity to be heard. */
  notify(to: MemberId): void {
    const nowMs = this.#nowMs()
    if (nowMs - (this.#noticedAtMs.get(to) ?? -Infinity) < noticeEveryMs) return
    this.#noticedAtMs.set(to, nowMs)
    this.#noticesDue.push(to)
  }

  get hasNotices(): boolean {
    return this.#noticesDue.length > 0
  }

  takeNotices(): readonly MemberId[] {
    const due = this.#noticesDue
    if (due.length > 0) this.#noticesDue = []
    return due
  }

  tick(): void {
    for (const [id, { atMs }] of this.#heard) {
      if (this.#nowMs() - atMs > rememberMs) this.#heard.delete(id)
    }
  }

  /** Whether another group works, and expects one of its members at this address. */
  get isExpectedByOthers(): boolean {
    if (this.#heard.size === 0) return false
    const sinceMs = this.#nowMs() - rememberMs
    return [...this.#heard.values()].some(({ expectedAtMs }) => expectedAtMs >= sinceMs)
  }

  /** Undefined: there are none. A member cannot know which side is the mistake, so it names none. */
  describe(own: GroupIdentity | undefined): string | undefined {
    const [first] = this.#heard
    if (first === undefined) return undefined
    const [id, { identity }] = first
    const group = own === undefined ? 'a group without an identity' : `group ${identityText(own)}`
    return (
      `The data of this member belongs to ${group}, and that of member ${id} to another group, ` +
      `${identityText(identity)}. One of them is from before a restore, was founded by mistake, or ` +
      'is of another marketplace. ./agora status shows which.'
    )
  }
}
