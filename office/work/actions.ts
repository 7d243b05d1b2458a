/** Lists the audit log. */
import type { Action__Output } from '../../db-customers/api.ts'
import { page } from '../../roles/api/bodies.ts'
import { timeOf } from '../../roles/server/wire.ts'
import { action } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { automaticOperator } from './audit-log.ts'
import { operationsOf } from './define.ts'
import { keyIn, keyMessage, lookUpNames } from './names.ts'
import { type OfficeCall, pageOf } from './office.ts'

const define = operationsOf('Operators')

export const listActions = define({
  route: 'GET /v1/actions',
  summary: 'List what operators have done, newest first',
  query: requests.page
    .extend({ role: requests.role.optional(), accountId: requests.id.optional() })
    .refine(({ role, accountId }) => (role === undefined) === (accountId === undefined), {
      path: ['accountId'],
      error: 'must be given together with role',
    }),
  answer: page(action),
  async run(call, query) {
    const { role, accountId: id, cursor = '', limit } = query
    const account = role && id ? keyMessage({ role, id }) : null
    const { actions, nextCursor } = await actionsOfPeople(call, { account, cursor, limit })
    const nameOf = await lookUpNames(
      call,
      actions.map((one) => keyIn(one.account)),
    )
    const items = actions.map(({ atMs, operator, account, ...rest }) => ({
      ...rest,
      at: timeOf(atMs),
      operator: operator || null,
      account: nameOf(keyIn(account)),
    }))
    return pageOf(items, '/v1/actions', query, nextCursor)
  },
})
const ROWS_AT_ONCE = 100

/** For one page of the list. It covers half a year of hourly backups, and then ends early. */
const CALLS_MAX = 50

type Wanted = {
  readonly account: Action__Output['account']
  readonly cursor: string
  readonly limit: number
}

async function actionsOfPeople(
  call: OfficeCall,
  { account, cursor: first, limit }: Wanted,
): Promise<{ readonly actions: readonly Action__Output[]; readonly nextCursor: string }> {
  const found: Action__Output[] = []
  for (let cursor = first, calls = 1; ; calls += 1) {
    const request = { context: {}, account, cursor, limit: ROWS_AT_ONCE }
    const { actions, nextCursor } = await call.office.customers.listActions(
      request,
      call.withDeadline(),
    )
    found.push(...actions.filter(({ operator }) => operator !== automaticOperator))
    if (found.length > limit) {
      return { actions: found.slice(0, limit), nextCursor: String(found[limit - 1]?.serial) }
    }
    if (nextCursor === '' || calls === CALLS_MAX) return { actions: found, nextCursor }
    cursor = nextCursor
  }
}
