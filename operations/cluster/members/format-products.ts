/** The members of the products group as a table. */
import { type Column, formatTable } from '../../../platform/terminal/table.ts'
import { nameOf } from '../../../replication/halt/halt.ts'
import type {
  RaftGroupStatus,
  RaftMemberStatus,
} from '../../../replication/operator/raft-status.ts'
import { formatDuration, numberColumn } from '../format.ts'
import { lacksMajority, salvageAdvice } from '../status/lost-majority.ts'

export function formatProducts(view: RaftGroupStatus, width?: number, name = 'products'): string {
  const lines = [`${name}: ${headline(view)}`]
  if (view.changing) lines.push('A change of the members is in progress.')
  if (view.transferring) lines.push('The leadership is being transferred.')
  if (!view.writable) lines.push(`The group takes no writes: ${view.reason}`)
  if (lacksMajority(view)) lines.push(salvageAdvice)
  return [...lines, '', formatTable(view.members, columns, { width })].join('\n')
}

function headline(view: RaftGroupStatus): string {
  if (view.protocol === undefined) return 'no member answers'
  if (view.protocol !== 'raft') return 'a single replica'
  if (view.leader === undefined) return 'no leader'
  const { leader, term, firstIndex, lastIndex, commitIndex } = view
  return `member ${leader} leads in term ${term}; log ${firstIndex} to ${lastIndex}, committed to ${commitIndex}`
}

const columns: readonly Column<RaftMemberStatus>[] = [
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
