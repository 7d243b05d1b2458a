import { expect, it } from 'vitest'
import { type Answers, mapOf, noAnswers, withColumn } from './answers.ts'
import { CATEGORIES_MAX, FILES_MAX, type FileHeader, keep, LENGTH_MAX, recall } from './saved.ts'

const names = { 0: 'Other', 3: 'Kitchen', 5: 'Garden' }

const fileOf = (...columns: string[]): FileHeader => ({
  name: 'week.csv',
  columns: columns.map((name) => ({ name, field: undefined, sample: '', samples: [] })),
})
const file = fileOf('Tuote', 'Hinta', 'Hylly')

const answers: Answers = {
  columns: [
    { column: 'Tuote', field: 'name' },
    { column: 'Hinta', field: 'price' },
    { column: 'Hylly', field: null },
  ],
  categories: new Map([
    ['astiat', 3],
    ['piha', 5],
  ]),
  defaultCategory: 5,
  quantity: '12',
  update: false,
  subtractsOpenUnits: true,
}

/** As the browser gives it back. */
const stored = (before: unknown, header: FileHeader, given: Answers | undefined): unknown =>
  JSON.parse(JSON.stringify(keep(before, header, given, names)))

it('recalls answers, whatever the order and the case of the columns', () => {
  const earlier = recall(stored(undefined, file, answers), fileOf('Hylly', 'HINTA', 'Tuote'), names)
  const recalled = { ...answers, columns: {}, defaultCategory: undefined }
  expect(earlier).toMatchObject({ fileName: 'week.csv', answers: recalled })
  expect(mapOf(earlier?.answers ?? noAnswers)).toEqual({
    Tuote: 'name',
    HINTA: 'price',
    Hylly: null,
  })
})

it('recalls the category for the rest only for a file without categories', () => {
  const saved = stored(undefined, file, { ...answers, categories: new Map() })
  expect(recall(saved, file, names)?.answers.defaultCategory).toBe(5)
})

it.each([
  ['a hidden price', 'price', { isHidden: true }],
  ['an ignored unit', null, { field: 'unit' }],
  ['an ignored currency', null, { field: 'currency' }],
  ['amounts as an option', 'option', { samples: ['18.40'] }],
] as const)('asks again about %s', (_, field, about) => {
  const saved = { version: 1, files: [{ header: ['Osto'], columns: [['Osto', field]] }] }
  const plain = fileOf('Osto')
  const next = { ...plain, columns: plain.columns.map((one) => ({ ...one, ...about })) }
  expect(recall(saved, plain, names)?.answers.columns).toHaveLength(1)
  expect(recall(saved, next, names)?.answers.columns).toEqual([])
})

it('recalls nothing for a file without a header', () => {
  const bare = fileOf('column 1', 'column 2')
  expect(recall(stored(undefined, bare, answers), bare, names)).toBeUndefined()
})

it('recalls nothing for a file with a column more or less, or after forgetting', () => {
  const saved = stored(undefined, file, answers)
  expect(recall(saved, fileOf('Tuote', 'Hinta'), names)).toBeUndefined()
  expect(recall(saved, fileOf('Tuote', 'Hinta', 'Hylly', 'Uusi'), names)).toBeUndefined()
  expect(recall(stored(saved, file, undefined), file, names)).toBeUndefined()
})

it('recalls a column without a name only while no column has moved', () => {
  const header = fileOf('Tuote', 'column 2', 'Hylly')
  const saved = stored(undefined, header, withColumn(noAnswers, 'column 2', 'price'))
  expect(recall(saved, header, names)?.answers.columns).toHaveLength(1)
  expect(recall(saved, fileOf('Hylly', 'column 2', 'Tuote'), names)?.answers.columns).toEqual([])
})

it('follows a category to its new number, and drops one that no longer exists', () => {
  const earlier = recall(stored(undefined, file, answers), file, { 5: 'Toys', 8: 'Kitchen' })
  expect(earlier?.answers.categories).toEqual(new Map([['astiat', 8]]))
  expect(earlier?.answers.defaultCategory).toBeUndefined()
})

it('lets a column take a field from another, until it is changed again', () => {
  const earlier = recall(stored(undefined, file, answers), file, names)?.answers ?? noAnswers
  const taken = withColumn(earlier, 'Hylly', 'price in cents')
  expect(mapOf(taken)).toEqual({ Hylly: 'price in cents', Tuote: 'name' })
  expect(mapOf(withColumn(taken, 'Hylly', 'sku'))).toHaveProperty('Hinta', 'price')
  const options = withColumn(withColumn(noAnswers, 'Koko', 'option'), 'Väri', 'option')
  expect(mapOf(options)).toEqual({ Koko: 'option', Väri: 'option' })
})

it.each([
  null,
  7,
  'text',
  [],
  { version: 1, files: 3 },
  { version: 1, files: [null, { header: [1] }] },
])('begins anew if the storage holds %j', (damaged) => {
  expect(recall(damaged, file, names)).toBeUndefined()
  expect(recall(stored(damaged, file, answers), file, names)?.answers.quantity).toBe('12')
})

it('takes only the sound answers of a damaged file', () => {
  const damaged = {
    header: ['Tuote', 'Hinta', 'Hylly'],
    columns: [['Tuote', 'name'], ['Hinta', 'cost'], ['Muu', 'price'], 4, []],
    categories: [['piha', 5], null],
    defaultCategory: {},
    quantity: -2,
    update: 'yes',
    confirmed: ['jump'],
  }
  expect(recall({ version: 1, files: [damaged] }, file, names)?.answers).toEqual({
    ...noAnswers,
    columns: [{ column: 'Tuote', field: 'name' }],
  })
})

it('neither reads nor replaces what a later release has stored', () => {
  const later = { ...Object(stored(undefined, file, answers)), version: 2 }
  expect(recall(later, file, names)).toBeUndefined()
  expect(stored(later, file, noAnswers)).toEqual(later)
})

it('keeps only the latest files', () => {
  const files = Array.from({ length: FILES_MAX + 1 }, (_, at) => fileOf(`Tuote ${at}`))
  const saved = files.reduce<unknown>((before, one) => stored(before, one, answers), undefined)
  expect(files.filter((one) => recall(saved, one, names))).toEqual(files.slice(1))
})

it.each([1, 200])('keeps the latest of many categories with %i characters', (length) => {
  const all = Array.from({ length: 3_000 }, (_, at) => [`${at}`.padEnd(length, 'x'), 3] as const)
  const before = stored(undefined, fileOf('Muu'), answers)
  const saved = stored(before, file, { ...answers, categories: new Map(all) })
  const kept = [...(recall(saved, file, names)?.answers.categories ?? [])]
  expect(JSON.stringify(saved).length).toBeLessThanOrEqual(LENGTH_MAX)
  expect(kept.length).toBeLessThanOrEqual(CATEGORIES_MAX)
  expect(kept.slice(-500)).toEqual(all.slice(-500))
})
