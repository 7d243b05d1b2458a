/** Serves the office's operations, all but the login. */
import type { Request, Response } from 'express'
import { type RequestDeadline, unlessUpgrading } from '../../common/deadline.ts'
import { usernameKey } from '../../common/unicode.ts'
import { hasLiveKey } from '../../integrations/stripe/config.ts'
import type { Api } from '../../platform/http/api.ts'
import { idempotencyOf } from '../../platform/http/idempotency.ts'
import { alreadySent, type Operation } from '../../platform/http/operation.ts'
import { inPieces, sendPiece } from '../../roles/server/accounts/file-sender.ts'
import { operations } from '../operations.ts'
import type { CsvFile } from '../work/define.ts'
import type { Office, OfficeCall } from '../work/office.ts'
import { operatorSessionOf } from './gate.ts'
import { lacksCodes } from './real-money.ts'
import type { ServerParts, Visit } from './visit.ts'

export function addRoutes(api: Api, office: Office, parts: ServerParts): void {
  for (const { harmless, run, ...operation } of operations) {
    const refusals = !harmless && hasLiveKey(office.config) ? (['TOTP_NOT_SET_UP'] as const) : []
    const documented = { ...operation, problems: [...(operation.problems ?? []), ...refusals] }
    api.operation<Operation>(documented, async ({ params, query, body, ...input }) => {
      const session = operatorSessionOf(input.request)
      const { operator } = session
      if (!harmless && !operator.hasTotp && (await parts.hasRealMoney())) throw lacksCodes(operator)
      const visit: Visit = { ...parts, ...input, session }
      const call = callOf(office, input.request, input.deadline)
      const answer = await run(call, Object.assign({}, params, query, body), visit)
      if (operation.replies[200]?.otherType === undefined) return { body: answer } as never
      await sendFile(input.response, answer as CsvFile)
      return alreadySent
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

async function sendFile(response: Response, { name, pieces }: CsvFile): Promise<void> {
  for await (const piece of inPieces(pieces)) {
    await sendPiece(response, piece, name)
    if (response.destroyed) return
  }
  response.end()
}
