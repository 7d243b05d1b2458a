/** Faults of clocks. Each ends with a step back to the right time. */
import { pick, type Random } from '../../../common/random.ts'
import {
  type InjectedFault,
  type Machines,
  namesAt,
  type TortureCluster,
} from '../cluster/cluster.ts'

const hourMs = 3_600_000

const anHour = (random: Random) =>
  pick(
    [
      { aheadMs: hourMs, text: 'an hour ahead' },
      { aheadMs: -hourMs, text: 'an hour behind' },
    ],
    random,
  )

export function setAllClocks({ hosts }: TortureCluster, random: Random): InjectedFault {
  const { aheadMs, text } = anHour(random)
  for (const { clock } of hosts) clock.set({ aheadMs })
  const end = (): void => {
    for (const { clock } of hosts) clock.set({})
  }
  return { what: `all clocks ${text}`, disturbs: [], end }
}

export function setOneClock(
  cluster: TortureCluster,
  { all }: Machines,
  random: Random,
): InjectedFault {
  const { address, clock } = pick(all, random)
  const { aheadMs, text } = anHour(random)
  clock.set({ aheadMs })
  const what = `the clock of ${namesAt(cluster, address).join(', ')} ${text}`
  return { what, disturbs: [], end: () => clock.set({}) }
}

export function changeSpeed(
  cluster: TortureCluster,
  { all }: Machines,
  random: Random,
): InjectedFault {
  const { address, clock } = pick(all, random)
  const speed = pick([0.2, 0.5, 0.9, 1.1, 1.5, 2], random)
  clock.set({ speed })
  const what = `the clock of ${namesAt(cluster, address).join(', ')} at ${speed} times the speed`
  const [isClockFast, isClockSlow] = [speed > 1, speed < 1]
  return { what, disturbs: [], isClockFast, isClockSlow, end: () => clock.set({}) }
}
