/** `./agora bench features`: the table of all features, and the command that times them. */
import { Argument, Command } from 'commander'
import { basePortOption, benchmark, messagesOf, type Report, type Scope } from '../benchmark.ts'
import { positive } from '../command-line.ts'
import { requireFillable, type Size } from '../history/fill.ts'
import { machineLine, table } from '../report.ts'
import { commands, ledger, reads, recovery } from './commands.ts'
import { consortium, openPartners } from './consortium.ts'
import { engines } from './engines.ts'
import { files } from './files.ts'
import { backup } from './load/backup.ts'
import { catalogue } from './load/catalogue.ts'
import { changes, checkout, openWithBackups } from './load/checkout.ts'
import { feed, openWithPortal } from './load/feed.ts'
import { history, openOldOrNew } from './load/history.ts'
import { browsing, overload } from './load/overload.ts'
import { openForSpike, spike, stores } from './load/peaks.ts'
import { openFilled, openWhole } from './market.ts'
import { office } from './office.ts'
import { space } from './space.ts'
import { desk, orders, shop, trade } from './trade.ts'
import { type Stage, stage } from './turns.ts'

/** They run in this order. */
const stages: readonly Stage[] = [
  stage(['large', 'small'], openFilled, {
    shop: { rows: shop, about: "a buyer's searches, and the public pages" },
    desk: { rows: desk, about: "searches among a seller's items" },
    ledger: { rows: ledger, about: "a seller's balance, statement and yearly files" },
    reads: { rows: reads, about: 'each REST read of sellers and buyers that needs no parameter' },
    trade: { rows: trade, about: 'logging in, editing items, buying, shipping and refunding' },
    commands: { rows: commands, about: 'commands, from start to exit' },
    recovery: { rows: recovery, about: 'audit, backup and restore' },
    // These two change rows by SQL, after which an audit would fail.
    office: { rows: office, about: 'the pages and the search of the office' },
    orders: { rows: orders, about: "the first page of a seller's open orders" },
  }),
  stage(['large', 'small'], async (side) => side, {
    files: { rows: files, about: 'reading catalogue files of many shapes' },
  }),
  stage(['large'], async (side) => side, {
    engines: { rows: engines, about: "the search index, beside PostgreSQL's and SQLite's" },
  }),
  stage(['large'], openWhole, {
    browsing: { rows: browsing, about: 'calls a second for items and searches, and bare Express' },
    overload: { rows: overload, about: 'five times the peak rate, and the time to recover' },
    checkout: { rows: checkout, about: 'the processor time of a checkout' },
    stores: { rows: stores, about: 'sales at a till, its return, and orders for many stores' },
    catalogue: { rows: catalogue, about: 'large imports, and the largest edits' },
  }),
  stage(['large'], openForSpike, {
    spike: { rows: spike, about: 'many buyers want one item at once, and a server dies' },
  }),
  stage(['large'], openWithBackups, {
    changes: { rows: changes, about: 'sending changes after a backup, and rolling them forward' },
  }),
  stage(['large'], openPartners, {
    consortium: { rows: consortium, about: "taking in a partner's items, and buying them" },
  }),
  stage(['large'], openWithPortal, {
    feed: { rows: feed, about: 'a reader joins the feed while people write' },
  }),
  stage(['large', 'small'], openOldOrNew, {
    history: { rows: history, about: 'years of trade while rows are compared, beside none' },
  }),
  stage(['large', 'small'], openFilled, {
    backup: { rows: backup, about: 'encrypted backups while people buy (Linux; weed in PATH)' },
  }),
  stage(['large'], async (side) => side, {
    space: { rows: space, about: 'the bytes of an item, an order and a photo (weed in PATH)' },
  }),
]

/** With less, some lists would not fill their first page. */
const smallest = { items: 500, orders: 200 }

type Flags = Size & Readonly<Record<'times' | 'repeat' | 'seconds' | 'basePort', number>>

export function featuresBench(): Command {
  const all = stages.flatMap(({ features }) => Object.entries(features))
  const names = all.map(([name]) => name)
  const help = all.map(([name, { about }]) => `  ${name.padEnd(12)}${about}`)
  const command = new Command('features')
    .description('time every feature, in a small marketplace and a large one, or under load')
    .addArgument(new Argument('[name...]', 'only these features').choices(names))
    .option('--items <n>', 'items of the small marketplace', positive, 2_000)
    .option('--orders <n>', 'its orders', positive, 5_000)
    .option('--photos <n>', 'its photos', positive, 20)
    .option('--times <n>', 'the large one has so many times as much', positive, 10)
    .option('--repeat <n>', 'runs of each row; long ones run once', positive, 3)
    .option('--seconds <n>', 'measured time of each load', positive, 10)
    .addOption(basePortOption('the first cluster'))
    .addHelpText('after', `\nFeatures:\n${help.join('\n')}`)
  const measureChosen = (flags: Flags, scope: Scope): Promise<Report> =>
    measure(command.args.length > 0 ? command.args : names, flags, scope)
  return benchmark(measureChosen, command)
}

async function measure(names: readonly string[], flags: Flags, { signal }: Scope): Promise<Report> {
  const { items, orders, photos, times, seconds, repeat, basePort } = flags
  requireFillable(flags)
  if (items < smallest.items || orders < smallest.orders) {
    throw new Error(`It takes at least ${smallest.items} items and ${smallest.orders} orders.`)
  }
  const small = { items, orders, photos }
  const large = { items: times * items, orders: times * orders, photos: times * photos }
  const problems: string[] = []
  const plan = { large, small, repeat, loadMs: seconds * 1_000, basePort, signal, problems }
  const lines: string[][] = []
  for (const one of stages) {
    try {
      lines.push(...(await one.measure(names, plan)))
    } catch (error) {
      // What the other stages have measured is still reported.
      signal.throwIfAborted()
      const own = names.filter((name) => name in one.features)
      problems.push(`Failed: ${own.join(', ')}. ${messagesOf(error)}`)
    }
  }
  const sizes = `Small is ${items} items and ${orders} orders, and large ${times} times as much.`
  const report = table(['feature', 'what', 'large', 'small', 'ratio'], lines)
  const paragraphs = [`${machineLine()} ${sizes}`, report, ...new Set(problems)]
  return { paragraphs, isFailed: problems.length > 0 }
}
