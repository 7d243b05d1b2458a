import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { assetPath } from '../../platform/assets.ts'
import { folderForAll } from '../../platform/testing/temporary-folder.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { readContents } from './restore.ts'

const folder = folderForAll()

const columns = ['id', 'name'].map((name) => ({ name, type: 'text' }))
const header = {
  format: 'agora backup',
  version: 1,
  id: '0123456789abcdef',
  takenAt: '2026-01-01T00:00:00.000Z',
  stateVersion: 10,
  currency: 'USD',
  tables: { customers: [], products: [{ name: 'items', columns }] },
}
const items = (...rows: unknown[]) => ({ group: 'products', table: 'items', rows })
const end = (rows: number) => ({ totals: { 'products.items': rows } })
const voided = (reference: string) => ({
  reference,
  status: 'VOIDED',
  chargedAtMs: null,
  voidedAtMs: 1,
})
const times = <T>(length: number, make: (n: number) => T): T[] =>
  Array.from({ length }, (_, n) => make(n))
const row = ['1', 'Lamp']

/** A string stands for itself. */
function read(lines: readonly unknown[]): ReturnType<typeof readContents> {
  const texts = lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line)))
  const path = join(folder, 'backup.gz')
  writeFileSync(path, gzipSync(`${texts.join('\n')}\n`))
  return readContents(path)
}

it.each<[string, () => unknown[]]>([
  ['line 1 is not the header', () => [null]],
  ['line 1 has no valid "tables"', () => [{ ...header, tables: null }, end(0)]],
  ['line 1 has no valid "id"', () => [{ ...header, id: 7 }, end(0)]],
  ['line 2 has no rows, payments or totals', () => [header, null, end(0)]],
  ['line 2 has no rows, payments or totals', () => [header, 7, end(0)]],
  ['line 2 has no rows, payments or totals', () => [header, items(), end(0)]],
  ['line 2 has no rows, payments or totals', () => [header, { payments: null }, end(0)]],
  ['line 2 has no rows, payments or totals', () => [header, { totals: null }]],
  ['line 2 is not JSON', () => [header, '', end(0)]],
  ['line 2 is a second header', () => [header, header, end(0)]],
  ['line 3 follows the totals', () => [header, end(0), items(row), end(1)]],
  ['line 2 is longer than 4 MiB', () => [header, 'x'.repeat(4 * 2 ** 20 + 1)]],
  ['line 2 is nested deeper than 32 levels', () => [header, '['.repeat(1e5) + ']'.repeat(1e5)]],
  ['line 2 has rows of a table that', () => [header, { ...items(row), table: 'other' }]],
  ['line 2 has a row that does not fit products.items', () => [header, items(['1']), end(1)]],
  ['line 2 has a row that does not fit products.items', () => [header, items([1, 2]), end(1)]],
  ['line 2 has something that is no payment', () => [header, { payments: [null] }]],
  ['line 2 repeats a payment', () => [header, { payments: [voided('a'), voided('a')] }]],
  ['line 3 counts 2 of products.items, but the file has 1', () => [header, items(row), end(2)]],
  ['line 3 counts 0 of payments', () => [header, { payments: [voided('a')] }, end(0)]],
  ['beyond what a backup of this size', () => [header, ...times(2e4, () => items(row)), end(2e4)]],
  [
    'beyond what a backup of this size',
    () => [header, ...times(5, (n) => ({ payments: [voided(`${n}`.repeat(1e6))] }))],
  ],
])('refuses in one sentence (%#): %s', async (reason, lines) => {
  const error: unknown = await read(lines()).catch((thrown: unknown) => thrown)
  expect(error).toBeInstanceOf(UsageError)
  expect(String(error)).toContain(reason)
  expect(String(error)).toMatch(/^[^\n]{1,250}\.$/)
})

it('opens what packs best and is still a marketplace', async () => {
  const blank = `\\x${'00'.repeat(256 * 1024)}`
  const pictures = times(10, (n) => items([`${n}`, blank]))
  const small = times(50, (line) => items(...times(4_000, (n) => [`${line}`, `${n}`])))
  const payments = times(100, () => ({
    payments: times(200, () => voided(randomBytes(16).toString('base64url'))),
  }))
  const brackets = items(['0', `"${'['.repeat(100)}\\`])
  const totals = { 'products.items': 200_011, payments: 20_000 }
  const contents = await read([header, ...pictures, ...small, brackets, ...payments, { totals }])
  expect(contents.payments).toHaveLength(20_000)
})

it.each([9, 14, 20, 24])(
  'opens the backup that a release wrote, with data of version %i',
  async (n) => {
    const path = assetPath(`test/integration/upgrade/version-${n}/backup.gz`)
    expect((await readContents(path)).header.stateVersion).toBe(n)
  },
)
