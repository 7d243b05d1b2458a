/** The command that shows the marketplace's name and its legal pages. */
import type { Command } from 'commander'
import { wrap } from '../../platform/terminal/fit.ts'
import { oneLine, styled, terminalWidth } from '../../platform/terminal/style.ts'
import type { AccountClient } from '../api/account-client.ts'
import type { MarketplaceClient } from '../api/marketplace-client.ts'
import { asTyped, type CliContext } from './context.ts'
import { describeFields, printResult, say } from './output.ts'
import { examples } from './program.ts'

type Context = CliContext<AccountClient<unknown> & MarketplaceClient>

export function addAboutCommand(program: Command, context: () => Context): void {
  program
    .command('about [page]')
    .description('list the terms and other legal pages of the marketplace, or show one')
    .addHelpText('after', examples('about', 'about terms'))
    .action((slug: string | undefined) =>
      slug ? printPage(slug.toLowerCase(), context()) : listPages(context()),
    )
}

const heading = (text: string): string => styled('stdout', 'bold', oneLine(text))

async function listPages(context: Context): Promise<void> {
  const marketplace = await context.client.marketplace()
  const { name, pages } = marketplace
  const lines = [
    heading(name),
    pages.length === 0
      ? 'This marketplace has no legal pages.'
      : describeFields(Object.fromEntries(pages.map(({ slug, title }) => [slug, title]))),
  ]
  printResult(context, marketplace, lines.join('\n\n'))
  if (pages[0] && !context.json) say(`To read one: ${asTyped(context, `about ${pages[0].slug}`)}`)
}

async function printPage(slug: string, context: Context): Promise<void> {
  const page = await context.client.legalPage(slug)
  const width = terminalWidth()
  const lines = page.text
    .trimEnd()
    .split('\n')
    .map(oneLine)
    .flatMap((line) => (width && line ? wrap(line, width) : line))
  printResult(context, page, [heading(page.title), '', ...lines].join('\n'))
}
