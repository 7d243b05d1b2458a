/** Vitest loads this before each test file. It notes the file's costs for costs.ts. */
import { appendFileSync, readFileSync } from 'node:fs'
import { afterAll, expect } from 'vitest'
import { assetPath } from '../../platform/assets.ts'
import { readOrEmpty } from '../../platform/missing-files.ts'

// Not by its path, which some processes of the tests may not read.
const preload = `data:text/javascript;base64,${readFileSync(assetPath('test/runner/note-starts.mjs'), 'base64')}`
const { NODE_OPTIONS: options = '', TEST_COSTS: log } = process.env
if (!options.includes(preload)) {
  process.env.NODE_OPTIONS = `${options} --import ${preload}`
  await import(preload)
}

/** Of this worker, and of the processes that it has waited for. Without Linux's /proc it is 0. */
function processorMs(): number {
  const ticks = readOrEmpty('/proc/self/stat').replace(/.*\) /, '').split(' ').slice(11, 15)
  return ticks.reduce((sum, count) => sum + 10 * Number(count), 0)
}

const file = expect.getState().testPath
const beforeMs = processorMs()
process.env.TEST_FILE = file

afterAll(() => {
  if (log) appendFileSync(log, `${JSON.stringify({ file, cpuMs: processorMs() - beforeMs })}\n`)
})
