/** What an operator does to a marketplace that is in use, with the commands of docs/. */
import { setTimeout as sleep } from 'node:timers/promises'
import { pick, type Random } from '../../common/random.ts'
import type { DatabaseGroup } from '../../cluster/plan.ts'
import {
  type FaultKind,
  type Host,
  type InjectedFault,
  namesAt,
  namesIn,
  type TortureCluster,
} from '../cluster/cluster.ts'

/** Far more than it takes, so that a slow machine fails no test. */
const doneWithinMs = 600_000

/** The command waits while other faults take too much away. */
export function restartInTurn(cluster: TortureCluster, random: Random): InjectedFault {
  const group = pick(['customers', 'products', 'sellers', 'buyers'], random)
  const names = namesIn(cluster, group)
  const hosts = cluster.hosts.filter(({ address }) =>
    namesAt(cluster, address).some((name) => names.includes(name)),
  )
  const restarting = (async () => {
    for (const host of hosts) await insist(host, `restart --rolling ${group}`)
    await cluster.untilReady(names)
  })()
  restarting.catch(() => undefined)
  return { what: `a rolling restart of the ${group}`, disturbs: [], end: () => restarting }
}

/** A member of the customers group returns by itself. One of the products group is replaced. */
export function wipe(group: DatabaseGroup): FaultKind['inject'] {
  return (cluster, random) => {
    const name = pick(namesIn(cluster, group), random)
    const host = cluster.hosts.find(({ address }) => namesAt(cluster, address).includes(name))
    if (host === undefined) throw new Error(`${name} is on no machine`)
    // A second wipe would delete what it has copied so far. The schedule waits until it is ready.
    const wiping = insist(host, `wipe ${name}`, (said) => said.includes('It continues by itself.'))
    wiping.catch(() => undefined)
    const end = async (): Promise<void> => {
      await wiping
      if (group === 'products') await replaceMember(host, name)
    }
    return { what: `./agora wipe ${name}`, disturbs: [name], end }
  }
}

export function replaceMember(host: Host, name: string): Promise<void> {
  const [group, id] = name.split('-')
  return insist(host, `members ${group} replace ${id}`)
}

/**
 * Repeats the command like a person would: the machine needs a moment to boot, and at times the
 * group cannot spare or change a member. `isUnderWay` tells from the output that the command has
 * done its part, and has only stopped waiting.
 */
async function insist(
  host: Host,
  words: string,
  isUnderWay: (said: string) => boolean = () => false,
): Promise<void> {
  for (const giveUpAtMs = performance.now() + doneWithinMs; ; await sleep(1_000)) {
    const { code, said } = await host.agora(words)
    if (code === 0 || isUnderWay(said)) return
    if (performance.now() > giveUpAtMs) throw new Error(`./agora ${words} keeps failing: ${said}`)
  }
}
