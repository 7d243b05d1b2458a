/** Lists that come in pages: `--limit`, and the command `next`. */
import { type Command, Option } from 'commander'
import type { PageBody } from '../api/bodies.ts'
import type { CliContext } from './context.ts'
import { UsageError } from './failures.ts'
import type { PrintPage } from './output.ts'
import { wholeNumber } from './program.ts'

export function limitOption(): Option {
  return new Option('--limit <n>', 'how many to show at most').argParser(wholeNumber(1)).default(20)
}

/**
 * `printerOf`: how to show the list at a path. With `never`, a printer of any entries will do. `read`
 * gets the flags that the caller adds to the command.
 */
export function addNextCommand<Flags>(
  program: Command,
  context: () => CliContext,
  printerOf: (path: string) => PrintPage<never>,
  read: (path: string, flags: Flags) => Promise<PageBody<never>> = (path) =>
    context().client.nextPage(path),
): Command {
  return program
    .command('next [path]')
    .description(
      'show the next page of the last list, or the page at a path that a list has printed',
    )
    .action(async (given: string | undefined, flags: Flags) => {
      const path = pagePath(context(), given)
      printerOf(path)(context(), await read(path, flags), 'There are no more.')
    })
}

/**
 * The path of the page to show: `given`, or the one after the last page shown. Throws UsageError.
 */
export function pagePath(
  context: { readonly nextPage: string | undefined; readonly inPrompt: boolean },
  given: string | undefined,
): string {
  const path = given ?? context.nextPage
  if (path === undefined) {
    const message = context.inPrompt
      ? 'The last list has no further page.'
      : 'Give the path that the list printed.'
    throw new UsageError(message)
  }
  if (!/^\/v1\/(items|purchases|sales|ledger|payouts)(\?|$)/.test(path)) {
    throw new UsageError(`${path} is not the path of a page. Give the path that the list printed.`)
  }
  return path
}
