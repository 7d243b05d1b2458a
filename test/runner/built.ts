/**
 * Lets test files import the modules in dist/, which Node runs itself. Vitest would transform each
 * source again.
 */
import { existsSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import type { Plugin } from 'vite'

export function builtModules(root: string): Plugin {
  return {
    name: 'built modules',
    enforce: 'pre',
    resolveId(path: string, importer: string | undefined): string | undefined {
      if (importer === undefined || !/^\..*\.ts$/.test(path)) return undefined
      const source = relative(root, resolve(dirname(importer), path))
      const built = join(root, 'dist', source.replace(/ts$/, 'js'))
      // The sources of the pages are not there.
      return existsSync(built) ? built : undefined
    },
  }
}
