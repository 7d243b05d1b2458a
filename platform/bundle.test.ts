import { spawnSync } from 'node:child_process'
import {
  chmodSync,
  chownSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { beforeEach, expect, it } from 'vitest'
import { needs, root } from './testing/needs.ts'
import { temporaryFolder } from './testing/temporary-folder.ts'
import { assetPath } from './assets.ts'

let folder: string
const at = (...names: string[]) => join(folder, ...names)
const cacheFiles = () =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.includes('agora-'))
    .map((path) => at(path))

const build = (code: string) =>
  writeFileSync(at('main.bundle.cjs'), `(async function (importMeta, importModule) { ${code} })`)

function run(settings: object = { NODE_COMPILE_CACHE: at('cache') }): string {
  const env = { ...settings }
  const { stdout, stderr } = spawnSync(process.execPath, [at('main.js')], { env, encoding: 'utf8' })
  return stdout + stderr
}

beforeEach(() => {
  folder = temporaryFolder()
  const runner = pathToFileURL(assetPath('dist/platform/bundle.js'))
  writeFileSync(at('package.json'), '{"type":"module"}')
  writeFileSync(
    at('main.js'),
    `import { runBundle } from '${runner}'
    await runBundle(import.meta)`,
  )
  build("console.log('one')")
})

it('compiles a program once, and again when it has changed or the cache is damaged', () => {
  expect(run()).toBe('one\n')
  const [file = ''] = cacheFiles()
  const writtenAt = statSync(file).mtimeMs
  expect(run()).toBe('one\n')
  expect(statSync(file).mtimeMs).toBe(writtenAt)

  build("console.log('two')")
  expect(run()).toBe('two\n')

  const damaged = readFileSync(file, 'latin1').replace('two', 'tw0')
  expect(damaged).toContain('tw0')
  writeFileSync(file, damaged, 'latin1')
  expect(run()).toBe('two\n')
})

/** The file of the cache after `change` and another run. */
function fileAfter(change: (file: string) => void) {
  run()
  const [file = ''] = cacheFiles()
  change(file)
  expect(run()).toBe('one\n')
  return statSync(file)
}

it('replaces a file that others can write', () => {
  expect(fileAfter((file) => chmodSync(file, 0o666)).mode & 0o777).toBe(0o600)
})

it('replaces a file of another user', needs(root), () => {
  expect(fileAfter((file) => chownSync(file, 65_534, 65_534)).uid).toBe(0)
})

it('does not write through a link', () => {
  writeFileSync(at('precious'), 'keep this')
  fileAfter((file) => {
    rmSync(file)
    symlinkSync(at('precious'), file)
  })
  expect(readFileSync(at('precious'), 'utf8')).toBe('keep this')
})

it('writes nothing without a folder that it may and can use', () => {
  const folders = [{}, { NODE_COMPILE_CACHE: at('cache'), NODE_DISABLE_COMPILE_CACHE: '1' }]
  for (const settings of [...folders, { NODE_COMPILE_CACHE: at('main.js', 'cache') }]) {
    expect(run(settings)).toBe('one\n')
  }
  expect(cacheFiles()).toEqual([])
})
