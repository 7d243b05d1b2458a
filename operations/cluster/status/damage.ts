/** Names the replicas whose database is damaged, and what repairs each. */
import { serviceOf } from '../plan.ts'
import type { ProcessStatus, Warning } from './status.ts'

export function damageWarnings(
  processes: readonly ProcessStatus[],
): (Warning & { readonly about: readonly ProcessStatus[] })[] {
  return processes.flatMap((process) => {
    const damage = process.replication?.damage
    if (damage === undefined) return []
    const found = `${process.name} is damaged: ${damage}`
    return { kind: 'damage', found, advice: repairOf(process, processes), about: [process] }
  })
}

function repairOf(damaged: ProcessStatus, processes: readonly ProcessStatus[]): string {
  const { name, group } = damaged
  const service = serviceOf(damaged)
  const members = processes.filter((one) => serviceOf(one) === service)
  if (members.every(({ replication }) => replication?.damage !== undefined)) {
    return `no other member of ${service} is whole. Restore the last backup: docs/operating/backup.md`
  }
  const id = name.slice(service.length + 1)
  const readmit = group === 'products' ? ` && ./agora members ${service} replace ${id}` : ''
  return `replace its data with that of the others, on its machine: ./agora wipe ${name}${readmit}`
}
