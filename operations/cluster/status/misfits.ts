/** Names the parts that do not belong to the others, for `status`, `doctor` and `up`. */
import type { Cluster } from '../cluster.ts'
import { misfitsOf } from '../groups/parts.ts'
import { replicaGroups, serviceOf } from '../plan.ts'
import type { ProcessStatus, Warning } from './status.ts'

const partOf = (process: ProcessStatus): string =>
  process.group === 'payment' ? 'ledger' : serviceOf(process)

/** Adds a warning to the processes of each such part. Call it after withWarnings(). */
export async function withMisfits(
  processes: readonly ProcessStatus[],
  cluster: Pick<Cluster, 'config'>,
): Promise<ProcessStatus[]> {
  const working = processes.filter(({ probe, replication }) => replication?.writable ?? probe.ready)
  if (working.length === 0) return [...processes]
  // Waiting for the others would make `status` slow when it is needed most.
  const silent = [...replicaGroups(cluster.config).map(({ name }) => name), 'ledger'].filter(
    (part) => !working.some((process) => partOf(process) === part),
  )
  const misfits = await misfitsOf(cluster, silent)
  return processes.map((process) => {
    const { found, advice } = misfits.get(partOf(process)) ?? {}
    if (found === undefined || advice === undefined) return process
    const warning: Warning = { kind: 'parts', found, advice }
    return { ...process, warnings: [warning, ...(process.warnings ?? [])] }
  })
}

/** For `up`: why the servers refuse a group, by the group's name. Each reason is given once. */
export async function misfitNotes(cluster: Pick<Cluster, 'config'>): Promise<Map<string, string>> {
  const groups = [...(await misfitsOf(cluster))].filter(([part]) => part !== 'ledger')
  const parts = new Map(
    groups.map(([part, { found, advice }]) => [`${found}\n  → ${advice}`, part]),
  )
  return new Map([...parts].map(([note, part]) => [part, note]))
}

/** For `up`, whose servers are ready without the ledger. Undefined: it belongs to the groups. */
export async function ledgerNote(cluster: Pick<Cluster, 'config'>): Promise<string | undefined> {
  const misfit = (await misfitsOf(cluster)).get('ledger')
  return misfit && `Nobody can pay, because ${misfit.found}.\n  → ${misfit.advice}`
}
