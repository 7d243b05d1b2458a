/** Runs prepare.mjs in a small package, with an npm and a compiler that can be held up and killed. */
import { type ChildProcess, spawn } from 'node:child_process'
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { assetPath } from '../../platform/assets.ts'
import { failingDiskFor } from '../power-cut.ts'
import { until } from '../../platform/until.ts'

/**
 * Like npm, it keeps a package that is there, even if it is cut off, and writes its list last. In
 * production it leaves out what is only for development. In the end it runs the script `prepare`.
 */
const npm = `#!${process.execPath}
const { appendFileSync, existsSync, mkdirSync, writeFileSync } = require('node:fs')
const tsc = 'node_modules/typescript/bin/tsc'
const wasThere = existsSync(tsc)
const isWhole = process.env.NODE_ENV !== 'production' || process.argv.includes('--include=dev')
if (isWhole) mkdirSync('node_modules/@typescript', { recursive: true })
mkdirSync('node_modules/typescript/bin', { recursive: true })
if (!wasThere) writeFileSync(tsc, 'process.exit(')
appendFileSync('log', 'npm ')
writeFileSync('compile-cache', process.env.NODE_DISABLE_COMPILE_CACHE ? 'off' : 'on')
const finish = () => {
  if (existsSync('hold-npm')) return setTimeout(finish, 10)
  if (!wasThere && isWhole) writeFileSync(tsc, process.env.TSC)
  writeFileSync('node_modules/.package-lock.json', '')
  const hook = ['scripts/prepare.mjs', '--after-install']
  require('node:child_process').execFileSync(process.execPath, hook)
}
finish()
`
const tsc = `
const { appendFileSync, existsSync, mkdirSync, writeFileSync } = require('node:fs')
mkdirSync('dist', { recursive: true })
writeFileSync('dist/main.js', 'cut o')
appendFileSync('log', 'tsc ')
const finish = () => {
  if (existsSync('hold-tsc')) return setTimeout(finish, 10)
  writeFileSync('dist/main.js', 'whole')
  writeFileSync('dist/main.js.map', 'whole')
}
finish()
`
const pack = `process.getBuiltinModule('fs').appendFileSync(import.meta.dirname + '/../log', 'pack ')`

let root: string
const started: ChildProcess[] = []
const at = (path: string): string => join(root, path)
const log = (): string => (existsSync(at('log')) ? readFileSync(at('log'), 'utf8').trim() : '')

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'agora-prepare-'))
  for (const folder of ['scripts', 'bin']) mkdirSync(at(folder))
  for (const name of ['package.json', 'scripts/prepare.mjs', 'scripts/node-version.cjs']) {
    cpSync(assetPath(name), at(name))
  }
  for (const step of ['generate-proto-types', 'bundle'])
    writeFileSync(at(`scripts/${step}.mjs`), '')
  writeFileSync(at('scripts/package.mjs'), pack)
  for (const file of ['package-lock.json', 'main.ts']) writeFileSync(at(file), '')
  writeFileSync(at('bin/npm'), npm)
  chmodSync(at('bin/npm'), 0o755)
})
afterEach(() => {
  for (const child of started.splice(0)) killAll(child)
  rmSync(root, { recursive: true })
})

function moveTo(other: string): void {
  cpSync(root, other, { recursive: true })
  rmSync(root, { recursive: true })
  root = other
}

function prepare(...flags: string[]): ChildProcess {
  const child = spawn(process.execPath, [at('scripts/prepare.mjs'), ...flags], {
    env: { ...process.env, PATH: `${at('bin')}${delimiter}${process.env.PATH}`, TSC: tsc },
    stdio: 'ignore',
    detached: true,
  })
  started.push(child)
  return child
}

/** With its npm or compiler. */
function killAll(child: ChildProcess): void {
  try {
    process.kill(-(child.pid ?? 0), 'SIGKILL')
  } catch {
    // It has ended.
  }
}

async function exitCodeOf(child: ChildProcess): Promise<number | null> {
  await until(() => child.exitCode !== null || child.signalCode !== null)
  return child.exitCode
}

async function succeeds(child: ChildProcess): Promise<void> {
  expect(await exitCodeOf(child)).toBe(0)
  expect(readFileSync(at('dist/main.js'), 'utf8')).toBe('whole')
}

it('does nothing if nothing has changed', async () => {
  await succeeds(prepare())
  await succeeds(prepare())
  expect(log()).toBe('npm tsc')
})

it('builds after a source was deleted, but not after other files were added', async () => {
  for (const folder of ['shop', 'exports']) mkdirSync(at(folder))
  for (const file of ['shop/a.ts', 'shop/b.ts']) writeFileSync(at(file), '')
  await succeeds(prepare())
  writeFileSync(at('exports/items.csv'), '')
  await succeeds(prepare())
  expect(log()).toBe('npm tsc')
  rmSync(at('shop/b.ts'))
  await succeeds(prepare())
  expect(log()).toBe('npm tsc tsc')
})

it('installs all packages again after an installation that was killed', async () => {
  writeFileSync(at('hold-npm'), '')
  const first = prepare()
  await until(() => log() === 'npm')
  killAll(first)
  rmSync(at('hold-npm'))
  await succeeds(prepare())
  expect(log()).toBe('npm npm tsc')
})

it('does the same when packages were being updated', async () => {
  await succeeds(prepare())
  writeFileSync(at('package-lock.json'), 'changed')
  writeFileSync(at('hold-npm'), '')
  const second = prepare()
  await until(() => log() === 'npm tsc npm')
  writeFileSync(at('node_modules/typescript/bin/tsc'), 'cut o')
  killAll(second)
  rmSync(at('hold-npm'))
  await succeeds(prepare('--force'))
  expect(log()).toBe('npm tsc npm npm tsc')
})

it('notices an installation by hand that was killed', async () => {
  mkdirSync(at('node_modules/typescript/bin'), { recursive: true })
  writeFileSync(at('node_modules/typescript/bin/tsc'), 'cut o')
  await succeeds(prepare())
})

it.each(['main.ts', '--force'])(
  'builds again after a build that was killed (%s)',
  async (cause) => {
    await succeeds(prepare())
    writeFileSync(at('hold-tsc'), '')
    if (cause === 'main.ts') writeFileSync(at(cause), 'changed')
    const second = cause === 'main.ts' ? prepare() : prepare(cause)
    await until(() => log() === 'npm tsc tsc')
    killAll(second)
    rmSync(at('hold-tsc'))
    await succeeds(prepare())
    expect(log()).toBe('npm tsc tsc tsc')
  },
)

it('does the work once if several processes start at the same time', async () => {
  const all = [prepare(), prepare(), prepare()]
  for (const child of all) await succeeds(child)
  expect(existsSync(at('.preparing'))).toBe(false)
  expect(log()).toBe('npm tsc')
})

it('also installs what builds Agora in production', async () => {
  vi.stubEnv('NODE_ENV', 'production')
  await succeeds(prepare())
  // As after `npm ci`, which obeys NODE_ENV.
  for (const name of ['@typescript', 'typescript'])
    rmSync(at(`node_modules/${name}`), { recursive: true })
  writeFileSync(at('main.ts'), 'changed')
  await succeeds(prepare())
  expect(log()).toBe('npm tsc npm tsc')
  vi.unstubAllEnvs()
})

describe("npm's scripts", () => {
  afterEach(() => vi.unstubAllEnvs())

  it('do not build when the packages of a clone are installed', async () => {
    vi.stubEnv('npm_config_local_prefix', root)
    expect(await exitCodeOf(prepare('--after-install'))).toBe(0)
    expect(log()).toBe('')
  })

  it('install, build once and pack for another project', async () => {
    vi.stubEnv('npm_config_local_prefix', tmpdir())
    await succeeds(prepare('--after-install'))
    expect(log()).toBe('npm tsc pack')
  })

  it('leave a build that the clone does not take for its own', async () => {
    const [, flag = ''] = manifest.scripts.prepack.split('node scripts/prepare.mjs ')
    await succeeds(prepare(flag))
    await succeeds(prepare())
    expect(log()).toBe('npm tsc pack tsc')
  })

  it('do nothing in an installed package', async () => {
    rmSync(at('scripts/bundle.mjs'))
    expect(await exitCodeOf(prepare())).toBe(0)
    expect(log()).toBe('')
  })
})

it('waits for the npm of a killed process', async () => {
  writeFileSync(at('hold-npm'), '')
  const first = prepare()
  await until(
    () => log() === 'npm' && readFileSync(at('.preparing'), 'utf8').includes('Installing'),
  )
  first.kill('SIGKILL')
  const second = prepare()
  rmSync(at('hold-npm'))
  await succeeds(second)
  expect(log()).toBe('npm tsc')
})

// It is in /tmp, where another user can provide code for it.
it('lets npm run no code from the cache that all users share', async () => {
  await succeeds(prepare())
  expect(readFileSync(at('compile-cache'), 'utf8')).toBe('off')
})

it('lets other users change no program, whatever the umask is', async () => {
  const umask = process.umask(0)
  const child = prepare()
  process.umask(umask)
  await succeeds(child)
  const paths = ['dist', 'dist/.compiled', 'dist/main.js', 'node_modules/typescript/bin/tsc']
  expect(paths.filter((path) => (statSync(at(path)).mode & 0o002) !== 0)).toEqual([])
})

it('leaves a whole build when the power fails', async (context) => {
  const disk = failingDiskFor(context)
  moveTo(join(disk.path, 'agora'))
  await succeeds(prepare())
  expect(readFileSync(join(disk.cutPower(), 'agora/dist/main.js.map'), 'utf8')).toBe('whole')
})
