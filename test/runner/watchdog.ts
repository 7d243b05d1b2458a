/**
 * Ends a worker whose code never returns. Vitest's time limits are timers of the same thread, so an
 * endless loop would run for ever. Vitest loads this before each file of unit tests.
 */
import { Worker } from 'node:worker_threads'
import { beforeEach, inject } from 'vitest'

declare module 'vitest' {
  interface ProvidedContext {
    blockedMaxMs: number
  }
}

/** Runs in a thread of its own. Each message is a sign of life, and may name the present test. */
const watch = `
  const { parentPort, workerData: blockedMaxMs } = require('node:worker_threads')
  let where = 'An import'
  const timer = setTimeout(() => {
    require('node:fs').writeSync(2, where + ' has blocked its thread for ' + blockedMaxMs + ' ms\\n')
    process.kill(process.pid, 'SIGKILL')
  }, blockedMaxMs)
  parentPort.on('message', (name) => {
    where = name ?? where
    timer.refresh()
  })
`

function startWatchdog(blockedMaxMs: number): Worker {
  const worker = new Worker(watch, { eval: true, execArgv: [], workerData: blockedMaxMs })
  worker.unref()
  setInterval(() => worker.postMessage(undefined), blockedMaxMs / 10).unref()
  return worker
}

/** Several files run in one process. */
const shared: typeof globalThis & { watchdog?: Worker } = globalThis
shared.watchdog ??= startWatchdog(inject('blockedMaxMs'))

beforeEach(({ task }) => shared.watchdog?.postMessage(`${task.file.name} > ${task.name}`))
