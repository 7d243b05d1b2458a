/**
 * Kills processes of a cluster and brings them back, as `./agora kill` and `restart` do. It runs in
 * the test's own process, because each run of the command line takes up to a second.
 */
import { existingCluster } from '../../operations/cluster/cluster.ts'
import type { ClusterDirectory } from '../../operations/cluster/directory.ts'
import { planCluster } from '../../operations/cluster/plan.ts'
import { killProcess } from '../../operations/cluster/control/control.ts'
import { waitUntilReady } from '../../operations/cluster/processes/readiness.ts'
import { readReplication } from '../../operations/cluster/status/status.ts'
import { until } from '../../platform/until.ts'

type Running = { readonly directory: ClusterDirectory }

const readyTimeoutMs = 240_000

const plansOf = ({ directory }: Running) => planCluster(existingCluster(directory.path).config)

/** kill -9. They stay down until `startAgain`. */
export function kill({ directory }: Running, ...names: readonly string[]): void {
  for (const name of names) {
    if (directory.findProcess(name)?.pid === undefined) throw new Error(`${name} is not running`)
    killProcess(directory, name)
  }
}

/** Resolves when they are ready. */
export async function startAgain(cluster: Running, ...names: readonly string[]): Promise<void> {
  for (const name of names) cluster.directory.release(name)
  await untilReady(cluster, ...names)
}

/** A replica is ready when it has caught up with its group. */
export async function untilReady(cluster: Running, ...names: readonly string[]): Promise<void> {
  const plans = plansOf(cluster).filter(({ name }) => names.includes(name))
  if (plans.length < names.length) throw new Error(`Not all of ${names.join(', ')} exist`)
  const options = { timeoutMs: readyTimeoutMs, signal: new AbortController().signal }
  const [late] = await waitUntilReady(plans, options)
  if (late !== undefined) throw new Error(`${late.plan.name} is not ready: ${late.reason}`)
}

/** Waits until a member of this products group has the role, and resolves with its name. */
export async function memberWithRole(
  cluster: Running,
  role: 'leader' | 'follower',
  group = 'products',
): Promise<string> {
  const members = plansOf(cluster).filter(({ name }) => name.startsWith(`${group}-`))
  let found = ''
  await until(async () => {
    const states = await Promise.all(members.map(readReplication))
    const roles = states.map(({ replication }) => replication?.protocolDetails.role)
    found = members[roles.indexOf(role)]?.name ?? ''
    return found !== ''
  }, `${group} has a ${role}`)
  return found
}
