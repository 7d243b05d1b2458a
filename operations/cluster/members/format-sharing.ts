/** The processes that share a database, as a table. */
import { type Column, formatTable } from '../../../platform/terminal/table.ts'
import type {
  SharingGroupStatus,
  SharingMemberStatus,
} from '../../../replication/operator/sharing-status.ts'
import { numberColumn } from '../format.ts'

export function formatSharing(
  group: string,
  { writable, reason, members }: SharingGroupStatus,
  width?: number,
): string {
  const lines = [`${group}: processes that share the PostgreSQL of DATABASE_URL`]
  if (!writable) lines.push(`The group takes no writes: ${reason}`)
  return [...lines, '', formatTable(members, columns, { width })].join('\n')
}

const columns: readonly Column<SharingMemberStatus>[] = [
  { title: 'process', value: ({ id }) => String(id) },
  { title: 'address', value: ({ address }) => address },
  { title: 'primary', value: ({ primary }) => primary ?? '-' },
  numberColumn('applied', ({ appliedIndex }) => appliedIndex),
  { title: '', value: ({ problem }) => problem, mayCut: true },
]
