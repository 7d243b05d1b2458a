/** `./agora bench raft etcd-leader-kill`: the drill `leader-kill` for etcd with its defaults. */
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { callUnary } from '../../../platform/rpc/client.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import { type WriteMember, writeGapMs, Writers } from '../drills/writers.ts'
import { machineLine, median } from '../report.ts'
import { type EtcdCluster, findLeader, keyNumber, startCluster, within } from './etcd-system.ts'

type Flags = { readonly rounds: number; readonly basePort: number }

/** A follower drops a write that it has forwarded to a dead leader. Waiting would count against etcd. */
const attemptTimeoutMs = 100
/** Lets the former leader return and catch up. */
const calmMs = 3_000

export function etcdLeaderKill(): Command {
  const command = new Command('etcd-leader-kill')
    .description(
      "kill etcd's leader under the load of the drills, and measure how long writes stop",
    )
    .option('--rounds <n>', 'repetitions', positive, 20)
    .addOption(basePortOption('the members', 16_500))
  return benchmark(measure, command)
}

async function measure({ rounds, basePort }: Flags, { signal, stops }: Scope): Promise<Report> {
  const cluster = await startCluster({ members: 5, basePort, signal })
  stops.defer(cluster.remove)
  const writers = new Writers({
    members: writeMembers(cluster),
    clients: 10,
    sizeBytes: 256,
    signal,
  })
  stops.defer(() => writers.stop())
  const gapsMs: number[] = []
  for (let round = 1; round <= rounds; round += 1) {
    await sleep(calmMs, undefined, { signal })
    const { process: leader } = await findLeader(cluster.members, cluster.methods, signal)
    const fromMs = performance.now()
    await leader.kill()
    await writers.acknowledgeAgain(performance.now())
    const gapMs = writeGapMs(writers.acknowledged, { fromMs, toMs: performance.now() })
    say(`round ${round}: ${gapMs.toFixed(0)} ms`)
    gapsMs.push(gapMs)
    leader.start()
  }
  const [middle, most] = [median(gapsMs).toFixed(0), Math.max(...gapsMs).toFixed(0)]
  const result = `${cluster.name}: writes stop for a median of ${middle} ms, and at most ${most}.`
  return { paragraphs: [machineLine(), result] }
}

function writeMembers({ members, methods }: EtcdCluster): WriteMember[] {
  let count = 0
  return members.map(({ client }) => ({
    client: {
      submit: async (value) => {
        count += 1
        const put = { key: keyNumber(count), value: Buffer.from(value) }
        await callUnary(client, methods.put, put, within(attemptTimeoutMs))
        return count
      },
    },
  }))
}
