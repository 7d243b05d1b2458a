/** Turns a backup into the commands that fill a group (replication/state-machine/restore.ts). */
import { randomUUID } from 'node:crypto'
import {
  isRestored,
  type RestoreBody,
  restoreId,
  storedRowsId,
} from '../../replication/state-machine/restore.ts'
import type { ReplicaGroup } from '../cluster/plan.ts'
import { type Header, stateVersionOf, type Totals } from '../backup/file.ts'
import type { Row } from '../backup/lines.ts'
import { readBackup } from '../backup/read.ts'

type Group = ReplicaGroup['name']

type RowsCommand = {
  readonly group: Group
  readonly requestId: string
  readonly body: { readonly type: 'storeRows'; readonly rows: readonly Row[] }
}

/** The same ones each time, so that a repeated restore has no second effect. */
export async function* rowsCommands(path: string, backupId: string): AsyncGenerator<RowsCommand> {
  const numbers = new Map<string, number>()
  for await (const line of readBackup(path)) {
    if (!('rows' in line) || !isRestored({ name: line.table })) continue
    const { group, table, rows } = line
    const number = numbers.get(`${group}.${table}`) ?? 0
    numbers.set(`${group}.${table}`, number + 1)
    const requestId = storedRowsId(backupId, table, number)
    yield { group, requestId, body: { type: 'storeRows', rows } }
  }
}

/** It follows all rows of its group. A group that the backup lacks gets only the gap. */
export function fillCommand(
  header: Header,
  totals: Totals,
  group: Group,
  gap: number,
): { readonly requestId: string; readonly body: Extract<RestoreBody, { type: 'restore' }> } {
  const tables = (header.tables[group] ?? []).filter(isRestored).map(({ name, columns }) => ({
    name,
    columns: [...columns],
    rows: totals[`${group}.${name}`] ?? 0,
  }))
  const version = stateVersionOf(header, group)
  const takenAtMs = Date.parse(header.takenAt)
  return {
    requestId: restoreId(header.id, randomUUID()),
    body: { type: 'restore', backupId: header.id, version, gap, takenAtMs, tables },
  }
}
