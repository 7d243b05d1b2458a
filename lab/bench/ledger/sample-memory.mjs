// Loaded into processes by NODE_OPTIONS. SIGUSR2 begins and ends the sampling of live memory: what
// the heap and its buffers have after a collection. Each sample is a line in SAMPLES_DIR/PID.
//
//   SAMPLES_DIR      where the samples go
//   SAMPLES_AT_ONCE  if it is set, sampling lasts from the start of the process to its end
import { appendFileSync } from 'node:fs'
import process from 'node:process'
import v8 from 'node:v8'
import vm from 'node:vm'

const INTERVAL_MS = 100

v8.setFlagsFromString('--expose-gc')
const collect = vm.runInNewContext('gc')

/** @type {(line: string | number) => void} */
const note = (line) => appendFileSync(`${process.env.SAMPLES_DIR}/${process.pid}`, `${line}\n`)

function sample() {
  collect()
  const { heapUsed, external } = process.memoryUsage()
  note(heapUsed + external)
}

/** @type {NodeJS.Timeout | undefined} */
let timer

function toggle() {
  sample()
  if (timer === undefined) {
    // Not an interval, so that a slow collection leaves time for the work.
    timer = setTimeout(() => {
      sample()
      timer?.refresh()
    }, INTERVAL_MS).unref()
    return
  }
  clearTimeout(timer)
  timer = undefined
  note('end')
}

process.on('SIGUSR2', toggle)
if (process.env.SAMPLES_AT_ONCE) {
  toggle()
  process.on('exit', toggle)
}
