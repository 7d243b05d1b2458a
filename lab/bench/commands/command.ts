/**
 * `./agora bench commands`: how long commands and REST reads take in a town's marketplace, and in one
 * of ten times its size. It shows what grows faster than its job.
 */
import { Command } from 'commander'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive } from '../command-line.ts'
import { requireFillable, type Size } from '../history/fill.ts'
import { portsApart } from '../marketplace/turns.ts'
import { timeInTurns } from '../marketplace/two-sizes.ts'
import { machineLine, median, table } from '../report.ts'
import { longCommands, restReads, shortCommands } from './probes.ts'
import { openSide } from './side.ts'

type Flags = Size & Readonly<Record<'repeat' | 'basePort', number>>

const SLOWEST_READS = 3

export function commandsBench(): Command {
  const command = new Command('commands')
    .description('time commands and REST reads in a town, and in a city of ten times its size')
    .option('--items <n>', "the town's items", positive, 2_000)
    .option('--orders <n>', 'its orders', positive, 5_000)
    .option('--photos <n>', 'its photos', positive, 20)
    .option('--repeat <n>', 'runs of reads and short commands; long ones run once', positive, 3)
    .addOption(basePortOption('the first cluster'))
  return benchmark(compare, command)
}

async function compare(flags: Flags, scope: Scope): Promise<Report> {
  requireFillable(flags)
  const { items, orders, photos, repeat, basePort } = flags
  const tenfold = { items: 10 * items, orders: 10 * orders, photos: 10 * photos }
  const city = await openSide(tenfold, basePort, scope)
  const town = await openSide({ items, orders, photos }, basePort + portsApart, scope)
  const sides = [city, town] as const
  const probes = [...(await restReads('seller', sides)), ...(await restReads('buyer', sides))]
  const reads = await timeInTurns(sides, probes, { calls: 3, repeat })
  const medianOf = (column: number): string =>
    median(reads.map((row) => Number(row[column]))).toFixed(1)
  const rows = [
    [`the median of ${reads.length} REST reads`, medianOf(1), medianOf(2), ''],
    ...reads.toSorted((one, other) => Number(other[1]) - Number(one[1])).slice(0, SLOWEST_READS),
    ...(await timeInTurns(sides, shortCommands, { calls: 1, repeat })),
    ...(await timeInTurns(sides, longCommands, { calls: 1, repeat: 1, isCold: true })),
  ]
  return { paragraphs: [machineLine(), table(['median, ms', 'city', 'town', 'ratio'], rows)] }
}
