import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import manifest from '../package.json' with { type: 'json' }
import { packageRoot } from './assets.ts'

/** Imports our dependencies, and prints what they wanted and did not find. */
const program = `
  import Module from 'node:module'
  const find = Module._resolveFilename
  const missing = []
  Module._resolveFilename = (name, ...more) => {
    try {
      return find(name, ...more)
    } catch (error) {
      // Newer Nodes look for it when they import pg. See point 5 of docs/operating/security.md for a public site.
      const isExpected = /^[./]|^pg-native$/.test(name)
      // The package is there, so Node looks no further.
      const lacksExport = error.code === 'ERR_PACKAGE_PATH_NOT_EXPORTED'
      if (!isExpected && !lacksExport) missing.push(name)
      throw error
    }
  }
  for (const name of ${JSON.stringify(Object.keys(manifest.dependencies))}) {
    await import(name).catch(() => undefined)
  }
  console.log(missing.join())
  process.exit()`

// Node would look for it in all folders above ours. In /tmp, somebody else may provide it.
it('no dependency looks for a package that is not installed', async () => {
  const args = ['--input-type=module', '-e', program]
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: packageRoot })
  expect(stdout.trim()).toBe('')
})
