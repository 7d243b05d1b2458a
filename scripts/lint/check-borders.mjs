// Checks the imports of all source files against the tables of borders.mjs. Tests beside the code
// may import what their top-level folder may. Those in test/ may import everything.
// Usage: node scripts/lint/check-borders.mjs [ROOT]
import { readdirSync, readFileSync } from 'node:fs'
import { join, posix, resolve } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'

const root = resolve(process.argv[2] ?? join(import.meta.dirname, '../..'))
const tables = 'scripts/lint/borders.mjs'
/**
 * @type {{
 *   mayImport: Record<string, string[]>,
 *   mayImportTypes: Record<string, string[]>,
 *   gathering: string[],
 *   floors: Record<string, string[]>,
 *   neverImports: { from: string[], to: string[] }[],
 * }}
 */
const { mayImport, mayImportTypes, gathering, floors, neverImports } = await import(
  pathToFileURL(join(root, tables)).href
)

/** @type {(path: string) => boolean} */
const isTest = (path) => /^test\/|\.(test|fixture)\.\w+$|\/testing[/.]/.test(path)
/** @type {(path: string, names: string[]) => boolean} */
const isIn = (path, names) =>
  names.some((name) => path === `${name}.ts` || path.startsWith(`${name}/`))
/** @type {(path: string) => string} */
const topOf = (path) =>
  path
    .split('/', isIn(path, gathering) ? 2 : 1)
    .join('/')
    .replace(/\.ts$/, '')
/** The folder or file in `folder` that holds the path. @type {(path: string, folder: string) => string} */
const floorOf = (path, folder) =>
  path
    .slice(folder.length + 1)
    .split('/')[0]
    .replace(/\.ts$/, '')

/** @type {(folder: string) => string[]} */
function sourcesIn(folder) {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name)
    if (/^(\..*|node_modules|dist|gen)$/.test(entry.name)) return []
    if (entry.isDirectory()) return path === 'test' ? [] : sourcesIn(path)
    return /\.(tsx?|mjs)$/.test(path) && path !== 'vitest.config.ts' ? [path] : []
  })
}

/** A statement that leaves nothing in the compiled code, unlike `import { type A }`. */
const typeImport = /^(?:import|export) type [^'"]*from ['"](\.\.?\/[^'"]+)['"]/gm

/**
 * Also those that are loaded later, and those of types unless `mayImportTypes` allows them.
 * @type {(file: string) => string[]}
 */
function importsOf(file) {
  const free = Object.entries(mayImportTypes).flatMap(([from, to]) =>
    isIn(file, [from]) ? to : [],
  )
  const text = readFileSync(join(root, file), 'utf8').replace(typeImport, (statement, path) =>
    isIn(posix.join(posix.dirname(file), path), free) ? '' : statement,
  )
  const found = text.matchAll(/\b(?:from|import)[\s(]+['"](\.\.?\/[^'"]+)['"]/g)
  return [...found].map(([, path]) => posix.join(posix.dirname(file), path))
}

/** @type {(file: string, imported: string) => boolean} */
function isAllowed(file, imported) {
  const top = topOf(file)
  if (isTest(file)) {
    return imported === 'package.json' || isIn(imported, [top, ...mayImport[top]])
  }
  const [row] = Object.keys(mayImport)
    .filter((name) => isIn(file, [name]))
    .sort((a, b) => b.length - a.length)
  const isBarred = neverImports.some(({ from, to }) => isIn(file, from) && isIn(imported, to))
  return isIn(imported, [row, ...mayImport[row]]) && !isBarred
}

/** @type {(file: string) => string[]} */
function problemsOf(file) {
  if (!Object.hasOwn(mayImport, topOf(file))) return [`${topOf(file)} has no row in ${tables}.`]
  return importsOf(file).flatMap((imported) => {
    if (isTest(imported) && !isTest(file)) return `${file} is no test, and imports ${imported}.`
    return isAllowed(file, imported) ? [] : `${file} may not import ${imported}. See ${tables}.`
  })
}

/** @type {(file: string) => string[]} */
function problemsWithFloors(file) {
  return Object.entries(floors).flatMap(([folder, order]) => {
    if (!file.startsWith(`${folder}/`) || isTest(file)) return []
    const floor = floorOf(file, folder)
    if (!order.includes(floor)) return `${folder}/${floor} has no floor in ${tables}.`
    const above = order.slice(order.indexOf(floor) + 1).map((name) => `${folder}/${name}`)
    return importsOf(file)
      .filter((imported) => isIn(imported, above))
      .map((imported) => `${file} may not import ${imported}, which is above it. See ${tables}.`)
  })
}

/** A circle of top-level folders that the table allows, if there is one. */
function findCircle() {
  const entries = Object.entries(mayImport)
  const rowsIn = (folder) => Object.keys(mayImport).filter((row) => isIn(row, [folder]))
  const cleared = new Set()
  /** @type {(folder: string, way: string[]) => string[] | undefined} */
  const visit = (folder, way) => {
    if (way.includes(folder)) return [...way.slice(way.indexOf(folder)), folder]
    if (cleared.has(folder)) return undefined
    const names = entries.flatMap(([row, allowed]) => (topOf(row) === folder ? allowed : []))
    const within = (name) => (gathering.includes(name) ? rowsIn(name) : topOf(name))
    for (const next of names.flatMap(within).filter((other) => other !== folder)) {
      const circle = visit(next, [...way, folder])
      if (circle !== undefined) return circle
    }
    cleared.add(folder)
    return undefined
  }
  return entries.map(([row]) => visit(topOf(row), [])).find(Boolean)
}

const problems = new Set(
  sourcesIn('.').flatMap((file) => [...problemsOf(file), ...problemsWithFloors(file)]),
)
const circle = findCircle()
if (circle !== undefined) problems.add(`${tables} allows a circle: ${circle.join(' -> ')}.`)
for (const problem of problems) console.error(problem)
process.exitCode = problems.size > 0 ? 1 : 0
