/** Asks the groups for their members, and plans from what they say. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { ClusterConfig } from '../../../operations/cluster/config.ts'
import { planCluster, replicaGroups } from '../../../operations/cluster/plan.ts'
import { type HostPort, isSameAddress } from '../../../common/host-port.ts'
import { GroupAdmin } from '../../../replication/operator/client.ts'
import type { MemberAnswer } from '../../../replication/operator/report.ts'
import { secretDigest } from '../../../replication/replica/data-settings.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { clusterSettings } from '../cluster-settings.ts'
import type { HostsFile } from '../hosts-file.ts'
import { planChanges } from '../plan.ts'
import { kindOf, numberOf } from './placement.ts'
import { scriptOf } from './script.ts'
import { situationOf } from './situation.ts'
import { type Machine, parseSurvey } from './survey.ts'

const looksMax = 8
const lookEveryMs = 1_000

/** The plan for change.sh. `config` is that of the file. Throws UsageError. */
export async function lookAndPlan(
  file: HostsFile,
  config: ClusterConfig,
  survey: string,
): Promise<string> {
  const machines = parseSurvey(survey)
  for (const machine of machines) refuseOtherSettings(machine, config)
  const processes = planCluster(config)
  const wanted = new Map(processes.map(({ name, host }) => [name, host]))
  const started = machines.flatMap(({ host, records }) =>
    records.flatMap((record) => record.processes.map((process) => ({ ...process, host }))),
  )
  const answers = await Promise.all(
    replicaGroups(config).map(async ({ kind, name }) => {
      const isMember = (one: { readonly name: string }): boolean => kindOf(one.name) === name
      const members = [...started, ...processes].filter(isMember)
      const running = started.filter((one) => isMember(one) && one.state === 'running')
      return [
        name,
        await patiently(() => ask(kind, members, config.clusterSecret), running),
      ] as const
    }),
  )
  const situation = situationOf({
    machines,
    answers: new Map(answers),
    engines: config.engines,
    wanted,
    settings: clusterSettings(file),
  })
  const portOf = (name: string): number => processes.find((one) => one.name === name)?.port ?? 0
  return scriptOf({ machines, situation, wanted, steps: planChanges(situation, wanted), portOf })
}

/** Neither a replica that is slow nor a group that elects a leader must pass for one that is down. */
async function patiently(
  look: () => Promise<MemberAnswer[]>,
  running: readonly HostPort[],
): Promise<MemberAnswer[]> {
  for (let looks = 1; ; looks += 1) {
    const answers = await look()
    const heard = answers.filter(({ report }) => report !== undefined)
    const isStable =
      running.every((one) => heard.some((answer) => isSameAddress(answer, one))) &&
      (heard.length === 0 || heard.some(({ report }) => report?.writable))
    if (isStable || looks === looksMax) return answers
    await sleep(lookEveryMs)
  }
}

async function ask(
  group: string,
  members: readonly HostPort[],
  secret: string,
): Promise<MemberAnswer[]> {
  const admin = new GroupAdmin({ group, members, secret })
  return await admin.askAll().finally(() => admin.close())
}

export async function takesWrites(config: ClusterConfig): Promise<boolean> {
  const answers = await Promise.all(
    replicaGroups(config).map(({ kind, members }) => ask(kind, members, config.clusterSecret)),
  )
  return answers.every((some) => some.some(({ report }) => report?.writable))
}

/** Whether the group takes writes, and counts this replica as a voter. */
export async function hasVote(config: ClusterConfig, name: string): Promise<boolean> {
  const group = replicaGroups(config).find((one) => one.name === kindOf(name))
  const answers = await ask(group?.kind ?? '', group?.members ?? [], config.clusterSecret)
  const writable = answers.flatMap(({ report }) => (report?.writable ? report : []))
  return (
    writable.length > 0 &&
    writable.every(({ protocolDetails: { configuration = [] } }) =>
      configuration.some(({ id, role }) => id === numberOf(name) && role === 'voter'),
    )
  )
}

/** Found out before `./agora up` is stopped, because its replicas would not start again. */
function refuseOtherSettings({ host, up }: Machine, config: ClusterConfig): void {
  if (up === undefined) return
  const refuse = (what: string): never => {
    throw new UsageError(`The marketplace on ${host} has ${what}. Put that into the hosts file.`)
  }
  const ownSecret = secretDigest(config.clusterSecret)
  if ((up.secretDigest ?? ownSecret) !== ownSecret) refuse('another CLUSTER_SECRET')
  const { CURRENCY, CUSTOMERS_ENGINE, PRODUCTS_ENGINE, PRODUCT_GROUPS = '1' } = up.environment
  if ((CURRENCY || config.currency) !== config.currency) refuse(`CURRENCY=${CURRENCY}`)
  if (Number(PRODUCT_GROUPS) > config.productGroups.length)
    refuse(`${PRODUCT_GROUPS} products groups`)
  for (const [group, engine] of [
    ['customers', CUSTOMERS_ENGINE || 'replicas'],
    ['products', PRODUCTS_ENGINE || 'replicas'],
  ] as const) {
    if (engine !== config.engines[group]) refuse(`${group.toUpperCase()}_ENGINE=${engine}`)
  }
}
