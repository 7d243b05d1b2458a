/** The flags that several commands have for the fields of an item, and how they are read. */
import { type Command, Option } from 'commander'
import {
  type DetailName,
  type Details,
  detailNames,
  detailRules,
} from '../../../common/item-details.ts'
import { oneLine } from '../../../platform/terminal/style.ts'
import { readTextOrInput } from '../../../platform/text-file.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import type { CliContext } from '../../../roles/cli/context.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import type { SellerClient } from '../../api.ts'

export type Context = CliContext<SellerClient>

export type DetailFlags = { readonly [Name in DetailName as Name | `${Name}File`]?: string }

export const keywordsHelp = 'words or phrases by which buyers find it'
export const skuHelp = 'your own name for the item; no two have the same'

export function conditionFlag(): Option {
  return new Option('--condition <c>', 'condition of the item').choices(['new', 'used'])
}

/** `--barcode`, `--description`, and for a long one also `--description-file`. */
export function addDetailFlags(command: Command, names = detailNames): Command {
  for (const name of names) {
    const { about, isLong } = detailRules[name]
    command.option(`${flagOf(name)} <text>`, about.charAt(0).toLowerCase() + about.slice(1))
    if (!isLong) continue
    const fromFile = new Option(`${flagOf(name)}-file <file>`, 'the same from a file')
    command.addOption(fromFile.conflicts(name))
  }
  return command
}

export function flagOf(name: DetailName): string {
  return `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
}

/** Those that were given. The file `-` is standard input. */
export async function detailsFrom(flags: DetailFlags, { inPrompt }: Context): Promise<Details> {
  const details: Partial<Record<DetailName, string>> = {}
  for (const name of detailNames) {
    const file = flags[`${name}File`]
    if (file === '-' && inPrompt) {
      throw new UsageError(`The prompt reads standard input, so the ${name} must be in a file.`)
    }
    const text = file === undefined ? flags[name] : await readTextOrInput(file)
    if (text !== undefined) details[name] = text
  }
  return details
}

/** For `catch`. Servers name a refused keyword by its place in the list, which nobody counts. */
export function namingKeywords(keywords: readonly string[] = []): (error: unknown) => never {
  return (error) => {
    const problems = error instanceof ApiProblem ? error.errors : []
    const keywordAt = (path: string) => keywords[Number(/^keywords\D(\d+)/.exec(path)?.[1])]
    if (problems.every(({ path }) => keywordAt(path) === undefined)) throw error
    const lines = problems.map(({ path, message }) => {
      const keyword = keywordAt(path)
      return keyword === undefined ? `${path}: ${message}` : `The keyword "${keyword}" ${message}.`
    })
    throw new UsageError(lines.map(oneLine).join('\n'))
  }
}
