/** How answers are stored for the next file. What is stored may be damaged, or of a later release. */
import { type Column, mappableFields } from '../../../../seller/import/read/catalogue.ts'
import { looksLikeMoney } from '../../../../seller/import/read/values/numbers.ts'
import { type Answers, type ColumnAnswer, columnsInForce, quantityIn } from './answers.ts'

const VERSION = 1
export const FILES_MAX = 20
export const CATEGORIES_MAX = 1_000
/** In characters of JSON, for all files of a seller. */
export const LENGTH_MAX = 200_000

/** A file, with its columns as they are read without any answer. */
export type FileHeader = { readonly name: string; readonly columns: readonly Column[] }
export type Earlier = { readonly fileName: string; readonly answers: Answers }
type CategoryNames = Readonly<Record<number, string>>

/** The marketplace's categories are stored by name, because a number can get another meaning. */
type SavedFile = {
  readonly fileName: string
  /** The names of its columns, in their order. */
  readonly header: readonly string[]
  readonly columns: readonly (readonly [column: string, field: ColumnAnswer['field']])[]
  readonly categories: readonly (readonly [own: string, ours: string])[]
  readonly defaultCategory: string | undefined
  readonly quantity: number | undefined
  readonly update: boolean | undefined
  readonly subtractsOpenUnits: boolean | undefined
}
/** Only the header is checked when a file is found. `recall` checks the rest. */
type FoundFile = Pick<SavedFile, 'header'> & { readonly [Key in keyof SavedFile]?: unknown }

const listIn = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])
const flagIn = (value: unknown): boolean | undefined =>
  typeof value === 'boolean' ? value : undefined
const pairsIn = (value: unknown): (readonly [string, unknown])[] =>
  listIn(value)
    .map(listIn)
    .flatMap(([key, entry]) => (typeof key === 'string' ? [[key, entry] as const] : []))

function filesIn(stored: unknown): FoundFile[] {
  const { version, files } = Object(stored)
  return listIn(version === VERSION && files).filter((file): file is FoundFile => {
    const { header } = Object(file)
    return Array.isArray(header) && header.every((name) => typeof name === 'string')
  })
}

/** A column without a name is called by its place, and is only listed if it has values. */
const isUnnamed = (column: string): boolean => /^column \d+$/.test(column)
const tidy = (column: string): string => column.normalize('NFKC').replace(/\s+/g, ' ').toLowerCase()
const namedIn = (header: readonly string[]): string[] =>
  header.filter((name) => !isUnnamed(name)).map(tidy)
const keyOf = (header: readonly string[]): string => namedIn(header).sort().join('\n')
const headerOf = ({ columns }: FileHeader): string[] => columns.map(({ name }) => name)

/** An earlier answer never confirms a doubtful price, and never shows an amount to buyers. */
function needsNewAnswer(column: Column, field: ColumnAnswer['field']): boolean {
  if (field === 'option') return looksLikeMoney(column.name, column.samples)
  if (field === null) return column.field === 'unit' || column.field === 'currency'
  return column.isHidden === true && /^(price|quantity)/.test(field)
}

/** The answers for the last file with the same columns, in any order, as far as they still apply. */
export function recall(
  stored: unknown,
  file: FileHeader,
  names: CategoryNames,
): Earlier | undefined {
  const header = headerOf(file)
  const saved = filesIn(stored).find((one) => keyOf(one.header) === keyOf(header))
  // Nothing says that two files without a header have the same columns.
  if (saved === undefined || keyOf(header) === '') return undefined
  const hasMoved = saved.header.map(tidy).join('\n') !== header.map(tidy).join('\n')
  const columns = pairsIn(saved.columns).flatMap(([name, given]): ColumnAnswer | [] => {
    const column = file.columns.find((one) => tidy(one.name) === tidy(name))
    const field = given === null ? null : mappableFields.find((one) => one === given)
    if (column === undefined || field === undefined || (hasMoved && isUnnamed(name))) return []
    return needsNewAnswer(column, field) ? [] : { column: column.name, field }
  })
  const numbers = new Map<unknown, number>(
    Object.entries(names).map(([number, name]) => [name, Number(number)]),
  )
  const categories = pairsIn(saved.categories).flatMap(([own, ours]) => {
    const category = numbers.get(ours)
    return category === undefined ? [] : [[own, category] as const]
  })
  const quantity = typeof saved.quantity === 'number' ? String(saved.quantity) : ''
  return {
    fileName: typeof saved.fileName === 'string' ? saved.fileName : 'an earlier file',
    answers: {
      columns,
      categories: new Map(categories),
      // The choice for the rest must not take in a category that is new in this file.
      defaultCategory: categories.length > 0 ? undefined : numbers.get(saved.defaultCategory),
      quantity: quantityIn(quantity) === undefined ? '' : quantity,
      update: flagIn(saved.update),
      subtractsOpenUnits: flagIn(saved.subtractsOpenUnits),
    },
  }
}

/**
 * What to store in place of `stored`. The oldest files make room, and then the oldest categories.
 * `answers` is undefined to forget them.
 */
export function keep(
  stored: unknown,
  file: FileHeader,
  answers: Answers | undefined,
  names: CategoryNames,
): unknown {
  if (Object(stored).version > VERSION) return stored
  const key = keyOf(headerOf(file))
  const others = filesIn(stored).filter(({ header }) => keyOf(header) !== key)
  const latest = answers && fitted(savedOf(file, answers, names))
  const files = [...(latest ? [latest] : []), ...others].slice(0, FILES_MAX)
  while (!fits(files)) files.pop()
  return { version: VERSION, files }
}

const fits = (files: readonly FoundFile[]): boolean =>
  JSON.stringify({ version: VERSION, files }).length <= LENGTH_MAX

function fitted(file: SavedFile): SavedFile | undefined {
  if (fits([file])) return file
  const { length } = file.categories
  if (length === 0) return undefined
  return fitted({ ...file, categories: file.categories.slice(Math.ceil(length / 4)) })
}

function savedOf(file: FileHeader, answers: Answers, names: CategoryNames): SavedFile {
  const { categories, defaultCategory, update, subtractsOpenUnits } = answers
  return {
    fileName: file.name,
    header: headerOf(file),
    columns: columnsInForce(answers).map(({ column, field }) => [column, field]),
    categories: [...categories].slice(-CATEGORIES_MAX).map(([own, to]) => [own, names[to] ?? '']),
    defaultCategory: defaultCategory === undefined ? undefined : names[defaultCategory],
    quantity: quantityIn(answers.quantity),
    update,
    subtractsOpenUnits,
  }
}
