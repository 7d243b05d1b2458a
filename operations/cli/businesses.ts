/** `./agora businesses clients` and `assign`. */
import { AppError } from '../../common/errors.ts'
import { pagesFrom } from '../../common/pages.ts'
import { createPortalsGroupClient, type PortalsGroupClient } from '../../db-products/api.ts'
import { withAuditLog } from '../../office/work/audit-log.ts'
import { createLogger } from '../../platform/observability/log.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { printResult } from '../../roles/cli/output.ts'
import { newWrite } from '../cluster/office/calls.ts'
import type { ClusterConnection } from './connection.ts'

type AssignFlags = { readonly all?: boolean; readonly from?: string }
type Move = { readonly from: string; readonly to: string }
type Assigned = { clients: number; orders: number }

export async function list(connection: ClusterConnection, business = ''): Promise<void> {
  using group = connect(connection)
  const clients = await clientIds(connection, group, business)
  const none = business === '' ? 'No client is shared.' : `${business} has no clients.`
  printResult(connection, { clients }, clients.join('\n') || none)
}

export async function assign(
  connection: ClusterConnection,
  { to, ids }: { readonly to: string; readonly ids: readonly string[] },
  { all = false, from = '' }: AssignFlags,
): Promise<void> {
  if (all === ids.length > 0) throw new UsageError('Either name some clients, or add --all.')
  const { portalKeys } = connection.cluster.config
  // The keys may be set only on the machines of the portals.
  if (portalKeys.length > 0 && !portalKeys.some(({ business }) => business === to)) {
    throw new UsageError(`No key in PORTAL_KEYS has the name ${to}. Name the keys first.`)
  }
  using group = connect(connection)
  const known = new Set(await clientIds(connection, group, from))
  const unknown = ids.find((id) => !known.has(id))
  if (unknown !== undefined) {
    const what = from === '' ? `shared client ${unknown}` : `client ${unknown} of ${from}`
    throw new AppError('CLIENT_NOT_FOUND', { message: `There is no ${what}. Nothing is changed.` })
  }
  const chosen = all ? known : new Set(ids)
  const assigned: Assigned = { clients: 0, orders: 0 }
  const note = `${chosen.size} of ${from || 'the shared ones'}`
  const entry = { action: 'assign clients', subject: `business ${to}`, note }
  const refusal = await withAuditLog(connection.call(), entry, async () => {
    try {
      for (const id of chosen) await assignOne(connection, group, { id, from, to }, assigned)
      return undefined
    } catch (error) {
      // Throwing would remove the entry, although some rows have moved.
      const isPartial = assigned.clients + assigned.orders > 0
      if (isPartial && error instanceof AppError && error.code === 'ID_TAKEN') return error
      throw error
    }
  })
  const text = `Assigned to ${to}: clients ${assigned.clients}, orders ${assigned.orders}.`
  printResult(connection, assigned, text)
  if (refusal !== undefined) throw refusal
}

/** Adds what it has moved to `assigned`, also if it fails later. */
async function assignOne(
  connection: ClusterConnection,
  group: PortalsGroupClient,
  move: Move & { readonly id: string },
  assigned: Assigned,
): Promise<void> {
  for (let isDone = false; !isDone;) {
    const request = { context: newWrite(), ...move }
    const step = await group.assignClient(request, connection.call().withDeadline())
    assigned.clients += Number(step.hasClient)
    assigned.orders += step.orders
    isDone = step.isDone
  }
}

/** An empty `business` means the shared ones. */
async function clientIds(
  connection: ClusterConnection,
  group: PortalsGroupClient,
  business: string,
): Promise<string[]> {
  const pages = pagesFrom(
    '',
    (afterId) => group.listClientIds({ business, afterId }, connection.call().withDeadline()),
    ({ ids }) => ids.at(-1),
  )
  const all: string[] = []
  for await (const { ids } of pages) all.push(...ids)
  return all
}

/** The first products group has all clients and orders. */
function connect({ cluster: { config } }: ClusterConnection): PortalsGroupClient & Disposable {
  const group = createPortalsGroupClient({
    members: config.productDbs,
    secret: config.clusterSecret,
    dataDir: config.dataDir,
    logger: createLogger({ name: 'operator', level: 'silent' }),
  })
  return Object.assign(group, { [Symbol.dispose]: () => group.close() })
}
