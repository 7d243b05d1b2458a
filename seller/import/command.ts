/** `./agora seller import`: puts up the items of a CSV file. Repeating it adds nothing twice. */
import { type Command, CommanderError } from 'commander'
import { progress } from '../../platform/terminal/progress.ts'
import { readTextOrInput } from '../../platform/text-file.ts'
import type { CliContext } from '../../shop/cli/context.ts'
import { UsageError } from '../../shop/cli/failures.ts'
import { currencyOf } from '../../shop/cli/items.ts'
import { printResult, say } from '../../shop/cli/output.ts'
import { examples } from '../../shop/cli/program.ts'
import type { SellerClient } from '../api.ts'
import { columnOf, readItems, UnreadableFile } from './csv.ts'
import { sendItems } from './send.ts'

type Context = CliContext<SellerClient>
type Flags = { readonly skipOtherColumns?: boolean }

const format = `
The first line names the columns. Only name, category and price are needed:

  name,category,price,quantity,condition,keywords,sku
  Trail Shoe,2,89.90,5,new,shoe trail,TS-42

The default quantity is 1, and the default condition is new.

Lines with a problem are named and left out. Mend them and import the file
again, or do so after an interruption. Items that were imported before stay as
they are, with their price and units. They are recognised by their sku, or else
by name, category, condition and keywords.`

export function addImportCommand(program: Command, context: () => Context): void {
  program
    .command('import <file>')
    .description('put up all items of a CSV file')
    .option('--skip-other-columns', 'ignore columns with other names than those below')
    .addHelpText('after', format)
    .addHelpText('after', examples('import items.csv'))
    .action((file: string, flags: Flags) => importItems(file, flags, context()))
}

async function importItems(file: string, flags: Flags, context: Context): Promise<void> {
  if (file === '-' && context.inPrompt) throw new UsageError('Give the name of a file.')
  const text = await readTextOrInput(file)
  const { lines, problems } = readFile(text, { ...flags, currency: currencyOf(context) })
  const total = lines.length + problems.length
  const counts = { created: 0, existing: 0, invalid: problems.length }
  const done = () => `${counts.created + counts.existing + counts.invalid} of ${total} lines`
  const end = progress.begin(() => `Importing: ${done()}`)
  try {
    await sendItems(context.client, lines, (result, { line, item }) => {
      counts[result.status] += 1
      if (result.status !== 'invalid') return
      for (const { path, message } of result.errors) {
        problems.push({ line, message: `${columnOf(path, item)} ${message}` })
      }
    })
  } catch (error) {
    say(`Stopped after ${done()}. To go on, import the file again.`)
    throw error
  } finally {
    end()
    problems.sort((a, b) => a.line - b.line)
    for (const { line, message } of problems) say(`${file}:${line}: ${message}`)
  }
  const { created, existing, invalid } = counts
  const summary = `${created} put up, ${existing} imported before, ${invalid} with problems.`
  printResult(context, { ...counts, problems }, summary)
  if (invalid === 0) return
  say('Mend these lines and import the file again. Nothing is put up twice.')
  // Sets the exit code, and prints nothing more.
  throw new CommanderError(1, 'import.problems', summary)
}

function readFile(...args: Parameters<typeof readItems>): ReturnType<typeof readItems> {
  try {
    return readItems(...args)
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error
    const hint = error.hasOtherColumns ? ' To ignore other columns, add --skip-other-columns.' : ''
    throw new UsageError(error.message + hint)
  }
}
