/** `./agora restore FILE --rehearse`: tries a backup that is not encrypted, and has no settings. */
import { portableSettings } from '../backup/sealed/carried.ts'
import { markRehearsal } from '../cluster/directory/rehearsal.ts'
import { defaultShape } from '../cluster/plan.ts'
import { processEnvironment } from '../../platform/config.ts'
import { exitCodes } from '../../platform/terminal/exit-codes.ts'
import { say } from '../../roles/cli/output.ts'
import { fillAndAudit, reportAudit } from './fill.ts'
import { afterRehearsal } from './next-steps.ts'
import { withReplicas } from './replicas.ts'
import { type RestoreOptions, readContents } from './restore.ts'
import { rehearsalCluster, type TargetOptions, targetDirectory } from './target.ts'

/** Resolves with the exit code. Throws UsageError, AppError, or a system's error. */
export async function rehearseFile(
  path: string,
  options: RestoreOptions & Omit<TargetOptions, 'rehearse'>,
): Promise<number> {
  const directory = targetDirectory({ ...options, rehearse: true })
  const { currency, currencyDecimals, tables } = (await readContents(path)).header
  const given = portableSettings(processEnvironment())
  directory.create()
  markRehearsal(directory, {
    ...given,
    CURRENCY: currency,
    CURRENCY_DECIMALS: currencyDecimals?.toString() ?? given.CURRENCY_DECIMALS ?? '',
  })
  const productGroups = Object.keys(tables).length - 1
  const shape = { ...defaultShape, customers: 1, products: 1, portals: 0, productGroups }
  const carried = { settings: given, shape }
  const cluster = await rehearsalCluster(directory, { carried, basePort: options.basePort })
  const outcome = await withReplicas(cluster, () => fillAndAudit(cluster, path, options))
  if (outcome === undefined) return exitCodes.error
  const exitCode = reportAudit(outcome.audit)
  say(`\n${afterRehearsal(cluster, carried)}`)
  return exitCode
}
