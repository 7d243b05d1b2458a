import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { defineConfig } from 'vitest/config'

// Tests call servers on this machine, which no proxy reaches. The workers inherit this.
for (const name of Object.keys(process.env)) {
  if (/^(https?|all)_proxy$|^NODE_USE_ENV_PROXY$/i.test(name)) delete process.env[name]
}

// As ./agora does it: with Node 22 and later, the processes that tests start compile less.
process.env.NODE_COMPILE_CACHE ??= join(import.meta.dirname, 'dist', '.compiled')

const minuteMs = 60_000
const cores = availableParallelism()

/**
 * Tests wait for conditions, not for times. These limits end tests that hang, on slow machines as
 * well.
 */
const limits = {
  testTimeout: 20 * minuteMs,
  hookTimeout: 20 * minuteMs,
  expect: { poll: { timeout: 2 * minuteMs, interval: 10 } },
}

// Three projects, so that one kind can be run alone: `npx vitest run --project unit`.
export default defineConfig({
  test: {
    // More than cores, because many tests wait for processes and timers. Each has ports of its
    // own.
    maxWorkers: Math.min(10, cores + 1),
    projects: [
      {
        test: {
          ...limits,
          name: 'unit',
          // Files of one worker share their modules: loading them again takes most of the time.
          isolate: false,
          include: ['**/*.test.ts'],
          exclude: ['node_modules/**', 'dist/**', 'test/integration/**', 'test/e2e/**'],
        },
      },
      {
        // One replica or group in a test's own process, with real PostgreSQL and real sockets.
        test: { ...limits, name: 'integration', include: ['test/integration/**/*.test.ts'] },
      },
      {
        // Whole clusters of up to 29 processes. They run last, one for every two cores: on
        // two cores, two clusters at once take longer than one after the other.
        test: {
          ...limits,
          name: 'e2e',
          include: ['test/e2e/**/*.test.ts'],
          maxWorkers: Math.min(6, Math.max(1, Math.floor(cores / 2))),
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
})
