/** The flags of `./agora up` and `./agora start-server-group`. */
import { type Command, InvalidArgumentError, type OptionValues } from 'commander'
import { SLOTS } from '../../../common/product-groups.ts'
import { expectedListenAddress, parseListenAddress } from '../../../platform/http/listen-address.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { joinedCluster, newCluster } from '../cluster.ts'
import { openDirectory } from '../directory.ts'
import { refuseUnlessDemo } from '../directory/no-demo.ts'
import type { Duty } from '../duties.ts'
import { addClusterCommand, groupChoices, parseCount, parseGroup } from '../flags.ts'
import { type Group, serversOf } from '../plan.ts'
import { isRehearsal } from '../directory/rehearsal.ts'
import { trialNames } from '../consortium/trial-folders.ts'

function parsePortals(text: string): number {
  return text === '0' ? 0 : parseCount(text)
}

function parseGroupSize(text: string): number {
  if (!['1', '3', '5', '7'].includes(text)) throw new InvalidArgumentError('Expected 1, 3, 5 or 7.')
  return Number(text)
}

function parseListen(text: string): string {
  const address = parseListenAddress(text)
  if (address === undefined) throw new InvalidArgumentError(`Expected ${expectedListenAddress}.`)
  return address
}

const from = (min: number, max: number) => (text: string) => {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text)
  throw new InvalidArgumentError(`Expected ${min} to ${max}.`)
}

export function addUpCommand(program: Command, duties: readonly Duty[]): void {
  addClusterCommand(program, 'up', 'start a whole cluster on this machine, and run it until Ctrl-C')
    .option('--customers <n>', 'replicas of the customers group: 1, 3, 5 or 7', parseGroupSize)
    .option('--products <n>', 'replicas of the products group: 1, 3, 5 or 7', parseGroupSize)
    .option(
      '--product-groups <n>',
      `spread the items over n such groups: 1 to ${SLOTS}`,
      from(1, SLOTS),
    )
    .option('--sellers <n>', 'seller servers', parseCount)
    .option('--buyers <n>', 'buyer servers', parseCount)
    .option('--portals [n]', 'portals for businesses: 2 of each kind, or n; 0: none', parsePortals)
    .option(
      '--consortium <n>',
      "instead: n small marketplaces that sell each other's goods",
      from(2, trialNames.length),
    )
    .option('--base-port <port>', 'first port; one marketplace uses up to 1,210 more', parseCount)
    .option(
      '--listen <ip>',
      'open the shop and the desk at this address, too; 0.0.0.0 or :: for all',
      parseListen,
    )
    .option(
      '--expose-all',
      "with --listen: also the office, the cluster page and the demo's accounts",
    )
    .option('--seed', 'add demo shops, items and orders')
    .option('--no-seed', 'with --consortium: leave them out')
    .option('--json', 'when everything is ready, print the addresses as JSON')
    .option('--ready-file <file>', 'when everything is ready, write the same JSON to a file')
    .option('--ready-timeout <seconds>', 'how long to wait until it is ready', parseCount, 120)
    .action(async (flags) => {
      const { attemptStart } = await import('./failed-start.ts')
      process.exitCode = await attemptStart(flags.dataDir, () => runUp(flags, duties))
    })
}

/** Resolves with the exit code once everything has stopped again. */
async function runUp(flags: OptionValues, duties: readonly Duty[]): Promise<number> {
  // As a variable of this run, it reaches every process and restart, but no later start.
  if (flags.listen !== undefined) process.env.LISTEN_ADDRESS = flags.listen
  if (flags.exposeAll) process.env.EXPOSE_ALL = 'yes'
  const { customers, products, productGroups, sellers, buyers, basePort, dataDir } = flags
  const portals = flags.portals === true ? 2 : flags.portals
  const all = { customers, products, productGroups, sellers, buyers, portals, basePort }
  const shape = Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined))
  const options = {
    json: flags.json === true,
    readyFile: flags.readyFile,
    readyTimeoutMs: flags.readyTimeout * 1_000,
  }
  const directory = openDirectory(dataDir)
  if (flags.seed) refuseUnlessDemo(directory, '--seed adds made-up sellers and orders')
  if (flags.consortium !== undefined) {
    refuseUnlessDemo(directory, '--consortium starts made-up marketplaces in its place')
    const { upTrial } = await import('./consortium-trial.ts')
    const trial = {
      dataDir,
      shape,
      count: flags.consortium,
      withDemoItems: flags.seed !== false,
    }
    return await upTrial({ ...options, ...trial })
  }
  const { finishFirstStart, requireFounded } = await import('./opening.ts')
  requireFounded(directory)
  const cluster = newCluster(dataDir, shape)
  if (flags.listen !== undefined && isRehearsal(cluster.directory)) {
    throw new UsageError(
      `${cluster.directory.path} has a rehearsed restore, which stays on loopback. Leave out --listen.`,
    )
  }
  // If it fails, the user is told. The marketplace runs all the same.
  const addDemoItems = async (): Promise<void> => {
    const { runSeed } = await import('../../demo/seed.ts')
    const { config } = cluster
    await runSeed({ sellers: serversOf(config, 'sellers'), buyers: serversOf(config, 'buyers') })
  }
  const { up } = await import('./up.ts')
  return await up(cluster, {
    ...options,
    duties,
    beforeReady: flags.seed ? addDemoItems : () => finishFirstStart(cluster),
  })
}

export function addStartServerGroupCommand(program: Command, duties: readonly Duty[]): void {
  addClusterCommand(
    program,
    'start-server-group',
    'start the processes of one group that belong to this machine',
  )
    .argument('<group>', groupChoices, parseGroup)
    .action(async (group: Group, { dataDir }) => {
      const { startServerGroup } = await import('./start-server-group.ts')
      const { attemptStart } = await import('./failed-start.ts')
      const { requireFounded } = await import('./opening.ts')
      process.exitCode = await attemptStart(dataDir, () => {
        requireFounded(openDirectory(dataDir))
        return startServerGroup(joinedCluster(dataDir), group, duties)
      })
    })
}
