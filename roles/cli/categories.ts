/** Categories by name: reading `--category`, showing one, and the command that lists them. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Command } from 'commander'
import { tidyName } from '../../common/unicode.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import type { CategoryBody } from '../api/bodies.ts'
import type { CliContext } from './context.ts'
import { UsageError } from './failures.ts'
import { printTable, type ShownColumn } from './output.ts'
import { slugOf } from './seen-ids.ts'

/** A prompt does not wait longer for the names that Tab offers. */
const NAMES_WITHIN_MS = 500

export const categoryHelp = 'a name that "categories" lists, or a number'

const noNames = 'These servers have no names for categories. Use a number from 0 to 99.'

const columns: readonly ShownColumn<CategoryBody>[] = [
  { title: 'category', value: ({ name }) => name, mayCut: true },
  { title: 'number', value: ({ id }) => String(id), align: 'right' },
]

export function addCategoriesCommand(program: Command, context: () => CliContext): void {
  program
    .command('categories')
    .description('list the categories')
    .action(async () => {
      const items = await namedCategories(context())
      printTable(context(), { items }, items, columns, noNames)
    })
}

/** Reads a name in any case, or a number, which needs no request. Throws UsageError. */
export async function categoryFrom(typed: string, context: CliContext): Promise<number> {
  const number = Number(typed)
  if (typed.trim() !== '' && Number.isSafeInteger(number) && number >= 0) return number
  const all = await namedCategories(context)
  const wanted = tidyName(typed).toLowerCase()
  const found =
    all.find(({ name }) => tidyName(name).toLowerCase() === wanted) ??
    // As Tab writes it.
    all.find(({ name }) => wanted !== '' && slugOf(name) === wanted)
  if (found !== undefined) return found.id
  if (all.length === 0) throw new UsageError(noNames)
  const names = all.map(({ name }) => name).join(', ')
  throw new UsageError(oneLine(`There is no category "${typed}". Choose one of: ${names}.`))
}

/** Its name, or else its number. The name is an extra, so no command fails for it. */
export async function categoryText(id: number, context: CliContext): Promise<string> {
  const all = await namedCategories(context).catch(() => [])
  return all.find((category) => category.id === id)?.name ?? String(id)
}

const promptsThatAsked = new WeakSet<CliContext>()

/** Asks once for each prompt, so that Tab knows the names before anybody has listed them. */
export async function learnCategories(context: CliContext): Promise<void> {
  if (context.username === undefined || promptsThatAsked.has(context)) return
  promptsThatAsked.add(context)
  await Promise.race([namedCategories(context).catch(() => []), sleep(NAMES_WITHIN_MS)])
}

async function namedCategories(context: CliContext): Promise<readonly CategoryBody[]> {
  const all = await context.client.categories()
  for (const { name } of all.toReversed()) context.seen.add('category', slugOf(name))
  return all
}
