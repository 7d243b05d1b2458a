/** Three small marketplaces, as `./agora up --consortium 3` starts them. */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { BuyerClient } from '../../../buyer/api.ts'
import type { Overview, Statement, Totals } from '../../../integrations/consortium/views.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import type { TrialReport } from '../../../operations/cluster/start/consortium-trial.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { assetPath } from '../../../platform/assets.ts'
import type { ItemRequest } from '../../../seller/api.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import type { AgoraRun } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { command } from '../commands.ts'
import { kill, startAgain } from '../outages.ts'
import { patientWith, withUsualLimit } from '../patience.ts'
import { monthOf } from '../../../common/trades.ts'
import { lamp } from '../../../operations/demo/people.ts'
import { newBuyer, newSeller, uniqueName } from '../people.ts'

const launcher = assetPath('dist/launcher/main.js')
const environment = () => ({
  ...process.env,
  ...patientWith('hold', 'partnerSilence', 'slowGroup'),
  ARGON2_MEMORY_KIB: '1024',
  SESSION_IDLE_SECONDS: '86400',
  RATE_LIMIT_FAILED_PURCHASES: '0',
})

function agora(dataDir: string, args: readonly string[]): Promise<AgoraRun> {
  return new Promise((resolve) => {
    const options = { env: { ...environment(), DATA_DIR: dataDir } }
    const child = execFile(process.execPath, [launcher, ...args], options, (_, stdout, stderr) =>
      resolve({ status: child.exitCode ?? -1, stdout, stderr }),
    )
  })
}

export type Marketplace = Awaited<ReturnType<typeof marketplaceOf>>

async function marketplaceOf(name: string, report: ReadyReport) {
  const directory = new ClusterDirectory(report.dataDir)
  /** `./agora consortium …` */
  const partners = (...words: string[]) => command({ directory }, 'consortium', ...words)
  /** Only for commands that read. They print nothing if a group is late, and are then repeated. */
  const json = async <Result>(...words: string[]): Promise<Result> => {
    let printed = ''
    await eventually(async () => {
      const { stdout, stderr } = await partners(...words, '--json')
      if (stdout === '') throw new Error(`${words.join(' ')} has printed nothing: ${stderr}`)
      printed = stdout
    })
    return JSON.parse(printed)
  }
  const firstMonth = monthOf(Date.now() - 3_600_000)
  // With two groups, these two are in different ones.
  const sellers = [await newSeller(report), await newSeller(report)] as const
  const visitor = await newBuyer(report)
  return {
    name,
    report,
    directory,
    partners,
    json,
    sellers,
    visitor,
    signal: (target: string, signal: NodeJS.Signals) =>
      process.kill(directory.findProcess(target)?.pid ?? Number.NaN, signal),
    /** A new item with a name of its own. */
    async offer(more: Partial<ItemRequest> = {}, seller: 0 | 1 = 0): Promise<ItemBody> {
      return (
        await sellers[seller].createItem({
          ...lamp,
          name: uniqueName('x').slice(2),
          keywords: [],
          ...more,
        })
      ).item
    },
    /** Waits until the search here finds it. */
    async find({ name: wanted }: ItemBody): Promise<ItemBody> {
      let found: ItemBody | undefined
      await until(async () => {
        found = (await visitor.search({ keywords: [wanted] })).items.find(
          (item) => item.name === wanted,
        )
        return found !== undefined && !found.unreachable
      }, `${name} sells ${wanted}`)
      return found as ItemBody
    },
    unitsOf: async ({ id }: ItemBody) => (await visitor.getItem(id)).quantity,
    partner: async (wanted: string) =>
      (await json<Overview>()).partners.find((one) => one.name === wanted),
    /**
     * Two, if the month has turned during the tests. Each has both lists, although the command waits
     * only a few seconds for that of the partner.
     */
    async statements(partner: string): Promise<Statement[]> {
      const found: Statement[] = []
      for (const month of new Set([firstMonth, monthOf(Date.now())])) {
        const hasBoth = async (): Promise<boolean> => {
          const statement = await json<Statement>('statement', partner, '--month', month)
          if (statement.theirs !== null) found.push(statement)
          return statement.theirs !== null
        }
        await until(hasBoth, `${partner} sends its list`, seldom)
      }
      return found
    },
  }
}

/** Of our list, over all months. */
export const totalOf = (
  all: readonly Statement[],
  side: keyof Statement['ours'],
  what: keyof Totals,
): number => all.reduce((sum, { ours }) => sum + (ours[side][what] ?? 0), 0)

export type Three = Awaited<ReturnType<typeof startThree>>

/** In one line, since the summary of a run has no more. With the end of each log that is named. */
function causesIn(said: string): string {
  const lines = said.split('\n')
  const stopped = lines.find((line) => line.includes('has stopped ('))
  const unready = lines.flatMap((line) => {
    const [, log] = /Its log: (.*)/.exec(line) ?? []
    return log === undefined ? [] : `${line} ${readFileSync(log, 'utf8').slice(-300)}`
  })
  return [stopped ?? [], unready].flat().join(' ').replaceAll('\n', ' ')
}

export async function startThree() {
  const dataDir = mkdtempSync(join(tmpdir(), 'agora-e2e-'))
  const flags = ['--consortium', '3', '--no-seed', '--product-groups', '2', '--json']
  const where = ['--data-dir', dataDir, '--base-port', String(firstPort), '--ready-timeout', '600']
  const child = spawn(process.execPath, [launcher, 'up', ...flags, ...where], {
    env: environment(),
  })
  let said = ''
  child.stderr.on('data', (text) => {
    said += text
  })
  const closed = once(child, 'close')
  const [line] = await Promise.race([once(createInterface(child.stdout), 'line'), closed])
  if (typeof line !== 'string')
    throw new Error(`The consortium did not start: ${causesIn(said)}\n${said}`)
  const reports: TrialReport = JSON.parse(line)
  const open = (name: string) => marketplaceOf(name, reports[name] as ReadyReport)
  const [sud, nord, est] = await Promise.all([open('sud'), open('nord'), open('est')])
  return {
    sud,
    nord,
    est,
    /** Without naming a marketplace. */
    run: (...args: string[]) => agora(dataDir, args),
    async remove(): Promise<void> {
      await agora(dataDir, ['down', '--purge'])
      await closed
      rmSync(dataDir, { recursive: true, force: true })
    },
  }
}

/** Nobody can call this marketplace while `work` runs. */
export async function whileDown<T>(market: Marketplace, work: () => Promise<T>): Promise<T> {
  kill(market, 'buyer-0')
  try {
    return await work()
  } finally {
    await startAgain(market, 'buyer-0')
  }
}

/** Like `whileDown`, and its partners notice that after the usual time. */
export const whileMissed = <T>(market: Marketplace, work: () => Promise<T>): Promise<T> =>
  whileDown(market, () => withUsualLimit('partnerSilence', work))

/** Starts a purchase, and stops it between its holds and its charge. `pay` lets it go on. */
export async function heldPurchase(
  market: Marketplace,
  buyer: BuyerClient,
  buy: () => Promise<unknown>,
) {
  market.signal('payment', 'SIGSTOP')
  const buying = buy().catch((error) => error)
  const latest = async () => (await buyer.listPurchases()).items[0]
  await until(async () => (await latest())?.state === 'reserved', 'all owners hold')
  return {
    id: (await latest())?.id ?? '',
    pay(): Promise<unknown> {
      market.signal('payment', 'SIGCONT')
      return buying
    },
  }
}
