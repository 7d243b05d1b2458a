/** A hosts file as one machine sees it. */
import type { Cluster } from '../../../operations/cluster/cluster.ts'
import type { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { type PlannedProcess, planCluster } from '../../../operations/cluster/plan.ts'
import { onThisMachine } from '../../../operations/cluster/preflight/ports.ts'
import { clusterSettings } from '../cluster-settings.ts'
import { configOf } from '../environment.ts'
import type { HostsFile } from '../hosts-file.ts'

export type Setup = Cluster & {
  /** The processes of this machine. */
  readonly here: readonly PlannedProcess[]
}

export type Change = {
  readonly wanted: Setup
  /** Undefined: the machine is new, or could not start with the file that it has. */
  readonly present: Setup | undefined
}

/** Throws ConfigError or UsageError. */
export async function setupOf(directory: ClusterDirectory, file: HostsFile): Promise<Setup> {
  const environment = { ...clusterSettings(file), DATA_DIR: directory.path }
  const config = configOf(environment, directory.readSecret() ?? 'a new machine has none yet')
  return { directory, config, environment, here: await onThisMachine(planCluster(config)) }
}
