/** `./agora seller export`: writes all items as CSV. */
import type { Command } from 'commander'
import { counted } from '../../../common/plural.ts'
import { saveFile } from '../../../platform/atomic-file.ts'
import { writeFileContent } from '../../../platform/terminal/style.ts'
import { currencyOf } from '../../../roles/cli/items.ts'
import { printResult } from '../../../roles/cli/output.ts'
import { examples } from '../../../roles/cli/program.ts'
import { exportParts } from '../../import/export.ts'
import type { Market } from '../../import/plan/compare.ts'
import { listOwnItems } from '../../import/run.ts'
import type { Context } from './flags.ts'

const about = `
Without a file, it writes to standard output. Edit the file in a spreadsheet,
and take your changes over with: import items.csv --update`

export function addExportCommand(program: Command, context: () => Context): void {
  program
    .command('export [file]')
    .description('write all your items to a CSV file')
    .addHelpText('after', about)
    .addHelpText('after', examples('export items.csv'))
    .action((file: string | undefined) => exportItems(file ?? '-', context()))
}

export async function marketOf(context: Context): Promise<Market> {
  const currency = await currencyOf(context)
  const categories = await context.client.categories()
  return {
    ...currency,
    categoryNames: Object.fromEntries(categories.map(({ id, name }) => [id, name])),
  }
}

async function exportItems(file: string, context: Context): Promise<void> {
  const { client } = context
  const market = await marketOf(context)
  // Nothing is written before all items are here.
  const own = await listOwnItems(client)
  const parts = exportParts(own, { ...market, server: client.server })
  if (file === '-') {
    for (const part of parts) writeFileContent(part)
    return
  }
  saveFile(file, Buffer.concat(Array.from(parts, (part) => Buffer.from(part))))
  printResult(context, { items: own.length, file }, `${file} has ${counted(own.length, 'item')}.`)
}
