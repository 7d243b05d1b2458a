/** The data directory that a restore fills, and the cluster that runs in it meanwhile. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Carried } from '../backup/sealed/carried.ts'
import { type Cluster, clusterWith, lastShape } from '../cluster/cluster.ts'
import { type ClusterDirectory, openDirectory } from '../cluster/directory.ts'
import { whyNotMounted } from '../cluster/directory/founded.ts'
import { madeWith } from '../cluster/directory/made-with.ts'
import { type ClusterShape, planCluster } from '../cluster/plan.ts'
import { environmentIn, isRehearsal } from '../cluster/directory/rehearsal.ts'
import { portProblems } from '../cluster/preflight/ports.ts'
import {
  isRestoring,
  refuseUnfinishedRestore,
  unfinishedRestore,
} from '../cluster/directory/unfinished-restore.ts'
import { typed } from '../init/files.ts'
import { processEnvironment, settingsAtStart } from '../../platform/config.ts'
import { namesOrNone } from '../../platform/missing-files.ts'
import { pinFilePattern } from '../../platform/rpc/members/pin.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { type Plan, shapeOf } from './settings.ts'

export type TargetOptions = {
  readonly dataDir?: string | undefined
  readonly basePort?: number | undefined
  readonly rehearse: boolean
  readonly keepPayments: boolean
}

/** It has no data, or that of an unfinished restore of the same kind. Throws UsageError. */
export function targetDirectory(options: TargetOptions): ClusterDirectory {
  const { dataDir, rehearse, keepPayments } = options
  const directory = rehearse ? rehearsalDirectory(dataDir) : openDirectory(dataDir)
  const { path } = directory
  const ofMount = whyNotMounted(directory)
  if (ofMount !== undefined) throw new UsageError(`${ofMount}\nNothing was changed.`)
  const purge = `./agora down --purge --data-dir ${path}`
  const mark = unfinishedRestore(directory)
  if (mark !== undefined && isRestoring(mark)) refuseUnfinishedRestore(directory)
  const hasGroups =
    madeWith(directory) !== undefined ||
    directory.recordedEnvironment().CUSTOMER_DBS !== undefined ||
    namesOrNone(path).some((name) => pinFilePattern.test(name))
  if (isRehearsal(directory) && (!rehearse || (hasGroups && mark === undefined))) {
    throw new UsageError(`${path} has an earlier rehearsal. To delete it: ${purge}`)
  }
  if (rehearse && !isRehearsal(directory)) refuseUnfinishedRestore(directory)
  if (mark !== undefined) return directory
  const hasRealSecret = rehearse && directory.readSecret() !== undefined
  if (hasGroups || hasRealSecret) {
    throw new UsageError(
      `${path} has the data of a marketplace, and nothing was changed.
  If you have restored it already:  start it
  To restore in its place:          stop it, and move it aside: mv ${typed(path)} ${typed(asideOf(path))}
  To restore beside it:             name a new folder with --data-dir`,
    )
  }
  if (existsSync(join(path, 'payment', 'ledger.jsonl')) && !keepPayments) {
    throw new UsageError(
      `${path} has a ledger of payments, and nothing was changed. If it is that of the old ` +
        'marketplace, add --keep-payments. Otherwise name a new folder with --data-dir.',
    )
  }
  return directory
}

/** `mv` would put the folder into one that exists. */
function asideOf(path: string, number = 1): string {
  const aside = `${path}-old${number === 1 ? '' : `-${number}`}`
  return existsSync(aside) ? asideOf(path, number + 1) : aside
}

/** Throws UsageError. */
export function rehearsalDirectory(dataDir: string | undefined): ClusterDirectory {
  const real = openDirectory(undefined).path
  const directory = openDirectory(dataDir ?? `${real}-rehearsal`)
  if (directory.path !== real) return directory
  throw new UsageError(`${real} is the folder of the real marketplace. Give a rehearsal its own.`)
}

/** With the old shape, secret and settings. Throws UsageError or ConfigError. */
export async function restoredCluster(
  directory: ClusterDirectory,
  { carried, plan, basePort }: Source,
): Promise<Cluster> {
  const shape = { ...shapeOf(carried), ...lastShape(directory), ...(basePort && { basePort }) }
  const { CLUSTER_SECRET, CURRENCY } = carried.settings
  const given = { ...plan.added, ...processEnvironment(), CLUSTER_SECRET, CURRENCY }
  if (!settingsAtStart().CLUSTER_SECRET) directory.secret(CLUSTER_SECRET)
  const cluster = clusterWith(directory, shape, given)
  await requireFreePorts(cluster)
  return cluster
}

type Source = {
  readonly carried: Carried
  readonly plan: Plan
  readonly basePort: number | undefined
}

/** Apart from the default ports, and below those that the system gives to outgoing connections. */
const rehearsalPorts = [7_000, 8_500, 12_500, 16_500, 20_500]
const portsOfCluster = 1_300

/**
 * As small as possible, because the real marketplace may run beside it. It has a secret of its own,
 * so neither that marketplace nor a partner would take its calls. Throws like restoredCluster().
 */
export async function rehearsalCluster(
  directory: ClusterDirectory,
  { carried, basePort }: Omit<Source, 'plan'>,
): Promise<Cluster> {
  const real = shapeOf(carried)
  const small = { customers: 1, products: 1, sellers: 1, buyers: 1, portals: 0 }
  const given = environmentIn(directory, processEnvironment())
  const at = (port: number): Cluster => {
    const shape: ClusterShape = { ...real, ...small, basePort: port }
    return clusterWith(directory, shape, given)
  }
  const apart = rehearsalPorts.filter((port) => Math.abs(port - real.basePort) > portsOfCluster)
  for (const port of basePort === undefined ? apart : []) {
    if ((await portProblems(planCluster(at(port).config))).length === 0) return at(port)
  }
  const cluster = at(basePort ?? Math.max(...apart))
  await requireFreePorts(cluster)
  return cluster
}

async function requireFreePorts({ config }: Cluster): Promise<void> {
  const problems = await portProblems(planCluster(config))
  if (problems.length === 0) return
  throw new UsageError(
    [
      ...problems,
      'If the old marketplace still runs, stop it. Otherwise choose other ports with --base-port, ' +
        'or in .env if that has addresses.',
    ].join('\n'),
  )
}
