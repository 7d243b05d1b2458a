/** A replica serves a call only if its group is the part that the caller expects. */
import { type Binding, meets, unbound } from '../../common/binding.ts'
import type { Deadline } from '../../common/deadline.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import type { ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { bindings, committedBinding, type ProgressCounters, theOne } from './tables.ts'

/** A copy of another member's state replaces the rows unseen, so they are read again this often. */
const knownForMs = 1_000

export type Admitting = {
  readonly progressCounters: ProgressCounters
  readonly reads: ReadSource
  barrier(deadline: Deadline): Promise<void>
}

/** Undefined: the call may go on at once. Otherwise it rejects with UNAVAILABLE if it may not. */
export type Admit = (deadline: Deadline) => Promise<void> | undefined

export function admitting({ progressCounters, reads, barrier }: Admitting): Admit {
  let known: Binding = unbound
  let knownAtMs = 0

  async function isMet(expected: string): Promise<boolean> {
    // The calls that come meanwhile need not read it, too.
    knownAtMs = performance.now()
    known = await committedBinding(progressCounters, reads).catch((cause: unknown) => {
      const message = `This replica cannot read its database: ${messageOf(cause)}`
      throw new AppError('UNAVAILABLE', { message, cause })
    })
    return meets(known, expected)
  }

  async function check(expected: string, deadline: Deadline): Promise<void> {
    if (await isMet(expected)) return
    // This replica may only be behind its group.
    await barrier(deadline)
    if (await isMet(expected)) return
    const message = 'This group does not belong to the other parts. See ./agora status'
    throw new AppError('UNAVAILABLE', { message, details: { isOtherPart: true } })
  }

  return (deadline) => {
    const { expects } = deadline
    if (expects === undefined) return undefined
    const { marketplace } = reads.rows.find(bindings, theOne)?.row ?? known
    const isKnown = marketplace === known.marketplace && performance.now() < knownAtMs + knownForMs
    return isKnown && meets(known, expects) ? undefined : check(expects, deadline)
  }
}
