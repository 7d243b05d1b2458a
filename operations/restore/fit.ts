/** Checks that a group can take its part of a backup, before anything is changed. */
import { impliedDecimals } from '../../common/money.ts'
import type { RestoreTarget } from '../../replication/backup/service.ts'
import { oldestRestorable } from '../../replication/state-machine/restore.ts'
import { schemaDifference } from '../../replication/transfer/state-schema.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import type { ReplicaGroup } from '../cluster/plan.ts'
import { type Header, stateVersionOf } from '../backup/file.ts'

type Group = ReplicaGroup['name']

/** Older replicas cannot leave a gap, and would give ids out again. */
const oldestTarget = 11

/** Throws UsageError. */
export function requireFit(header: Header, group: Group, target: RestoreTarget): void {
  const problem = versionProblem(header, group, target)
  if (problem !== undefined) throw new UsageError(problem)
  if (target.currency !== header.currency) {
    throw new UsageError(
      `The backup has prices in ${header.currency}, and this marketplace uses ` +
        `${target.currency}. Start a new one with CURRENCY=${header.currency}.`,
    )
  }
  const { currency, currencyDecimals: decimals = impliedDecimals(currency) } = header
  const here = target.currencyDecimals ?? impliedDecimals(currency)
  if (decimals !== here) {
    throw new UsageError(
      `The backup has prices with ${decimals} decimals, and this marketplace with ${here}. ` +
        `Start a new one with CURRENCY=${currency} and CURRENCY_DECIMALS=${decimals}.`,
    )
  }
}

function versionProblem(header: Header, group: Group, target: RestoreTarget): string | undefined {
  const version = stateVersionOf(header, group)
  const about = `The backup is of version ${version} of the data`
  if (version > target.stateVersion) {
    return `${about}, so it needs a newer Agora than this marketplace of version ${target.stateVersion}.`
  }
  if (version < oldestRestorable) {
    return `${about}. Restore it with the version of Agora that has made it, and upgrade then.`
  }
  if (target.stateVersion < oldestTarget) {
    return `The ${group} group runs an older Agora than this command. Start it with this one.`
  }
  if (target.isUpgrading) {
    return `The ${group} group is being upgraded. Restore when all its replicas run the new version.`
  }
  // The replicas check the tables of an older version, while they migrate them.
  if (version < target.stateVersion) return undefined
  const difference = schemaDifference(header.tables[group] ?? [], target.tables)
  return difference && `${about}, but has other tables than this marketplace: ${difference}.`
}
