import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { defineConfig } from 'vitest/config'
import { LongestFirst } from './test/runner/order.ts'
import { SkipReporter } from './test/runner/reporter.ts'

// Tests call servers on this machine, which no proxy reaches. The workers inherit this.
for (const name of Object.keys(process.env)) {
  if (/^(https?|all)_proxy$|^NODE_USE_ENV_PROXY$/i.test(name)) delete process.env[name]
}

// They override a developer's .env, so that no test gets a real key.
Object.assign(process.env, { PAYMENT_PROVIDER: 'mock', STRIPE_SECRET_KEY: '' })

// As ./agora does it: the processes that tests start compile less.
process.env.NODE_COMPILE_CACHE ??= join(import.meta.dirname, 'dist', '.compiled')

const minuteMs = 60_000
const cores = availableParallelism()
const fixedSeeds = 'test/seeds/fast-check.ts'

/** Tests wait for conditions. `minutes` ends those that hang, on slow machines as well. */
const settingsFor = (minutes: number) => ({
  testTimeout: minutes * minuteMs,
  hookTimeout: minutes * minuteMs,
  expect: { poll: { timeout: 2 * minuteMs, interval: 10 } },
  // Files of one worker share their modules: loading them again would take much of the time.
  isolate: false,
  // Garbage is collected less often, and without threads that would wait for a core.
  execArgv: [
    '--min-semi-space-size=32',
    '--max-semi-space-size=32',
    '--single-threaded-gc',
    // See cluster/processes/runtime.ts.
    ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=500000'] : []),
  ],
  // Otherwise each project would transform the same sources again.
  experimental: { fsModuleCache: true },
})

// `npm test` runs the first three projects, and `npm run test:system` the others.
export default defineConfig({
  test: {
    // More than cores, because many tests wait for processes and timers. Each has ports of its
    // own.
    maxWorkers: Math.min(10, cores + 1),
    reporters: ['default', new SkipReporter()],
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        test: {
          ...settingsFor(2),
          name: 'unit',
          setupFiles: [fixedSeeds, 'test/runner/watchdog.ts'],
          provide: { blockedMaxMs: 2 * minuteMs },
          include: ['**/*.test.ts'],
          exclude: ['node_modules/**', 'dist/**', 'test/{integration,e2e,system}/**'],
        },
      },
      {
        // One replica or group in a test's own process, with real PostgreSQL and real sockets.
        test: {
          ...settingsFor(5),
          name: 'integration',
          include: ['test/integration/**/*.test.ts'],
          setupFiles: [fixedSeeds],
        },
      },
      {
        // The rules of the marketplace, on whole clusters.
        test: { ...settingsFor(5), name: 'e2e', include: ['test/e2e/**/*.test.ts'] },
      },
      {
        // What takes long, or needs other programs: browser, torture, upgrades, many seeds.
        test: {
          ...settingsFor(30),
          name: 'system',
          // These wait even more, for time-outs and restarts.
          maxWorkers: Math.min(10, cores + 2),
          sequence: { groupOrder: 1 },
          include: ['test/system/**/*.test.ts'],
          exclude: ['test/system/last/**'],
          setupFiles: [fixedSeeds],
        },
      },
      {
        // Torture waits for each recovery. Beside another cluster it would take twice as long.
        test: {
          ...settingsFor(30),
          name: 'system-last',
          include: ['test/system/last/*.test.ts'],
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
})
