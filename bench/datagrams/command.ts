/**
 * `./agora bench datagrams`: how many encrypted datagrams five Node.js processes can pass around
 * without any protocol. Compare it with what `./agora bench broadcast` needs for a command.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { nodeFlags } from '../../cluster/processes/runtime.ts'
import { assetPath } from '../../platform/assets.ts'
import { positive, untilInterrupted, writeReport } from '../command-line.ts'
import { describeMachine } from '../report.ts'

type DatagramFlags = { readonly seconds: number; readonly basePort: number; readonly out?: string }

const memberCount = 5

export function datagramsBench(): Command {
  return new Command('datagrams')
    .description('measure encrypted datagrams between five processes, without a protocol')
    .option('--seconds <n>', 'measured time, after warming up for as long', positive, 3)
    .option('--base-port <port>', 'first port of the processes', positive, 16_500)
    .option('--out <file>', 'write the report to this file as well')
    .action(async (flags: DatagramFlags) => {
      process.exitCode = await untilInterrupted((signal) => measure(flags, signal))
    })
}

async function measure({ seconds, basePort, out }: DatagramFlags, signal: AbortSignal) {
  const members = Array.from({ length: memberCount }, (_, id) => {
    const ports = [id, (id + 1) % memberCount].map((offset) => String(basePort + offset))
    return fork(assetPath('dist/bench/datagrams/member.js'), ports, { execArgv: [...nodeFlags] })
  })
  const count = async (): Promise<number> => {
    for (const member of members) member.send('count')
    return (await Promise.all(members.map(answerOf))).reduce((sum, one) => sum + one)
  }
  try {
    await Promise.all(members.map(answerOf))
    // All listen now. With the first question, each starts one datagram on its way.
    await count()
    await sleep(seconds * 1_000, undefined, { signal })
    const before = await count()
    await sleep(seconds * 1_000, undefined, { signal })
    const perSecond = Math.round(((await count()) - before) / seconds)
    writeReport(`Machine: ${describeMachine()}.\n\n${perSecond} datagrams a second.\n`, out)
    return 0
  } finally {
    for (const member of members) member.kill()
  }
}

function answerOf(member: ChildProcess): Promise<number> {
  return new Promise((resolve, reject) => {
    member.once('message', resolve).once('error', reject)
    member.once('exit', () => reject(new Error('A process has ended. Try another --base-port.')))
  })
}
