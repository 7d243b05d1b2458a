/** Checks that a group can take its part of a backup, before anything is changed. */
import { impliedDecimals } from '../../common/money.ts'
import type { RestoreTarget } from '../../replication/backup/service.ts'
import { isRestorable } from '../../replication/state-machine/restore.ts'
import { stateVersion } from '../../replication/state-machine/versions.ts'
import { schemaDifference } from '../../replication/transfer/state-schema.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import type { ReplicaGroup } from '../cluster/plan.ts'
import { type Header, stateVersionOf } from '../backup/file.ts'

type Group = ReplicaGroup['name']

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
  if (version > stateVersion) {
    return `${about}, so it needs a newer Agora than this one of version ${stateVersion}.`
  }
  if (!isRestorable(version)) {
    return (
      `${about}, which no release of Agora had. Nothing was restored. Restore it with the build ` +
      'that has made it, and then upgrade that marketplace.'
    )
  }
  if (target.stateVersion !== stateVersion) {
    return `The ${group} group runs another Agora than this command. Start it with this one.`
  }
  if (target.isUpgrading) {
    return `The ${group} group is being upgraded. Restore when all its replicas run the new version.`
  }
  // The replicas check the tables of an older version, while they migrate them.
  if (version < stateVersion) return undefined
  const difference = schemaDifference(header.tables[group] ?? [], target.tables)
  return difference && `${about}, but has other tables than this marketplace: ${difference}.`
}
