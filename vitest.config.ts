import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { builtModules } from './test/runner/built.ts'
import { MixingSequencer } from './test/runner/order.ts'
import { ProgressReporter } from './test/runner/progress.ts'
import releaseParts from './test/runner/release-parts.json' with { type: 'json' }
import { BudgetReporter } from './test/runner/reporter.ts'
import { folderInMemory } from './test/runner/scratch.ts'
import { suites } from './test/runner/suites.ts'

// Tests call servers on this machine, which no proxy reaches. The workers inherit this.
for (const name of Object.keys(process.env)) {
  if (/^(https?|all)_proxy$|^NODE_USE_ENV_PROXY$/i.test(name)) delete process.env[name]
}

// Nor do they need other authorities, which each start of Node would parse.
delete process.env.NODE_EXTRA_CA_CERTS

// They override a developer's .env, so that no test gets a real key.
Object.assign(process.env, { PAYMENT_PROVIDER: 'mock', STRIPE_SECRET_KEY: '', PICTURES_S3_URL: '' })
Object.assign(process.env, { BACKUP_S3_URL: '', BACKUP_DIR: '', OPERATOR_EMAIL: '' })

// As ./agora does it: the processes that tests start compile less.
process.env.NODE_COMPILE_CACHE ??= join(import.meta.dirname, 'dist', '.compiled')

/** More than cores, because many tests wait for processes and timers. Each has ports of its own. */
const maxWorkers = Math.min(10, availableParallelism() + 1)

process.env.TMPDIR ??= folderInMemory(maxWorkers) ?? tmpdir()

const minuteMs = 60_000
const setupFiles = ['test/runner/measure.ts', 'test/seeds/fast-check.ts']
/** These have just built. `npx vitest` runs the sources, because dist/ may be old. */
const isBuilt = ['test', 'test:system', 'test:release'].includes(
  process.env.npm_lifecycle_event ?? '',
)

/** These need no cluster, but each takes much longer than a unit test should. */
const slowFiles = [
  'operations/cluster/secrets/hidden.test.ts',
  'db-products/search/index/search-index.test.ts',
  'platform/missing-packages.test.ts',
  'test/rest/refusals.test.ts',
  'test/simulation/marketplace/owners/orders.test.ts',
  'test/surface/surface.test.ts',
]

/** Tests that only compute get the processor time that others leave. */
type ReleasePart = { readonly files: readonly string[]; readonly onlyComputes?: boolean }

/** A file belongs to the first part that names it, and to no other suite. */
const parts = Object.entries<ReleasePart>(releaseParts)
const filesOf = (some: typeof parts): string[] => some.flatMap(([, { files }]) => files)

type Project = TestProjectInlineConfiguration

/** Tests wait for conditions. `minutes` ends those that hang, on slow machines as well. */
const project = (name: string, minutes: number, own: Project['test']): Project => ({
  plugins: isBuilt ? [builtModules(import.meta.dirname)] : [],
  test: {
    name,
    setupFiles,
    testTimeout: minutes * minuteMs,
    hookTimeout: minutes * minuteMs,
    expect: { poll: { timeout: 2 * minuteMs, interval: 25 } },
    // Files of one worker share their modules: loading them again would take much of the time.
    isolate: false,
    server: { deps: { external: [/\/dist\/.*\.js$/] } },
    // Garbage is collected less often, and without threads that would wait for a core.
    execArgv: ['--min-semi-space-size=32', '--max-semi-space-size=32', '--single-threaded-gc'],
    ...own,
  },
})

// `npm test` runs the first three projects, `test:system` the next, and `check:release` the others.
export default defineConfig({
  test: {
    maxWorkers,
    reporters: [new BudgetReporter(suites), new ProgressReporter()],
    silent: 'passed-only',
    sequence: { sequencer: MixingSequencer },
    projects: [
      project('unit', 2, {
        setupFiles: [...setupFiles, 'test/runner/watchdog.ts'],
        provide: { blockedMaxMs: 2 * minuteMs },
        include: ['**/*.test.ts'],
        exclude: [
          'node_modules/**',
          'dist/**',
          'test/{formats,integration,e2e,system}/**',
          ...slowFiles,
          ...filesOf(parts),
        ],
      }),
      // Always from the sources: it hashes the text of functions, which each compiler writes its way.
      { ...project('formats', 2, { include: ['test/formats/*.test.ts'] }), plugins: [] },
      // The main rules on one shared cluster, and a cluster of full size.
      // They run alone, because on a slow machine, other files would make calls miss their deadlines.
      project('e2e', 5, {
        include: ['test/e2e/*.test.ts'],
        maxWorkers: 1,
        sequence: { groupOrder: 1 },
      }),
      // All else that needs a PostgreSQL, a cluster or another program.
      project('system', 30, {
        include: [
          'test/{integration,system}/**/*.test.ts',
          'test/e2e/*/**/*.test.ts',
          ...slowFiles,
        ],
        exclude: filesOf(parts),
      }),
      ...parts.map(([name, { files, onlyComputes }], place) =>
        project(`release-${name}`, 30, {
          setupFiles: onlyComputes ? [...setupFiles, 'test/runner/give-way.ts'] : setupFiles,
          include: [...files],
          exclude: filesOf(parts.slice(0, place)),
        }),
      ),
    ],
  },
})
