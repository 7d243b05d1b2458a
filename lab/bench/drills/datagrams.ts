/** A drill in which datagrams are lost, repeated and delayed while clients write. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Drill, DrillRun } from './drill.ts'
import { writeGapMs } from './writers.ts'

/** Shares of all datagrams. */
type Trouble = readonly [lost: number, repeated: number, late: number]

const troubles: Readonly<Record<string, Trouble>> = {
  'no trouble': [0, 0, 0],
  '5 % lost': [0.05, 0, 0],
  '1 % lost, 5 % repeated, 10 % late': [0.01, 0.05, 0.1],
  '5 % lost, 5 % repeated, 10 % late': [0.05, 0.05, 0.1],
  '20 % lost, 5 % repeated, 10 % late': [0.2, 0.05, 0.1],
}
const measuredMs = 10_000
const share = 'writes with 5 % lost, as a share of those without loss'

export const datagrams: Drill = {
  name: 'datagrams',
  about: 'datagrams are lost, repeated, and delayed so that later ones overtake them',
  rounds: 1,
  clients: 10,
  bars: { [share]: { least: 0.5 } },
  round: async (run) => {
    const { writers, signal } = run
    const figures: Record<string, number> = {}
    for (const [name, trouble] of Object.entries(troubles)) {
      await restartWith(run, trouble)
      const [fromMs, before] = [performance.now(), writers.acknowledged.length]
      await sleep(measuredMs, undefined, { signal })
      const toMs = performance.now()
      const writes = writers.acknowledged.length - before
      figures[`${name}: writes a second`] = (1_000 * writes) / (toMs - fromMs)
      figures[`${name}: write gap, ms`] = writeGapMs(writers.acknowledged, { fromMs, toMs })
    }
    await restartWith(run, [0, 0, 0])
    const rate = (name: string): number => figures[`${name}: writes a second`] ?? Number.NaN
    return { ...figures, [share]: rate('5 % lost') / rate('no trouble') }
  },
}

async function restartWith({ group, writers }: DrillRun, [lost, repeated, late]: Trouble) {
  await Promise.all(group.members.map((member) => member.stop()))
  for (const member of group.members) {
    member.start({
      GROUP_DATAGRAM_LOSS: String(lost),
      GROUP_DATAGRAM_REPEAT: String(repeated),
      GROUP_DATAGRAM_DELAY: String(late),
    })
  }
  await Promise.all(group.members.map((member) => group.serves(member)))
  await writers.acknowledgeAgain(performance.now())
}
