/** Runs Vitest on made-up tests, with our reporter and watchdog, and then the summary of CI. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { assetPath } from '../../platform/assets.ts'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'

const folder = folderForEach()

function node(...args: string[]) {
  const env = {
    ...process.env,
    NO_COLOR: '1',
    NODE_OPTIONS: '',
    TEST_RESULTS: join(folder, 'results'),
  }
  const run = spawnSync(process.execPath, args, { cwd: folder, env, encoding: 'utf8' })
  return { status: run.status, said: run.stdout + run.stderr }
}

function vitest(tests: string, options: object = {}) {
  const imported = (path: string) => JSON.stringify(assetPath(path))
  symlinkSync(assetPath('node_modules'), join(folder, 'node_modules'))
  writeFileSync(
    join(folder, 'vitest.config.mjs'),
    `import { ProgressReporter } from ${imported('test/runner/progress.ts')}
     import { BudgetReporter } from ${imported('test/runner/reporter.ts')}
     const startsMax = { clusters: 1, 'PostgreSQL servers': 1, browsers: 1 }
     const budget = new BudgetReporter([{ name: 'the suite', projects: /^/, startsMax }])
     const own = { globals: true, cache: false, reporters: [budget, new ProgressReporter()] }
     export default { test: { ...own, ...${JSON.stringify(options)} } }`,
  )
  const header = `import { need, needs, program } from ${imported('platform/testing/needs.ts')}\n`
  writeFileSync(join(folder, 'a.test.ts'), header + tests)
  return node(assetPath('node_modules/vitest/vitest.mjs'), 'run', '--configLoader', 'runner')
}

const summary = (...flags: string[]) =>
  node(assetPath('scripts/summarise-tests.mjs'), 'results', ...flags)

it('a test that lacks something is skipped with its reason; CI excuses only a few reasons', () => {
  const run = vitest(`
    it('runs', needs(need('nothing', true)), () => {})
    describe('a suite', needs(program('no-such-program')), () => {
      beforeAll(() => { throw new Error('not for skipped tests') })
      it.each([1, 2])('of %s', () => {})
    })
    it('finds out late', ({ skip }) => skip('needs IPv6'))`)
  expect(run.said).toContain('Skipped 2 in a.test.ts: needs no-such-program\n')
  expect(run.said).toContain('Skipped 1 in a.test.ts: needs IPv6\n')
  expect(run.status).toBe(0)
  expect(summary().status).toBe(0)
  const strict = summary('--strict')
  expect(strict.status).toBe(1)
  expect(strict.said.split('\n')).toEqual([
    'processor  elapsed',
    expect.stringMatching(/^( +\d+ s){2} {2}a\.test\.ts$/),
    'MUST RUN: a.test.ts: needs no-such-program',
    '1 passed, 0 failed, 3 skipped',
    '',
  ])
})

it.each([
  [`it('adds', () => expect(1 + 1).toBe(3))`, 'adds: expected 2 to be 3 // Object.is equality'],
  [
    `describe('a shop', () => { beforeAll(() => { throw new Error('closed') }); it('sells', () => {}) })`,
    'outside of its tests: closed',
  ],
])('the summary names what has failed, and why: %#', (failing, said) => {
  expect(vitest(`it('runs', () => {}); ${failing}`).status).toBe(1)
  const { status, said: lines } = summary()
  expect(lines).toContain(`FAILED: a.test.ts > ${said}\n1 passed, 1 failed, 0 skipped\n`)
  expect(status).toBe(1)
})

it('a skip without a reason fails the run', () => {
  const run = vitest(`it('runs', () => {}); it.skipIf(true)('does not', () => {})`)
  expect(run.said).toContain('Skipped 1 in a.test.ts: no reason is given')
  expect(run.status).toBe(1)
})

it('a start too many fails the run, whichever process makes it; a restart does not count', () => {
  symlinkSync('/usr/bin/true', join(folder, 'postgres'))
  mkdirSync(join(folder, 'db-customers'))
  const replica = `require('node:child_process').spawn('./postgres', ['-D', process.argv[2]])`
  writeFileSync(join(folder, 'db-customers/main.js'), replica)
  const tests = `
    import { fork, spawn } from 'node:child_process'
    import { once } from 'node:events'
    it('starts', async () => {
      for (const name of ['a', 'b', 'a']) await once(fork('db-customers/main.js', [name]), 'exit')
      await once(spawn('true', ['--user-data-dir=a']), 'exit')
    })`
  const run = vitest(tests, { setupFiles: [assetPath('test/runner/measure.ts')] })
  expect(run.said).toContain(`Started 1 of at most 1 clusters
Started 2 of at most 1 PostgreSQL servers
FAILED: the suite starts too many PostgreSQL servers. Share those of these files:
    2  a.test.ts
Started 1 of at most 1 browsers
`)
  expect(run).toMatchObject({ status: 1, said: expect.stringContaining('1 passed') })
})

it('an endless loop is ended and named', () => {
  const setupFiles = [assetPath('test/runner/watchdog.ts')]
  const run = vitest(`it('loops', () => { for (;;); })`, {
    setupFiles,
    provide: { blockedMaxMs: 2_000 },
  })
  expect(run.said).toContain('a.test.ts > loops has blocked its thread for 2000 ms')
  expect(run.status).toBe(1)
})
