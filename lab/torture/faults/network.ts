/** Faults of the network between machines. Clients still reach all of them. */
import { pick, type Random, shuffled } from '../../../common/random.ts'
import {
  type InjectedFault,
  type Machines,
  namesAt,
  type TortureCluster,
} from '../cluster/cluster.ts'
import type { NetworkFault } from '../cluster/network.ts'

/** Separates machines from each other. */
export function partition(
  cluster: TortureCluster,
  { all, network }: Machines,
  random: Random,
): InjectedFault {
  const addresses = shuffled(
    all.map(({ address }) => address),
    random,
  )
  const [one = '', other = ''] = addresses
  const others = addresses.slice(1)
  const half = Math.floor(addresses.length / 2)
  const named = (address: string): string =>
    `the machine of ${namesAt(cluster, address).join(', ')}`
  const everything = cluster.processes().map(({ name }) => name)
  const { what, cuts, disturbs } = pick<() => Partition>(
    [
      () => ({
        what: `${named(one)} cut off from the other machines, not from clients`,
        cuts: [cut([one], others), cut(others, [one])],
      }),
      () => ({
        what: `${named(one)} and ${named(other)} cut off from each other, not from the others`,
        cuts: [cut([one], [other]), cut([other], [one])],
      }),
      () => ({
        what: `one half of the machines cut off from the other half`,
        cuts: [
          cut(addresses.slice(half), addresses.slice(0, half)),
          cut(addresses.slice(0, half), addresses.slice(half)),
        ],
        disturbs: everything,
      }),
      () => ({
        what: 'all machines cut off from each other',
        cuts: addresses.map((address) =>
          cut(
            [address],
            addresses.filter((peer) => peer !== address),
          ),
        ),
        disturbs: everything,
      }),
    ],
    random,
  )()
  return { what, disturbs: disturbs ?? namesAt(cluster, one), end: network.start(cuts) }
}

/** Packets are lost in one direction only. */
export function cutOneWay(
  cluster: TortureCluster,
  { all, network }: Machines,
  random: Random,
): InjectedFault {
  const [one = '', ...others] = shuffled(
    all.map(({ address }) => address),
    random,
  )
  const disturbs = namesAt(cluster, one)
  const named = `the machine of ${disturbs.join(', ')}`
  const [other = ''] = others
  const [what, lost] = pick<[string, NetworkFault]>(
    [
      [`nothing from ${named} reaches ${namesAt(cluster, other).join(', ')}`, cut([one], [other])],
      [`nothing from ${named} reaches the other machines`, cut([one], others)],
      [`nothing from the other machines reaches ${named}`, cut(others, [one])],
    ],
    random,
  )
  return { what, disturbs, end: network.start([lost]) }
}

type Partition = {
  readonly what: string
  readonly cuts: readonly NetworkFault[]
  /** Default: the processes on the first machine. */
  readonly disturbs?: readonly string[]
}

function cut(from: readonly string[], to: readonly string[]): NetworkFault {
  return { kind: 'cut', from, to }
}

/** Nobody is disturbed so much that calls may fail. */
export function lose(_: TortureCluster, { network }: Machines, random: Random): InjectedFault {
  const networkFault: NetworkFault =
    random.next() < 0.6
      ? { kind: 'loss', of: 'datagrams', percent: random.integer(5, 40) }
      : { kind: 'loss', of: 'packets', percent: random.integer(1, 10) }
  const what = `${networkFault.percent} % of all ${networkFault.of} lost`
  return { what, disturbs: [], end: network.start([networkFault]) }
}

/** Longer than a heartbeat, and at times longer than the others wait for one. */
export async function delay(
  cluster: TortureCluster,
  { all, network }: Machines,
  random: Random,
): Promise<InjectedFault> {
  const { address } = pick(all, random)
  const fromMs = random.integer(5, 200)
  const toMs = fromMs + random.integer(0, 200)
  const disturbs = namesAt(cluster, address)
  const what = `all that the machine of ${disturbs.join(', ')} sends takes ${fromMs} to ${toMs} ms`
  return { what, disturbs, end: await network.delay(address, fromMs, toMs) }
}

/** To a caller this looks the same as a charge that never arrived. */
export function loseAnswers(cluster: TortureCluster, { network }: Machines): InjectedFault {
  const { hostname: address, port } = new URL(cluster.report.payment)
  return {
    what: 'the answers of the payment service are lost, but requests still reach it',
    disturbs: ['payment'],
    end: network.start([{ kind: 'mute', address, port: Number(port) }]),
  }
}
