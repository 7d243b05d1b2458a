/** The commands that use a marketplace through its servers, which may be on other machines. */
import type { Command } from 'commander'
import { openDirectory } from '../operations/cluster/directory.ts'
import { refuseUnlessDemo } from '../operations/cluster/directory/no-demo.ts'
import { parseCount } from '../operations/cluster/flags.ts'
import {
  findCurrency,
  findItsBuyers,
  findPortals,
  findServers,
} from '../operations/cluster/servers.ts'
import { stateFolder } from '../platform/terminal/state-folder.ts'
import { serverOptions } from '../roles/cli/program.ts'
import type { ServerFlags } from '../roles/cli/run.ts'
import { handOver, type Run } from './hand-over.ts'

export function addPromptCommands(program: Command): void {
  for (const role of ['buyer', 'seller'] as const) {
    const description = `open the ${role}'s prompt, or run one of its commands`
    handOver(program.command(role), description, async (words) => {
      const { runCli } =
        role === 'seller' ? await import('../seller/cli.ts') : await import('../buyer/cli.ts')
      const locate = (flags: ServerFlags) => findServers(role, flags)
      return await runCli(words, { locate, findCurrency, stateDir: stateFolder() })
    })
  }
  handOver(
    program.command('till'),
    "open the prompt of a store's till, or run one of its commands",
    runTill,
  )
  handOver(
    program.command('portal'),
    'open a prompt for the portals, or run one of its commands',
    runPortal,
  )
}

const runTill: Run = async (words) => {
  const { runCli } = await import('../seller/till/cli/run.ts')
  const locate = (flags: ServerFlags) => findServers('seller', flags)
  return await runCli(words, { locate, stateDir: stateFolder() })
}

const runPortal: Run = async (words) => {
  const { runCli } = await import('../portals/cli/run.ts')
  return await runCli(words, { locate: findPortals, stateDir: stateFolder() })
}

export function addSeedCommand(program: Command): void {
  addClientCommand(program, 'seed', 'add demo shops, items and orders to a running marketplace')
    .option('--items <n>', 'add this many generated items instead, for tests', parseCount)
    .action(async (flags: ServerFlags & { readonly items?: number }) => {
      // With --server it may be another marketplace, whose servers decide.
      if (flags.server === undefined) {
        refuseUnlessDemo(openDirectory(flags.dataDir), 'seed adds made-up sellers and orders')
      }
      const { runSeed } = await import('../operations/demo/seed.ts')
      const servers = { sellers: findServers('seller', flags), buyers: findItsBuyers(flags) }
      process.exitCode = await runSeed(servers, flags.items)
    })
}

export function addStartClientsCommand(program: Command): void {
  addClientCommand(
    program,
    'start-clients',
    'open several prompts side by side in tmux, each with its own session',
  )
    .addArgument(program.createArgument('<role>').choices(['seller', 'buyer']))
    .option('-n, --number <n>', 'how many', parseCount, 3)
    .action(async (role: 'seller' | 'buyer', flags: ServerFlags & { readonly number: number }) => {
      const { startClients } = await import('./start-clients.ts')
      // Before the prompts open, which would close at once.
      findServers(role, flags)
      process.exitCode = startClients(role, flags)
    })
}

function addClientCommand(program: Command, name: string, description: string): Command {
  return serverOptions().reduce(
    (command, option) => command.addOption(option),
    program.command(name).description(description),
  )
}
