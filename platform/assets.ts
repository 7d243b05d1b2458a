/**
 * Finds files that are not code: SQL schemas, protos, the WSDL. Compiled code runs from dist/, but
 * these files stay beside the sources.
 */
import { existsSync } from 'node:fs'
import { dirname, join, resolve, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { assert } from '../common/assert.ts'

/** The directory that holds package.json. */
export const packageRoot = findPackageRoot(dirname(fileURLToPath(import.meta.url)))

/** Written by scripts/package.mjs. It says from which commit the package was made. */
export const packedMark = join(packageRoot, 'dist', '.packed')

/** Installed by npm, without the sources. Then nothing may be written below packageRoot. */
export const isPackage =
  existsSync(packedMark) && !existsSync(join(packageRoot, 'launcher', 'main.ts'))

/** Changes with the code of the running program, also without a new version or commit. */
export const buildId: string =
  (import.meta as { sourceChecksum?: number }).sourceChecksum?.toString(16) ?? 'not bundled'

/** The absolute path of a file in the package: `db-products/schema.sql`. */
export function assetPath(pathInPackage: string): string {
  const path = resolve(packageRoot, pathInPackage)
  assert(path.startsWith(packageRoot + sep), `an asset is inside the package: ${pathInPackage}`)
  return path
}

function findPackageRoot(start: string): string {
  for (let folder = start; ; folder = dirname(folder)) {
    if (existsSync(join(folder, 'package.json'))) return folder
    assert(dirname(folder) !== folder, `there is a package.json above ${start}`)
  }
}
