/** A command does no work at its start that it does not need. */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { beforeEach, describe, expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { folderForEach } from '../../../platform/testing/temporary-folder.ts'
import { launcher } from './launcher-process.ts'

const output = (program: string, ...words: string[]): string =>
  execFileSync(program, words, { encoding: 'utf8' })

describe('./agora', () => {
  const root = folderForEach()
  const at = (path: string): string => join(root, path)
  const write = (path: string, text = ''): void => {
    mkdirSync(dirname(at(path)), { recursive: true })
    writeFileSync(at(path), text)
  }
  const run = (): string => output('sh', at('agora'))
  const installed = 'node_modules/.package-lock.json'

  beforeEach(() => {
    cpSync(assetPath('agora'), at('agora'))
    const files = {
      'scripts/prepare.mjs': "process.stdout.write('prepare ')",
      'dist/launcher/main.js': "process.stdout.write('main')",
      'dist/.built': '',
      [installed]: '',
      'node_modules/@typescript/compiler': '',
      'package-lock.json': '',
      'shop/cart.ts': '',
    }
    for (const [path, text] of Object.entries(files)) write(path, text)
    for (const path of [...Object.keys(files), 'agora', 'scripts', 'shop']) {
      utimesSync(at(path), 1, 1)
    }
  })

  it('does not start prepare.mjs if no source is newer than the build', () => {
    for (const path of ['.env', '.agora/logs/payment.log', 'dist/.compiled/code']) write(path)
    expect(run()).toBe('main')
  })

  it.each(['shop/cart.ts', 'index.ts', 'package-lock.json', installed])(
    'starts it after %s was written',
    (path) => {
      write(path)
      expect(run()).toBe('prepare main')
    },
  )

  it.each(['shop/cart.ts', 'dist/.built', 'node_modules', 'node_modules/@typescript', installed])(
    'starts it after %s was deleted',
    (path) => {
      rmSync(at(path), { recursive: true })
      expect(run()).toBe('prepare main')
    },
  )
})

/** Prints Node's own modules that were loaded. */
const hook =
  "data:text/javascript,process.on('exit', () => console.log(process.moduleLoadList + ','))"

it('--version does not load the bundle, and prints what the bundle would', () => {
  const [version, loaded] = output(process.execPath, '--import', hook, launcher, '-V').split('\n')
  expect(`${version}\n`).toBe(output(process.execPath, launcher, '--version', 'status'))
  expect(loaded).not.toContain('NativeModule crypto,')
})

it('the help loads no HTTP client', () => {
  const loaded = output(process.execPath, '--import', hook, launcher, '--help')
  expect(loaded).toContain('NativeModule fs,')
  expect(loaded).not.toMatch(/NativeModule (https|http2),/)
})

it("the operators' commands load no HTTP server to call the groups", () => {
  const script = `await import('${pathToFileURL(assetPath('dist/office/work/office.js'))}')
    console.log(Object.keys(module.createRequire(import.meta.url).cache).join())`
  const code = `import module from 'node:module'; ${script}`
  const loaded = output(process.execPath, '--input-type=module', '--eval', code)
  expect(loaded).toContain('node_modules/@grpc/grpc-js/')
  expect(loaded).not.toContain('node_modules/express/')
})

it('the program has one copy of zod, and only its English messages', () => {
  const bundle = readFileSync(assetPath('dist/launcher/main.bundle.cjs'), 'latin1')
  const files = bundle.match(/(?<=^\/\/ node_modules\/zod\/)(index|v4\/locales\/[a-z]{2})\..*/gm)
  expect(new Set(files)).toEqual(new Set(['index.js', 'v4/locales/en.js']))
})
