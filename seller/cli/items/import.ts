/** `./agora seller import`: puts up or updates the items of a file. It can be repeated. */
import { createReadStream, statSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { Readable } from 'node:stream'
import { type Command, CommanderError, InvalidArgumentError, Option } from 'commander'
import { type SetupStep, setupWords } from '../../../common/office/settings.ts'
import { progress } from '../../../platform/terminal/progress.ts'
import { piecesOfFile } from '../../../platform/text-file.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { asTyped } from '../../../roles/cli/context.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { say } from '../../../roles/cli/output.ts'
import { examples } from '../../../roles/cli/program.ts'
import type { CatalogueItem as OwnItem, SellerClient } from '../../api.ts'
import { readShop, withEditsSince } from '../../import/open-units.ts'
import { countToLoad, sendPictures } from '../../import/pictures/send.ts'
import { planImport } from '../../import/plan/plan.ts'
import type { Plan } from '../../import/plan/types.ts'
import {
  type CatalogueFile,
  FILE_BYTES_MAX,
  mappableFields,
  type ReadOptions,
  ROWS_MAX,
} from '../../import/read/catalogue.ts'
import { hasOpenDoubts, ImportRun } from '../../import/run.ts'
import { marketOf } from './export.ts'
import type { Context } from './flags.ts'
import {
  type AnswerFlags,
  addAnswerFlags,
  answersFrom,
  askAtTerminal,
  readOrAsk,
} from './import-answers.ts'
import { printOutcome, sayProblems } from './import-outcome.ts'

type Flags = Pick<ReadOptions, 'map' | 'decimalMark'> &
  AnswerFlags & {
    readonly sheet?: readonly string[]
    readonly allSheets?: true
    readonly dryRun?: boolean
    readonly update?: boolean
    readonly publish?: boolean
    readonly pictures?: true
    readonly pictureFolder?: string
  }

const format = `
The file is an export of Shopify, WooCommerce, Etsy, eBay or another platform,
or a table in CSV, TSV or xlsx that has at least a name and a price:

  name,category,price,quantity,condition,keywords,sku
  Trail Shoe,Clothing,90,5,new,shoe trail,TS-42

A list with only SKUs and prices or quantities changes just those, with --update.
Where a price or a quantity is in doubt, a new item becomes a draft, and one
that you have keeps its value. Where a count may be an old one, or may include
open orders, the lower count applies. A terminal asks. Elsewhere the exit code
is 2 until a flag answers.

A file may have ${FILE_BYTES_MAX / 2 ** 20} MiB and ${ROWS_MAX.toLocaleString('en')} rows. - is standard input.

Lines with a problem are named and left out. Fix them and import the file
again, or do so after an interruption. Nothing is put up twice, and a repeat
brings no sold unit back. More is in docs/using/import.md.`

export function addImportCommand(program: Command, context: () => Context): void {
  const folder = 'look for pictures in this folder, not in that of the file'
  const publish = 'update, and publish the drafts of an import whose doubts are gone'
  const mark = 'what separates the cents, where 1.299 could mean both'
  const command = program
    .command('import <file>')
    .description('put up all items of a catalogue file')
    .option('--dry-run', 'show what would happen, and change nothing')
    .option('--update', 'also change items that you have already')
    .addOption(new Option('--publish', publish).implies({ update: true }))
    .option('--pictures', 'load the pictures from their paths or addresses')
    .addOption(new Option('--picture-folder <folder>', folder).implies({ pictures: true }))
    .option('--map <column=field>', 'read a column as this field, or "ignore" it', addMapping)
    .option('--sheet <name>', 'a sheet of the workbook to read; can be repeated', addSheet)
    .addOption(new Option('--all-sheets', 'read all visible sheets').conflicts('sheet'))
    .addOption(new Option('--decimal-mark <mark>', mark).choices(['.', ',']))
  addAnswerFlags(command)
  command
    .addHelpText('after', format)
    .addHelpText(
      'after',
      examples(
        'import products_export.csv --dry-run',
        'import products_export.csv --update --pictures',
        "import lager.xlsx --map 'Artikel=name' --map 'Preis=price'",
        "import menu.csv --map-category 'Breads=Kitchen' --quantity 50",
      ),
    )
    .action((file: string, flags: Flags) => importFile(file, flags, context()))
}

const addSheet = (name: string, earlier: Flags['sheet'] = []): string[] => [...earlier, name]

function addMapping(text: string, earlier: Flags['map']): Flags['map'] {
  const [, column, name = ''] = /^(.+)=([^=]*)$/s.exec(text) ?? []
  const word = name.trim().toLowerCase()
  const field = word === 'ignore' ? null : mappableFields.find((one) => one.toLowerCase() === word)
  if (column !== undefined && field !== undefined) return { ...earlier, [column.trim()]: field }
  const fields = [...mappableFields, 'ignore'].join(', ')
  throw new InvalidArgumentError(`Write it like 'Artikel=name'. The fields are: ${fields}.`)
}

async function importFile(path: string, flags: Flags, context: Context): Promise<void> {
  if (path === '-' && context.inPrompt) throw new UsageError('Give the name of a file.')
  const { client } = context
  const { dryRun = false, update = false, publish, pictureFolder } = flags
  const file = fileAt(path)
  if (pictureFolder !== undefined && !statSync(pictureFolder).isDirectory()) {
    throw new UsageError(`${pictureFolder} is not a folder.`)
  }
  const [market, limits] = await Promise.all([marketOf(context), client.itemLimits()])
  const given = answersFrom(flags, market)
  const isAtTerminal = process.stdin.isTTY === true && process.stderr.isTTY === true
  const asks = isAtTerminal && !context.json && !dryRun && path !== '-'
  // Only now, because the parsers would slow the start of every command.
  const { readCatalogue } = await import('../../import/read/read.ts')
  const read = (sheets: ReadOptions['sheets']) =>
    during(
      () => `Reading ${path}`,
      () => readCatalogue(file, { ...flags, ...market, limits, sheets }),
    )
  const catalogue = await readOrAsk(read, flags.allSheets ? 'all' : flags.sheet, asks)
  const hasCounts = [...catalogue.items, ...catalogue.updates].some(
    ({ quantity }) => quantity !== undefined,
  )
  const shop = () => readShop(client, update && hasCounts)
  const load = () => during(() => 'Reading your items', shop)
  const [wished, seen] = [{ ...market, ...given, update, publish }, await load()]
  const first = planImport(catalogue, seen.own, { ...wished, openUnits: seen.openUnits })
  const answered = asks && (await askAtTerminal(new ImportRun(catalogue, first).pretend(), given))
  const { own, openUnits } = answered ? withEditsSince(seen, await load()) : seen
  const options = { ...wished, ...answered, openUnits }
  const plan = answered ? planImport(catalogue, own, options) : first
  const run = new ImportRun(catalogue, plan)
  const done = () => `${run.sent} of ${run.total} items`
  try {
    if (dryRun) run.pretend()
    else await during(() => `Importing: ${done()}`, run.send.bind(run, client))
    if (flags.pictures) await loadPictures(path, { plan, run, own }, flags, client)
  } catch (error) {
    // Neither a better file nor another try would help.
    const isRestricted = error instanceof ApiProblem && error.code === 'ACCOUNT_RESTRICTED'
    if (isRestricted && run.sent === 0) throw error
    sayProblems(path, run.outcome)
    const where = run.outcome.pictures ? 'at the pictures' : `after ${done()}`
    say(`Stopped ${where}. To go on, import the file again.`)
    throw error
  }
  const picturesLeft = flags.pictures ? 0 : countToLoad(plan.galleries)
  printOutcome(context, run.outcome, { path, dryRun, update, picturesLeft, options })
  await sayIfHeldBack(context)
  const { invalid, pictures } = run.outcome
  // Sets the exit code, and prints nothing more.
  if (invalid > 0 || hasOpenDoubts(run.outcome) || pictures?.problems.length) {
    throw new CommanderError(1, 'import.problems', '')
  }
}

export function fileAt(path: string): CatalogueFile {
  if (path === '-') return { name: 'Standard input', stream: () => process.stdin }
  const about = statSync(path)
  if (about.isDirectory()) throw new UsageError(`${path} is a folder. Give the name of a file.`)
  const name = basename(path)
  if (about.isFile()) return { name, size: about.size, stream: () => createReadStream(path) }
  return { name, stream: () => Readable.from(piecesOfFile(path, FILE_BYTES_MAX)) }
}

async function loadPictures(
  path: string,
  { plan, run, own }: { plan: Plan; run: ImportRun; own: readonly OwnItem[] },
  { dryRun, update = false, pictureFolder }: Flags,
  client: SellerClient,
): Promise<void> {
  const { createPictureLoader } = await import('../../import/pictures/load.ts')
  const base = dirname(path)
  const { load, close } = createPictureLoader({ base, folder: pictureFolder ?? base })
  let done = 0
  const onDone = (): void => {
    done += 1
  }
  const options = { client: dryRun ? undefined : client, load, own, update, onDone }
  await during(
    () => `Loading pictures: ${done} of ${plan.galleries.length} listings`,
    () => sendPictures(plan.galleries, run, options),
  ).finally(close)
}

function during<Value>(text: () => string, work: () => Promise<Value>): Promise<Value> {
  const end = progress.begin(text)
  return work().finally(end)
}

const commands: Readonly<Record<SetupStep, string>> = {
  shipping: 'shipping --help',
  legalDetails: 'legal-details set --help',
}

/** Tells a seller whose items the operator keeps off sale until it has finished its setup. */
async function sayIfHeldBack(context: Context): Promise<void> {
  const setup = await context.client.setup().catch((error: unknown) => {
    // A failure here must not look like one of the import.
    if (!(error instanceof ApiProblem)) throw error
  })
  if (!setup?.isRequired || setup.missing.length === 0) return
  say(`Your items are not on sale until you have ${setupWords(setup.missing)}.`)
  for (const step of setup.missing) say(`See ${asTyped(context, commands[step])}`)
}
