/** Starts a backup again with another member, if the one that was chosen cannot deliver its rows. */
import { AppError, messageOf } from '../../common/errors.ts'

/** The message names the member. */
export class MemberFailed extends AppError {
  /** Such as products-0. */
  readonly member: string

  constructor(member: string, cause: unknown) {
    super('UNAVAILABLE', { message: `${member}: ${messageOf(cause)}`, cause })
    this.member = member
  }
}

/** By the name of the member. */
export type Failures = ReadonlyMap<string, MemberFailed>

/** `attempt` must leave out the members that have failed, so each costs one attempt at most. */
export async function fromAnyMember<Result>(
  attempt: (failures: Failures) => Promise<Result>,
): Promise<Result> {
  const failures = new Map<string, MemberFailed>()
  for (;;) {
    try {
      return await attempt(failures)
    } catch (error) {
      if (!(error instanceof MemberFailed) || failures.has(error.member)) throw error
      failures.set(error.member, error)
    }
  }
}
