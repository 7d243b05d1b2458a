import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { expect, it } from 'vitest'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'

const tables = 'scripts/lint/borders.mjs'
const ourTables = readFileSync(join(import.meta.dirname, 'borders.mjs'), 'utf8')

type Import = readonly [file: string, imported: string, form?: string]

/** The complaints about a project that has nothing but these imports. */
function check(imports: readonly Import[], changeOfTables = ''): string[] {
  const root = temporaryFolder()
  const append = (file: string, text: string): void => {
    mkdirSync(dirname(join(root, file)), { recursive: true })
    writeFileSync(join(root, file), `${text}\n`, { flag: 'a' })
  }
  append(tables, ourTables + changeOfTables)
  for (const [file, imported, form = 'import { a } from PATH'] of imports) {
    append(file, form.replace('PATH', `'./${relative(dirname(file), imported)}'`))
  }
  const script = join(import.meta.dirname, 'check-borders.mjs')
  const { status, stderr } = spawnSync(process.execPath, [script, root], { encoding: 'utf8' })
  expect(status).toBe(stderr === '' ? 0 : 1)
  return stderr.split('\n').slice(0, -1).sort()
}

it('accepts what the table allows, and tests that import test support', () => {
  const imports: Import[] = [
    ['seller/server/items.ts', 'db-products/api.ts'],
    ['seller/cli/items.ts', 'roles/api/bodies.ts'],
    ['replication/raft/core.ts', 'replication/protocol.ts'],
    ['replication/raft/core.test.ts', 'platform/testing/needs.ts'],
    ['replication/raft/core.fixture.ts', 'replication/driver/driver.ts'],
    ['roles/testing/server.ts', 'platform/testing/needs.ts'],
    ['test/e2e/people.ts', 'db-products/tables.ts'],
  ]
  expect(check(imports)).toEqual([])
})

it('refuses imports across a border, of whatever form', () => {
  const imports: Import[] = [
    ['buyer/cli/cart.ts', 'roles/server/groups.ts'],
    ['buyer/server.ts', 'buyer/cli.ts', 'export { a } from PATH'],
    ['common/ids.test.ts', 'platform/config.ts'],
    ['platform/config.test.ts', 'test/e2e/people.ts'],
    ['replication/raft/core.ts', 'replication/sequencer/core.ts', 'import type { A } from PATH'],
    ['seller/server/items.ts', 'db-products/api-of-tables.ts', 'await import(\n  PATH\n)'],
    ['web/shop/main.tsx', 'platform/config.ts', 'import PATH'],
  ]
  expect(check(imports)).toEqual(
    imports.map(([file, imported]) => `${file} may not import ${imported}. See ${tables}.`),
  )
})

it('lets a folder import only the types of what the table of types names', () => {
  const imports: Import[] = [
    ['web/office/a.ts', 'office/work/items.ts', 'import type {\n  A,\n} from PATH'],
    ['web/office/b.ts', 'office/work/items.ts', 'import { type A } from PATH'],
    ['web/shop/c.ts', 'office/work/items.ts', 'import type { A } from PATH'],
  ]
  expect(check(imports)).toEqual(
    imports.slice(1).map(([file, to]) => `${file} may not import ${to}. See ${tables}.`),
  )
})

it('refuses product code that imports test code, whatever the table says', () => {
  const imports: Import[] = [
    ['lab/torture/run.ts', 'test/e2e/people.ts'],
    ['roles/config.ts', 'roles/testing/server.ts'],
  ]
  expect(check(imports, `mayImport['lab/torture'].push('test')`)).toEqual(
    imports.map(([file, imported]) => `${file} is no test, and imports ${imported}.`),
  )
})

it('refuses a folder that the table does not know', () => {
  expect(check([['attic/main.ts', 'common/ids.ts']])).toEqual([`attic has no row in ${tables}.`])
})

it('refuses an import from a floor above, and a folder without a floor', () => {
  const imports: Import[] = [
    ['portals/attic/main.ts', 'portals/low.ts'],
    ['portals/high/a.ts', 'portals/low.ts'],
    ['portals/low.test.ts', 'portals/high/a.ts'],
    ['portals/low.ts', 'portals/high/a.ts', 'import type { A } from PATH'],
  ]
  expect(check(imports, `floors.portals = ['low', 'high']`)).toEqual([
    `portals/attic has no floor in ${tables}.`,
    `portals/low.ts may not import portals/high/a.ts, which is above it. See ${tables}.`,
  ])
})

it.each([
  [`mayImport.common = ['platform/config']`, 'common -> platform -> common'],
  [`mayImport['operations/cli'].push('lab')`, 'operations/cli -> lab/torture -> operations/cli'],
  [
    `mayImport.seller.push('buyer'); mayImport['integrations/consortium'].push('operations/demo')`,
    'integrations/consortium -> operations/demo -> seller -> buyer -> integrations/consortium',
  ],
])('refuses a table in which folders import each other: %s', (change, circle) => {
  expect(check([], change)).toEqual([`${tables} allows a circle: ${circle}.`])
})
