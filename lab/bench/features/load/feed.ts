/**
 * `./agora bench feed`: how long a new reader of the feed needs, and what it costs those who write.
 */
import { Command } from 'commander'
import { seedGenerated } from '../../../../operations/demo/seed.ts'
import { PortalClient } from '../../../../portals/client.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../../benchmark.ts'
import { positive, say, someOf } from '../../command-line.ts'
import { machineLine, formatRatios, median, table } from '../../report.ts'
import { NewCluster, type Target } from '../../marketplace/cluster.ts'
import { Crowd } from '../../marketplace/crowd.ts'
import { type MixName, mixes } from '../../marketplace/mixes.ts'

type FeedFlags = {
  readonly items: number
  readonly clients: number
  readonly mix: readonly MixName[]
  readonly seconds: number
  readonly repeat: number
  readonly basePort: number
}

/** Calls per second in three situations, and how long the reader has needed for how many rows. */
type Round = Readonly<Record<'alone' | 'joining' | 'following' | 'joinSeconds' | 'rows', number>>

const warmUpMs = 20_000

export function feedBench(): Command {
  const command = new Command('feed')
    .description('measure a reader that joins the feed while people write')
    .option('--items <n>', 'generated items', positive, 100_000)
    .option('--clients <n>', 'sellers, and as many buyers', positive, 10)
    .option('--mix <list>', 'what they do', someOf<MixName>(['writes', 'all']), ['writes'])
    .option('--seconds <n>', 'measured time without a reader, and with one', positive, 15)
    .option('--repeat <n>', 'rounds; reports medians', positive, 5)
    .addOption(basePortOption())
  return benchmark(measure, command)
}

async function measure(flags: FeedFlags, scope: Scope): Promise<Report> {
  const { signal } = scope
  // The receivers of a real marketplace must not hear of this one.
  const settings = { PORTAL_KEYS: '', FEED_KEYS: '', MQTT_URL: '', WEBHOOK_URLS: '' }
  const cluster = new NewCluster(scope, { settings, flags: ['--portals', '1'] })
  const target = await cluster.start(flags.basePort)
  await seedGenerated({ ...target, servers: target.sellers }, flags.items, signal)
  const rows: string[][] = []
  for (const mix of flags.mix) rows.push(rowOf(mix, await measureMix(target, mix, flags, signal)))
  const header = [
    'mix',
    'rows',
    'joined in, s',
    'calls/s alone',
    'joining : alone',
    'following : alone',
  ]
  return { paragraphs: [machineLine(), table(header, rows)] }
}

async function measureMix(target: Target, mix: MixName, flags: FeedFlags, signal: AbortSignal) {
  const crowd = new Crowd(target)
  const rate = async (measuredMs: number | (() => Promise<unknown>)): Promise<number> =>
    (await crowd.run({ warmUpMs: 1_000, measuredMs, signal })).summary.callsPerSecond
  await crowd.gather(mixes[mix], flags.clients, signal)
  await rate(warmUpMs)
  const rounds: Round[] = []
  let before = await rate(flags.seconds * 1_000)
  while (rounds.length < flags.repeat) {
    const reader = new Reader(target)
    const joining = await rate(() => reader.join())
    const following = await rate(flags.seconds * 1_000).finally(() => reader.close())
    const after = await rate(flags.seconds * 1_000)
    const { joinSeconds, rows } = reader
    const round = { alone: (before + after) / 2, joining, following, joinSeconds, rows }
    say(`${mix}: ${JSON.stringify(round, (_, value) => value.toFixed?.(1) ?? value)}`)
    rounds.push(round)
    before = after
  }
  crowd.close()
  return rounds
}

function rowOf(mix: MixName, rounds: readonly Round[]): string[] {
  const all = (figure: keyof Round): number[] => rounds.map((round) => round[figure])
  const seconds = all('joinSeconds')
  return [
    mix,
    median(all('rows')).toFixed(0),
    `${median(seconds).toFixed(1)} (at most ${Math.max(...seconds).toFixed(1)})`,
    median(all('alone')).toFixed(0),
    formatRatios(all('joining'), all('alone')),
    formatRatios(all('following'), all('alone')),
  ]
}

/** Reads the gRPC stream of a portal, and keeps a copy. */
class Reader {
  joinSeconds = 0
  /** Of the copy, when it was complete. */
  rows = 0
  readonly #client: PortalClient
  readonly #closed = new AbortController()
  #reading: Promise<void> | undefined

  constructor({ portals, ca }: Target) {
    this.#client = new PortalClient({ portals, ca })
  }

  /** Resolves when it has caught up. It reads on until close(). */
  join(): Promise<void> {
    const startedAtMs = performance.now()
    const copy = new Map<string, string>()
    return new Promise((resolve, reject) => {
      const read = async (): Promise<void> => {
        for await (const { changes, caughtUp } of this.#client.watch('', this.#closed.signal)) {
          for (const { kind, key, data } of changes) copy.set(`${kind} ${key}`, data)
          if (!caughtUp || this.rows > 0) continue
          this.joinSeconds = (performance.now() - startedAtMs) / 1_000
          this.rows = copy.size
          resolve()
        }
      }
      this.#reading = read()
      this.#reading.catch(reject)
    })
  }

  /** Rejects if the stream has broken before. */
  async close(): Promise<void> {
    this.#closed.abort()
    await this.#reading
    this.#client.close()
  }
}
