/** A command line may load a file of operations for its commands, but never the servers' code. */
import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { expect, it } from 'vitest'
import { assetPath } from '../../platform/assets.ts'

/** The file, and all that loading it loads. */
function loadedWith(entry: string): string[] {
  const files = new Set([entry])
  for (const file of files) {
    const imports = readFileSync(assetPath(file), 'utf8').matchAll(
      /^(?:import|export) (?!type )[^'=]*from '(\.[^']+)'/gm,
    )
    for (const [, path = ''] of imports) files.add(posix.join(posix.dirname(file), path))
  }
  return [...files]
}

it.each(['buyer/cli.ts', 'seller/cli.ts'])('%s loads no handler of a server', (entry) => {
  const files = loadedWith(entry)
  expect(files).toContain('roles/api/http-client.ts')
  expect(files.filter((file) => /^(buyer|seller|roles)\/server\/|^db-/.test(file))).toEqual([])
})
