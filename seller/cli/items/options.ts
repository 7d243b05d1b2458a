/** Reads `--option Size=S,M,L`, and works out the variants that it means. */
import { randomBytes } from 'node:crypto'
import { Option as Flag, InvalidArgumentError } from 'commander'
import { listIn } from '../../../common/comma-list.ts'
import {
  allCombinations,
  type Choice,
  countCombinations,
  OPTIONS_MAX,
  type Option,
  VARIANTS_MAX,
} from '../../../common/listings.ts'
import { tidyName } from '../../../common/unicode.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { slugOf } from '../../../roles/cli/seen-ids.ts'

export function optionFlag(help: string): Flag {
  return new Flag('--option <name=values>', help).argParser(addChoice)
}

const isSameName = (one: { name: string }, other: { name: string }): boolean =>
  one.name.toLowerCase() === other.name.toLowerCase()

/** `Size=` gives no values. */
export function addChoice(text: string, before: readonly Choice[] = []): Choice[] {
  const [, name, list = ''] = /^([^=]+)=(.*)$/s.exec(tidyName(text)) ?? []
  if (name === undefined) throw new InvalidArgumentError('Expected NAME=VALUES, as in Size=S,M,L.')
  const typed = listIn(list)
  const known = before.find((choice) => isSameName(choice, { name: name.trim() }))
  const values = [...new Set([...(known?.values ?? []), ...typed])]
  if (known === undefined) return [...before, { name: name.trim(), values }]
  return before.map((choice) => (choice === known ? { ...known, values } : choice))
}

/** The options of an item, with the typed values instead of its own. `Size=` takes one away. */
export function choicesOver(own: readonly Option[], typed: readonly Choice[]): Choice[] {
  const kept = own.map(({ name, value }) => ({
    name,
    values: typed.find((choice) => isSameName(choice, { name }))?.values ?? [value],
  }))
  const added = typed.filter((choice) => !own.some((option) => isSameName(option, choice)))
  return [...kept.filter(({ values }) => values.length > 0), ...added]
}

/** The options of each variant. Without choices, there is one with none. Throws UsageError. */
export function combinations(choices: readonly Choice[]): Option[][] {
  const empty = choices.find(({ values }) => values.length === 0)
  if (empty !== undefined) throw new UsageError(`The option ${empty.name} needs a value.`)
  if (choices.length > OPTIONS_MAX) {
    throw new UsageError(`An item can have at most ${OPTIONS_MAX} options.`)
  }
  const count = countCombinations(choices)
  if (count > VARIANTS_MAX) {
    throw new UsageError(`These are ${count} variants. A listing can have ${VARIANTS_MAX}.`)
  }
  return allCombinations(choices)
}

/**
 * `SHIRT-M-BLUE` for each of several variants, or `SHIRT-1` if their values do not give different
 * ASCII words. A single variant has the SKU as it is.
 */
export function skusOf(sku: string, variants: readonly (readonly Option[])[]): string[] {
  if (variants.length === 1) return [sku]
  const endings = variants.map((options) =>
    slugOf(options.map(({ value }) => value).join(' ')).toUpperCase(),
  )
  const areUsable = !endings.includes('') && new Set(endings).size === endings.length
  return endings.map((ending, at) => `${sku}-${areUsable ? ending : at + 1}`)
}

/** Partly random, because an item with the handle of another listing would join that one. */
export function newHandle(name: string): string {
  return slugOf(`${slugOf(name).slice(0, 60)} ${randomBytes(4).toString('hex')}`)
}
