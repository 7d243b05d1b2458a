/**
 * Applies a batch in one transaction. It first guesses that no request is a repeat, and begins again
 * if one is. If a bug makes it fail, it rolls back and tries the commands one by one, to find out
 * which of them is at fault.
 */
import { isBug } from '../../platform/postgres/errors.ts'
import { type SqlTableSession, WrongGuess } from '../../platform/postgres/tables/table-session.ts'
import { ApplyFailure, type LogIndex, type Ordered, type Position } from '../replicated-log.ts'
import type { Application, AppliedResult, Command } from './application.ts'
import { type Applied, BatchApplier } from './batch-applier.ts'
import type { GroupBody } from './group-commands.ts'
import { movePositionSql } from './state-tables.ts'
import { AppliedRefusedEntry } from './verdicts.ts'

/** A new session, what it starts from, and the arguments of StateMachine.apply(). */
export type BegunBatch<Body extends { readonly type: string }> = {
  readonly session: SqlTableSession
  readonly applied: Applied
  readonly batch: readonly Ordered<Command<Body | GroupBody>>[]
  readonly upTo: Position
  readonly positionAt: ((index: LogIndex) => Position) | undefined
}

type Committed = { readonly results: AppliedResult[]; readonly applied: Applied }

/**
 * Calls `begin` for each attempt. After an ApplyFailure nothing has changed. After any other error,
 * nobody knows whether the batch was committed. `isOfCommand`: which errors become an ApplyFailure.
 */
export async function commitBatch<Body extends { readonly type: string }>(
  application: Application<Body>,
  begin: () => Promise<BegunBatch<Body>>,
  isOfCommand: (error: unknown) => boolean = isBug,
): Promise<Committed> {
  for (let way: 'guessing' | 'asking' | 'singly' = 'guessing'; ;) {
    const { session, applied, batch, upTo, positionAt } = await begin()
    const isSingly = way === 'singly'
    if (way === 'guessing') session.allowGuesses()
    const applier = new BatchApplier(session, application, applied)
    const { results } = applier
    let isCommitting = false
    try {
      await applier.run(batch, { mayEndEarly: positionAt !== undefined, isSingly })
      const last = results.length < batch.length ? batch[results.length - 1] : undefined
      const position = (last && positionAt?.(last.index)) ?? upTo
      const values = [position.index, position.context ?? null]
      isCommitting = true
      await session.commit({ text: movePositionSql, values })
      return { results, applied: { ...applier.applied, position } }
    } catch (error) {
      if (error instanceof AppliedRefusedEntry || !isOfCommand(error)) throw error
      if (!(await session.abandon())) throw error
      if (isSingly) throw isCommitting ? error : new ApplyFailure(results.length, error)
      way = error instanceof WrongGuess ? 'asking' : 'singly'
    }
  }
}
