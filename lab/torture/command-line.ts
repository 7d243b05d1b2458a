/** The flags of `./agora torture`. */
import { randomInt } from 'node:crypto'
import { resolve } from 'node:path'
import { Command, InvalidArgumentError, Option } from 'commander'
import { positive, someOf, whole } from '../bench/command-line.ts'
import { impliedDecimals } from '../../common/money.ts'
import { layouts } from './cluster/layout.ts'
import { kindNames } from './faults/kinds.ts'
import { type BugName, plantedBugs } from './planted.ts'
import type { RunOptions } from './run.ts'

export type Flags = RunOptions & {
  readonly hosts?: keyof typeof layouts
  readonly grow?: true
  readonly from?: string
  readonly patroni?: number
  readonly productGroups: number
  readonly plant?: BugName
  readonly out: string
  readonly keepLogs?: true
  /** These two are for the program that this one starts. */
  readonly inside?: string
  readonly planted?: true
}

const list = (lines: readonly string[]): string => lines.map((line) => `  ${line}\n`).join('')

function currencyCode(text: string): string {
  const code = text.toUpperCase()
  if (impliedDecimals(code) !== undefined) return code
  throw new InvalidArgumentError('It must be a currency with undisputed decimals, such as EUR.')
}

/** On one machine, a fourth would have the ports of the other marketplace. */
function groupCount(text: string): number {
  if (/^[123]$/.test(text)) return Number(text)
  throw new InvalidArgumentError('It must be 1, 2 or 3.')
}

const help = `
--faults takes, with commas between them, as in --faults 'kill,power cut'.
From power cut on, they need --hosts. With --grow, there are none unless you name them.
${list(kindNames.join(', ').match(/\S.{0,90}(,|$)/g) ?? [])}
--plant takes:
${list(Object.entries(plantedBugs).map(([name, { about }]) => name.padEnd(16) + about))}
It starts a marketplace of its own, and deletes it afterwards. More: docs/internals/torture.md
Exit code: 0 nothing was found, 1 something is wrong or undecided, 2 it cannot run, 130 stopped.`

export function parseFlags(words: readonly string[]): Flags {
  const flags = new Command('agora torture')
    .description('Clients trade while everything fails. Then checkers judge what they were told.')
    .option('--seed <n>', 'decides the faults, and what clients choose (default: a new one)', whole)
    .option(
      '--minutes <n>',
      'run at least this long, and until each fault has happened (default: 5)',
      whole,
    )
    .addOption(
      new Option('--hosts [size]', 'on 5 or 22 machines made of network namespaces; needs root')
        .choices(Object.keys(layouts))
        .preset('small'),
    )
    .addOption(
      new Option('--grow', 'from one machine to five, and then replace each; needs root').conflicts(
        ['soak', 'patroni'],
      ),
    )
    .option('--from <folder>', 'with --grow: a built Agora that makes the first data', (path) =>
      resolve(path),
    )
    .option('--faults <kinds>', 'only these; see below', someOf(kindNames))
    .option(
      '--fault-max <seconds>',
      'how long a cut, a pause and the like last at most',
      positive,
      6,
    )
    .addOption(
      new Option('--product-groups <n>', 'over which the sellers are spread')
        .argParser(groupCount)
        .default(1)
        .conflicts('patroni'),
    )
    .option('--buyers <n>', 'who buy at the same time', positive, 6)
    .option('--tills <n>', 'stores that sell, and deliver online orders', positive, 3)
    .option('--currency <code>', 'of both marketplaces, such as JPY or KWD', currencyCode, 'USD')
    .option('--rate <n>', 'calls per second (default: as many as there can be)', positive)
    .option('--settle-within <seconds>', 'for purchases, after the last fault', positive, 30)
    .option('--pause-max <seconds>', 'the longest that a client may have to wait', positive, 30)
    .addOption(
      new Option('--plant <bug>', 'plant a bug first, to see it found').choices(
        Object.keys(plantedBugs),
      ),
    )
    .addOption(
      new Option('--soak', 'no faults: 60 minutes at half load; does anything grow?').conflicts(
        'faults',
      ),
    )
    .addOption(
      new Option(
        '--patroni [kills]',
        'on a PostgreSQL that fails over: kill its primary this many times',
      )
        .argParser(positive)
        .preset('10')
        .conflicts(['hosts', 'faults', 'soak', 'minutes']),
    )
    .option('--out <folder>', 'for the report (default: torture-SEED)')
    .option('--keep-logs', 'put the logs there even if nothing is found')
    .addOption(new Option('--inside <folder>').hideHelp())
    .addOption(new Option('--planted').hideHelp())
    .addHelpText('after', help)
    // commander's own code for a wrong flag is 1, which means a finding here.
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
    .parse([...words], { from: 'user' })
    .opts<Omit<Flags, 'seed' | 'minutes' | 'out'> & Partial<Flags>>()
  const seed = flags.seed ?? randomInt(1_000_000)
  const minutes = flags.minutes ?? (flags.patroni || flags.grow ? 0 : flags.soak ? 60 : 5)
  const ofGrowth = flags.grow && ({ hosts: 'small', faults: [] } as const)
  return { ...ofGrowth, ...flags, seed, minutes, out: flags.out ?? `torture-${seed}` }
}

/** The command that repeats a run with these words. */
export function commandOf(words: readonly string[], { seed }: Flags): string {
  const isOurs = (n: number): boolean =>
    /^--(seed|out|inside|planted)\b/.test(words[n] ?? '') ||
    /^--(seed|out|inside)$/.test(words[n - 1] ?? '')
  const rest = words
    .filter((_, n) => !isOurs(n))
    .map((one) => (one.includes(' ') ? `'${one}'` : one))
  return ['./agora torture --seed', seed, ...rest].join(' ')
}
