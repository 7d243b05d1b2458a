/**
 * Keeps restricted accounts (common/office/standing.ts) from the writes that go to a products
 * group, which knows no accounts. The customers group refuses its own commands itself.
 */
import { AppError } from '../../common/errors.ts'
import { restrictionOf } from '../../common/office/standing.ts'
import type { Account__Output } from '../../db-customers/api.ts'
import type { Api } from '../../platform/http/api.ts'
import type { Sessions } from './sessions.ts'
import { sessionOf } from './writes.ts'

export type Restriction = {
  /** When a restricted account may do it all the same. `body` has passed the operation's schema. */
  readonly unless?: (account: Account__Output, body: unknown) => boolean
}

/** By the id of the operation. */
export type Restrictions = Readonly<Record<string, Restriction>>

/** The same API, in which these operations answer and document ACCOUNT_RESTRICTED. */
export function withRestrictions(api: Api, sessions: Sessions, restrictions: Restrictions): Api {
  return {
    ...api,
    operation(operation, work) {
      const restriction = restrictions[operation.id]
      if (restriction === undefined) return api.operation(operation, work)
      const problems = [...(operation.problems ?? []), 'ACCOUNT_RESTRICTED' as const]
      const documented: typeof operation = { ...operation, problems }
      api.operation(documented, async (input) => {
        const { account } = await sessionOf(input, sessions)
        const message = restrictionOf(account)
        if (message === undefined || restriction.unless?.(account, input.body)) return work(input)
        throw new AppError('ACCOUNT_RESTRICTED', { message })
      })
    },
  }
}
