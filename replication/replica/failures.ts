/** Turns the errors that end a replica into messages that tell its operator what to do. */
import { DatabaseError } from 'pg'
import { unreachable } from '../../common/assert.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import { codeOf, isCorruption, isFileTrouble } from '../../platform/postgres/errors.ts'
import type { Postgres } from '../../platform/postgres/postgres.ts'
import { LogCorruption } from '../storage/framing.ts'
import { groupNameOf, type Named } from './plan.ts'

type ReplicaId = Named & { readonly self: MemberId }

/** The replica's log or database files are corrupt. */
export class DamagedReplica extends Error {
  override readonly name = 'DamagedReplica'
}

/** The replica's PostgreSQL cannot use its files, or lacks memory or another resource. */
class DatabaseTrouble extends Error {
  override readonly name = 'DatabaseTrouble'
}

/**
 * Explains a full disk, damaged files and other trouble of the machine, and returns any other error
 * as it is. `postgres` is undefined if it has not been started.
 */
export async function explainFailure(
  error: unknown,
  { postgres, ...replica }: ReplicaId & { readonly postgres: Postgres | undefined },
): Promise<unknown> {
  if (error instanceof DamagedReplica || error instanceof DatabaseTrouble) return error
  const name = `${groupNameOf(replica)}-${replica.self}`
  // The log wraps what PostgreSQL has reported.
  const found = error instanceof AppError ? error.cause : error
  if (found instanceof LogCorruption || isCorruption(found)) {
    const what = `What ${name} has stored is damaged: ${found.message}.`
    const message = `${what} This replica must not use it. ${howToReplace(replica)}`
    return new DamagedReplica(message, { cause: error })
  }
  const explained = (await postgres?.explain(error)) ?? error
  if (explained !== error || !isTrouble(found)) return explained
  const message =
    `The database of ${name} cannot work: ${messageOf(found)}. Check its files, their ` +
    'permissions, its disk and its memory. The replica then starts again by itself, with all ' +
    `acknowledged writes. Is a file lost for good? ${howToReplace(replica)}`
  return new DatabaseTrouble(message, { cause: error })
}

/** SQLSTATE class 53 is a lack of resources. A full disk has its own explanation. */
function isTrouble(error: unknown): boolean {
  return (
    isFileTrouble(error) || (error instanceof DatabaseError && /^53(?!100)/.test(codeOf(error)))
  )
}

/** Advice for a replica whose data cannot be used any more. */
export function howToReplace(replica: ReplicaId): string {
  const { group, self } = replica
  const name = groupNameOf(replica)
  switch (group) {
    case 'products':
      return (
        `Delete its data with ./agora wipe ${name}-${self}, then let the group take the empty ` +
        `replica in its place: ./agora members ${name} replace ${self}`
      )
    case 'customers':
      return (
        `Delete its data with ./agora wipe customers-${self}. It then fetches the data from the ` +
        'other members and returns by itself.'
      )
    default:
      return unreachable(group)
  }
}
