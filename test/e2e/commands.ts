/**
 * Runs commands of `./agora` in the test's own process, against a running cluster. A process would
 * cost up to a second. Use one (`cluster.agora`) for standard input, and for all other commands.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { join } from 'node:path'
import { Command, CommanderError } from 'commander'
import { addAuditCommand } from '../../operations/audit/command-line.ts'
import {
  addModerationCommands,
  addMoneyCommands,
  addOfficeCommands,
  addPurchaseCommands,
  addRecordCommands,
  addSettingsCommands,
} from '../../operations/cli/command-line.ts'
import { existingCluster } from '../../operations/cluster/cluster.ts'
import {
  addFaultCommands,
  addRestartCommand,
} from '../../operations/cluster/control/command-line.ts'
import type { ClusterDirectory } from '../../operations/cluster/directory.ts'
import { addMembersCommands } from '../../operations/cluster/members/command-line.ts'
import { addRefuseCommand } from '../../operations/cluster/refuse/command-line.ts'
import { formatStatus } from '../../operations/cluster/status/format-status.ts'
import { withPurchases } from '../../operations/cluster/status/warned.ts'
import { readStatus } from '../../operations/cluster/status/status.ts'
import { findCurrency, findServers } from '../../operations/cluster/servers.ts'
import { addConsortiumCommands } from '../../operations/cli/consortium/command-line.ts'
import { addSettleCommand } from '../../operations/settle/command-line.ts'
import { exitCodes } from '../../platform/terminal/exit-codes.ts'
import type { ServerFlags } from '../../roles/cli/run.ts'
import type { AgoraRun } from '../../lab/torture/cluster/temporary-cluster.ts'

type Running = { readonly directory: ClusterDirectory }

const prompts = {
  seller: () => import('../../seller/cli.ts'),
  buyer: () => import('../../buyer/cli.ts'),
  till: () => import('../../seller/till/cli/run.ts'),
}

const officeCommands = [
  ...['screening', 'orders', 'decide', 'refund', 'tier', 'consortium', 'audit', 'settle'],
  ...['items', 'accounts', 'operators', 'settings', 'overview', 'find', 'record', 'mail'],
  ...[
    'balances',
    'commission',
    'lost-payments',
    'payouts',
    'payment-problems',
    'legal-details',
    'receipt',
    'unpaid',
  ],
] as const

type PromptName = keyof typeof prompts
export type Name =
  | PromptName
  | (typeof officeCommands)[number]
  | 'block'
  | 'kill'
  | 'members'
  | 'refuse'
  | 'restart'
  | 'unblock'
  | 'wipe'

export const isOfficeCommand = (name: string): name is Name =>
  officeCommands.some((one) => one === name)
const isPrompt = (name: Name): name is PromptName => name in prompts

/** Several commands may run at the same time, and each has its own output. */
const outputs = new AsyncLocalStorage<{ stdout: string; stderr: string }>()

for (const name of ['stdout', 'stderr'] as const) {
  const stream = process[name]
  const write = stream.write.bind(stream)
  stream.write = (text: string | Uint8Array, ...rest: never[]): boolean => {
    const output = outputs.getStore()
    if (output === undefined) return write(text, ...rest)
    output[name] += Buffer.from(text).toString()
    return true
  }
}

/** As `./agora NAME WORDS…`. It shares its logins with the processes that `cluster.agora` runs. */
export async function command(
  { directory }: Running,
  name: Name,
  ...words: readonly string[]
): Promise<AgoraRun> {
  const output = { stdout: '', stderr: '' }
  const status = await outputs.run(output, () =>
    isPrompt(name)
      ? asUser(directory.path, name, words)
      : asOperator(directory.path, [name, ...words]),
  )
  return { status, ...output }
}

/** The text of `./agora status`. */
export async function statusOf({ directory }: Running): Promise<string> {
  const cluster = existingCluster(directory.path)
  return formatStatus(await withPurchases(await readStatus(cluster), cluster))
}

async function asUser(dataDir: string, name: PromptName, words: readonly string[]) {
  const { runCli } = await prompts[name]()
  const role = name === 'buyer' ? 'buyer' : 'seller'
  const locate = (flags: ServerFlags) => findServers(role, { ...flags, dataDir })
  return await runCli(words, {
    locate,
    findCurrency: () => findCurrency({ dataDir }),
    stateDir: join(dataDir, 'sessions', 'agora'),
  })
}

async function asOperator(dataDir: string, words: readonly string[]): Promise<number> {
  const program = new Command('agora').enablePositionalOptions().exitOverride()
  addFaultCommands(program)
  addRestartCommand(program)
  addMembersCommands(program)
  addRefuseCommand(program)
  addAuditCommand(program)
  addSettleCommand(program)
  addPurchaseCommands(program)
  addConsortiumCommands(program)
  addOfficeCommands(program)
  addModerationCommands(program)
  addSettingsCommands(program)
  addRecordCommands(program)
  addMoneyCommands(program)
  try {
    await program.parseAsync([...words, '--data-dir', dataDir], { from: 'user' })
  } catch (error) {
    if (error instanceof CommanderError) return exitCodes.usage
    throw error
  }
  const status = Number(process.exitCode ?? 0)
  process.exitCode = undefined
  return status
}
