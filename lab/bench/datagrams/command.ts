/**
 * `./agora bench datagrams`: how many encrypted datagrams five Node.js processes can pass around
 * without any protocol. Compare it with what `./agora bench broadcast` needs for a command.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { nodeFlags } from '../../../operations/cluster/processes/runtime.ts'
import { assetPath } from '../../../platform/assets.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive } from '../command-line.ts'
import { machineLine } from '../report.ts'

type DatagramFlags = { readonly seconds: number; readonly basePort: number }

const memberCount = 5

export function datagramsBench(): Command {
  const command = new Command('datagrams')
    .description('measure encrypted datagrams between five processes, without a protocol')
    .option('--seconds <n>', 'measured time, after warming up for as long', positive, 3)
    .addOption(basePortOption('the processes', 16_500))
  return benchmark(measure, command)
}

async function measure({ seconds, basePort }: DatagramFlags, scope: Scope): Promise<Report> {
  const { signal, stops } = scope
  const members = Array.from({ length: memberCount }, (_, id) => {
    const ports = [id, (id + 1) % memberCount].map((offset) => String(basePort + offset))
    return fork(assetPath('dist/lab/bench/datagrams/member.js'), ports, {
      execArgv: [...nodeFlags],
    })
  })
  for (const member of members) stops.add(() => void member.kill())
  const count = async (): Promise<number> => {
    for (const member of members) member.send('count')
    return (await Promise.all(members.map(answerOf))).reduce((sum, one) => sum + one)
  }
  await Promise.all(members.map(answerOf))
  // All listen now. With the first question, each starts one datagram on its way.
  await count()
  await sleep(seconds * 1_000, undefined, { signal })
  const before = await count()
  await sleep(seconds * 1_000, undefined, { signal })
  const perSecond = Math.round(((await count()) - before) / seconds)
  return { paragraphs: [machineLine(), `${perSecond} datagrams a second.`] }
}

function answerOf(member: ChildProcess): Promise<number> {
  return new Promise((resolve, reject) => {
    member.once('message', resolve).once('error', reject)
    member.once('exit', () => reject(new Error('A process has ended. Try another --base-port.')))
  })
}
