/** `./agora members GROUP`: shows the members of a group. */
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { type Column, formatTable } from '../../../platform/terminal/table.ts'
import { nameOf } from '../../../replication/halt/halt.ts'
import type {
  RaftGroupStatus,
  RaftMemberStatus,
} from '../../../replication/operator/raft-status.ts'
import type {
  SharingGroupStatus,
  SharingMemberStatus,
} from '../../../replication/operator/sharing-status.ts'
import { type Cluster, productsOf } from '../cluster.ts'
import { formatDuration, numberColumn } from '../format.ts'
import {
  connectToCustomers,
  connectToProducts,
  connectToSharing,
  type GroupConnection,
} from '../groups/connections.ts'
import type { DatabaseGroup } from '../plan.ts'
import { lacksMajority, salvageAdvice } from '../status/lost-majority.ts'
import { printResult } from '../status/print.ts'
import { formatCustomers } from './format-customers.ts'

export type ShowOptions = { readonly json: boolean; readonly watch: boolean }

/** Resolves with the exit code: 0, or 1 if the group takes no writes. */
export async function showMembers(
  cluster: Cluster,
  group: DatabaseGroup,
  { json, watch }: ShowOptions,
): Promise<number> {
  const name = group === 'products' ? productsOf(cluster).name : group
  if (cluster.config.engines[group] === 'postgres') {
    using connection = connectToSharing(cluster, group)
    return await show(connection, (view, width) => formatSharing(name, view, width))
  }
  if (group === 'products') {
    using connection = connectToProducts(cluster)
    return await show(connection, (view, width) => formatProducts(view, width, name))
  }
  using connection = connectToCustomers(cluster)
  return await show(connection, formatCustomers)

  function show<View extends { readonly writable: boolean }>(
    connection: GroupConnection<View>,
    format: (view: View, width?: number) => string,
  ): Promise<number> {
    const look = async (width: number | undefined) => {
      const view = await connection.look()
      return {
        text: json ? JSON.stringify({ group: name, ...view }) : format(view, width),
        exitCode: view.writable ? exitCodes.ok : exitCodes.error,
      }
    }
    return printResult(look, { everyMs: watch ? 1_000 : undefined })
  }
}

/** The processes that share a database, as a table. */
export function formatSharing(
  group: string,
  { writable, reason, members }: SharingGroupStatus,
  width?: number,
): string {
  const lines = [`${group}: processes that share the PostgreSQL of DATABASE_URL`]
  if (!writable) lines.push(`The group takes no writes: ${reason}`)
  return [...lines, '', formatTable(members, sharingColumns, { width })].join('\n')
}

const sharingColumns: readonly Column<SharingMemberStatus>[] = [
  { title: 'process', value: ({ id }) => String(id) },
  { title: 'address', value: ({ address }) => address },
  { title: 'primary', value: ({ primary }) => primary ?? '-' },
  numberColumn('applied', ({ appliedIndex }) => appliedIndex),
  { title: '', value: ({ problem }) => problem, mayCut: true },
]

/** The members of the products group as a table. */
export function formatProducts(view: RaftGroupStatus, width?: number, name = 'products'): string {
  const lines = [`${name}: ${headline(view)}`]
  if (view.changing) lines.push('A change of the members is in progress.')
  if (view.transferring) lines.push('The leadership is being transferred.')
  if (!view.writable) lines.push(`The group takes no writes: ${view.reason}`)
  if (lacksMajority(view)) lines.push(salvageAdvice)
  return [...lines, '', formatTable(view.members, productsColumns, { width })].join('\n')
}

function headline(view: RaftGroupStatus): string {
  if (view.protocol === undefined) return 'no member answers'
  if (view.protocol !== 'raft') return 'a single replica'
  if (view.leader === undefined) return 'no leader'
  const { leader, term, firstIndex, lastIndex, commitIndex } = view
  return `member ${leader} leads in term ${term}; log ${firstIndex} to ${lastIndex}, committed to ${commitIndex}`
}

const productsColumns: readonly Column<RaftMemberStatus>[] = [
  { title: 'member', value: ({ id }) => String(id) },
  { title: 'address', value: ({ address }) => address || '-' },
  { title: 'role', value: ({ role }) => role },
  { title: 'state', value: describeState, mayCut: true },
  numberColumn('match index', ({ matchIndex }) => matchIndex),
  numberColumn('lag', ({ lag }) => lag),
  {
    title: 'last heard',
    value: ({ lastHeardMsAgo: ms }) => (ms === undefined ? '-' : formatDuration(ms)),
    align: 'right',
  },
  numberColumn('applied', ({ appliedIndex }) => appliedIndex),
  { title: '', value: ({ outside, problem }) => outside ?? problem, mayCut: true },
]

function describeState({ role, state, transfer, halt }: RaftMemberStatus): string {
  if (halt !== undefined) return `halted at ${nameOf(halt)}`
  return transfer ?? (role === 'leader' || state === 'unknown' ? '-' : state)
}
