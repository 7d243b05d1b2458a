/** The flags of `./agora up`. */
import { type Command, InvalidArgumentError } from 'commander'
import { SLOTS } from '../../common/product-groups.ts'
import { readText } from '../../platform/text-file.ts'
import { newCluster } from '../cluster.ts'
import { serverUrls } from '../plan.ts'
import { trialNames } from '../consortium/trial-folders.ts'

export function parseCount(text: string): number {
  const count = Number(text)
  if (!Number.isInteger(count) || count < 1) {
    throw new InvalidArgumentError('Expected a whole number, 1 or more.')
  }
  return count
}

function parsePortals(text: string): number {
  return text === '0' ? 0 : parseCount(text)
}

function parseGroupSize(text: string): number {
  if (!['1', '3', '5', '7'].includes(text)) throw new InvalidArgumentError('Expected 1, 3, 5 or 7.')
  return Number(text)
}

const from = (min: number, max: number) => (text: string) => {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text)
  throw new InvalidArgumentError(`Expected ${min} to ${max}.`)
}

export function addUpCommand(addClusterCommand: (name: string, says: string) => Command): void {
  addClusterCommand('up', 'start a whole cluster on this machine, and run it until Ctrl-C')
    .option('--customers <n>', 'replicas of the customers group: 1, 3, 5 or 7', parseGroupSize)
    .option('--products <n>', 'replicas of the products group: 1, 3, 5 or 7', parseGroupSize)
    .option(
      '--product-groups <n>',
      `spread the items over n such groups: 1 to ${SLOTS}`,
      from(1, SLOTS),
    )
    .option('--sellers <n>', 'seller servers', parseCount)
    .option('--buyers <n>', 'buyer servers', parseCount)
    .option('--partners [n]', 'portals for partners: 2 of each kind, or n; 0: none', parsePortals)
    .option(
      '--consortium <n>',
      "instead: n small marketplaces that sell each other's goods",
      from(2, trialNames.length),
    )
    .option('--base-port <port>', 'first port; up to 1,210 ports above it are used', parseCount)
    .option('--seed', 'add demo sellers and items')
    .option('--no-seed', 'with --consortium: leave them out')
    .option('--json', 'when everything is ready, print the addresses as JSON')
    .option('--ready-file <file>', 'when everything is ready, write the same JSON to a file')
    .option('--ready-timeout <seconds>', 'how long to wait until it is ready', parseCount, 120)
    .action(async (flags) => {
      const { customers, products, productGroups, sellers, buyers, basePort, dataDir } = flags
      const partners = flags.partners === true ? 2 : flags.partners
      const all = { customers, products, productGroups, sellers, buyers, partners, basePort }
      const shape = Object.fromEntries(
        Object.entries(all).filter(([, value]) => value !== undefined),
      )
      const options = {
        json: flags.json === true,
        readyFile: flags.readyFile,
        readyTimeoutMs: flags.readyTimeout * 1_000,
      }
      if (flags.consortium !== undefined) {
        const { upTrial } = await import('../consortium/trial.ts')
        const trial = {
          dataDir,
          shape,
          count: flags.consortium,
          withDemoItems: flags.seed !== false,
        }
        process.exitCode = await upTrial({ ...options, ...trial })
        return
      }
      const cluster = newCluster(dataDir, shape)
      const { config } = cluster
      // If it fails, the user is told. The marketplace runs all the same.
      const addDemoItems = async (): Promise<void> => {
        const { runSeed } = await import('../../demo/seed.ts')
        const ca = config.tls && readText(config.tls.caPath)
        await runSeed({ servers: serverUrls(config).sellers, ca })
      }
      const { up } = await import('./up.ts')
      process.exitCode = await up(cluster, {
        ...options,
        ...(flags.seed && { beforeReady: addDemoItems }),
      })
    })
}
