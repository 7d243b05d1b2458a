/**
 * Hints that a process has died (ProtocolCore.suspect). True ones follow a crash, but may be lost or
 * come late. False ones are about a member that runs, and reach any number of the others.
 */
import type { MemberId } from '../../common/member.ts'
import { pick, type Random } from '../../common/random.ts'
import type { Hint } from '../../replication/protocol.ts'
import type { EventQueue } from './event-queue.ts'
import type { SimulationOptions } from './options.ts'

type HintParts = {
  readonly random: Random
  readonly queue: EventQueue
  readonly options: SimulationOptions
  readonly members: readonly {
    readonly id: MemberId
    suspect(member: MemberId, hint: Hint): void
  }[]
}

export class Hints {
  readonly #parts: HintParts
  #isOver = false
  count = 0

  constructor(parts: HintParts) {
    this.#parts = parts
  }

  start(): void {
    const { members, options, queue, random } = this.#parts
    if (options.falseHintEveryMs === 0) return
    queue.after(-Math.log(1 - random.next()) * options.falseHintEveryMs, () => {
      if (this.#isOver) return
      this.#tell(pick(members, random).id, random.next())
      this.start()
    })
  }

  /** No false hints follow. */
  end(): void {
    this.#isOver = true
  }

  crashed(member: MemberId): void {
    this.#tell(member, this.#parts.options.trueHintShare)
  }

  #tell(about: MemberId, share: number): void {
    const { members, options, queue, random } = this.#parts
    for (const member of members) {
      if (member.id === about || random.next() >= share) continue
      this.count += 1
      const hint = random.next() < 0.2 ? 'closed' : 'refused'
      queue.after(random.next() * 3 * options.delayMaxMs, () => member.suspect(about, hint))
    }
  }
}
