/** Serves the office's operations. All but the login are added through `Routes`. */
import type { Request } from 'express'
import { type RequestDeadline, unlessUpgrading } from '../../common/deadline.ts'
import { usernameKey } from '../../common/unicode.ts'
import { hasLiveKey } from '../../integrations/stripe/config.ts'
import type { Api } from '../../platform/http/api.ts'
import { idempotencyOf } from '../../platform/http/idempotency.ts'
import type { AnswerOf, DeepReadonly, Operation, ReplyOf } from '../../platform/http/operation.ts'
import type { RouteInput } from '../../platform/http/route.ts'
import type { Office, OfficeCall } from '../work/office.ts'
import { operatorSessionOf } from './gate.ts'
import { type HasRealMoney, lacksCodes, needsCodes } from './real-money.ts'

/** A handler returns the body of its answer. It sends a file itself. */
type Result<Op> =
  undefined extends AnswerOf<Op> ? Promise<void> : Promise<DeepReadonly<AnswerOf<Op>>>

export type Routes = <Op extends Operation & { readonly session: true }>(
  operation: Op,
  work: NoInfer<(call: OfficeCall, input: RouteInput<Op>) => Result<Op>>,
) => void

export function routesOf(api: Api, office: Office, hasRealMoney: HasRealMoney): Routes {
  return (operation, work) => {
    const isGuarded = needsCodes(operation)
    const refusals = isGuarded && hasLiveKey(office.config) ? ['TOTP_NOT_SET_UP'] : []
    const documented = { ...operation, problems: [...(operation.problems ?? []), ...refusals] }
    api.operation<typeof operation>(documented, async (input) => {
      const { operator } = operatorSessionOf(input.request)
      if (isGuarded && !operator.hasTotp && (await hasRealMoney())) throw lacksCodes(operator)
      const body = await work(callOf(office, input.request, input.deadline), input)
      return { body } as ReplyOf<typeof operation>
    })
  }
}

function callOf(office: Office, request: Request, deadline: RequestDeadline): OfficeCall {
  const { username } = operatorSessionOf(request).operator
  const secret = office.config.clusterSecret
  const scope = { role: 'OPERATOR', accountScope: usernameKey(username), secret }
  const options = { deadline: unlessUpgrading(deadline) }
  return {
    office,
    operator: username,
    idempotency: idempotencyOf(request, scope),
    withDeadline: () => options,
  }
}
