/** The gRPC service of group.proto. Operators use it to see a group and to change its members. */
import { z } from 'zod'
import { unreachable } from '../../common/assert.ts'
import { formatHostPort, parseHostPort } from '../../common/host-port.ts'
import { memberId } from '../../common/member.ts'
import { connectionProblem } from '../../platform/connection.ts'
import type { RequestLog } from '../../platform/observability/request-log.ts'
import { loadService } from '../../platform/rpc/proto.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import { unary } from '../../platform/rpc/unary.ts'
import type { CompareRows } from '../consistency-check/schedule.ts'
import { integer, parseRequest } from '../replica/requests.ts'
import type { GroupAction, ReplicatedLog } from '../replicated-log.ts'
import type { GroupAction as ActionMessage, GroupDefinition, GroupHandlers } from './gen/index.ts'

export const groupProto = 'replication/operator/group.proto'

export function groupDefinition(): GroupDefinition {
  return loadService(groupProto, 'agora.group.v1.Group')
}

export function groupService({
  log,
  compareRows,
  requestLog,
}: {
  readonly log: Pick<ReplicatedLog<never, never>, 'administer' | 'status'>
  readonly compareRows: CompareRows
  readonly requestLog: RequestLog
}): RpcService {
  const implementation: GroupHandlers = {
    GetStatus: unary(async () => ({ json: JSON.stringify(log.status()) }), { requestLog }),
    Administer: unary(
      async (message, { deadline }) => {
        const action = decodeAction(message)
        const actionLog = requestLog.of(deadline.requestId)
        actionLog.info({ action }, 'an operator asks for a change of the group')
        await log.administer(action, deadline)
        actionLog.info({ action }, 'the group was changed')
        return {}
      },
      { requestLog },
    ),
    CheckConnections: unary(
      async (message) => {
        const { addresses } = parseRequest(addressesSchema, message)
        return { problems: await Promise.all(addresses.map((at) => connectionProblem(at))) }
      },
      { requestLog },
    ),
    CompareRows: unary(
      async (message, { deadline }) => {
        await compareRows(parseRequest(comparisonSchema, message), deadline)
        return {}
      },
      { requestLog },
    ),
  }
  return {
    definition: groupDefinition(),
    implementation,
    // A replica that starts for the first time compares its settings with those of the others.
    callers: ['customers', 'products'],
    callersOf: { Administer: [], CheckConnections: [], CompareRows: [] },
  }
}

const membersMax = 100
/** An id has at most two digits, as in the configuration. */
const id = integer(0, 99).transform(memberId)
const address = z
  .object({ host: z.string(), port: z.number() })
  // The same syntax as in the configuration, because the address may end up there.
  .refine((given) => parseHostPort(formatHostPort(given)) !== undefined, {
    error: 'must be a host and a port from 1 to 65535',
  })
const addressesSchema = z.object({ addresses: z.array(address).max(membersMax) })
const comparisonSchema = z.object({ inBackground: z.boolean() })
const actionSchema = z.discriminatedUnion(
  'action',
  [
    z.object({ action: z.literal('add'), add: z.object({ id, address, learner: z.boolean() }) }),
    z.object({ action: z.literal('promote'), promote: z.object({ id }) }),
    z.object({ action: z.literal('remove'), remove: z.object({ id }) }),
    z.object({
      action: z.literal('replace'),
      replace: z.object({ id, address: address.nullable() }),
    }),
    z.object({ action: z.literal('transfer'), transfer: z.object({ to: id.optional() }) }),
  ],
  { error: 'must be one of add, promote, remove, replace, transfer' },
)

/** Throws INVALID_ARGUMENT with an entry for each invalid field. */
export function decodeAction(encoded: unknown): GroupAction {
  const message = parseRequest(actionSchema, encoded)
  const kind = message.action
  switch (kind) {
    case 'add': {
      const { id: added, address: at, learner } = message.add
      return { kind, member: { id: added, ...at }, learner }
    }
    case 'promote':
      return { kind, ...message.promote }
    case 'remove':
      return { kind, ...message.remove }
    case 'replace':
      return { kind, id: message.replace.id, address: message.replace.address ?? undefined }
    case 'transfer':
      return { kind, to: message.transfer.to }
    default:
      return unreachable(kind)
  }
}

export function encodeAction(action: GroupAction): ActionMessage {
  switch (action.kind) {
    case 'add': {
      const { member, learner } = action
      return { add: { id: member.id, address: member, learner } }
    }
    case 'promote':
      return { promote: action }
    case 'remove':
      return { remove: action }
    case 'replace':
      return { replace: { id: action.id, address: action.address ?? null } }
    case 'transfer':
      return { transfer: action.to === undefined ? {} : { to: action.to } }
    default:
      return unreachable(action)
  }
}
