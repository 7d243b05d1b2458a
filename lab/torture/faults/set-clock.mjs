// Loaded into the processes of a cluster by NODE_OPTIONS, and gives them a wrong clock. The file
// CLOCK_FILE has one or two numbers: by how many milliseconds the date is ahead, and how fast time
// passes. The speed applies to monotonic time and to timers, too.
import { readFileSync } from 'node:fs'
import process from 'node:process'
import { promisify } from 'node:util'

const real = {
  unixMs: Date.now,
  nowMs: performance.now.bind(performance),
  hrtime: process.hrtime.bigint,
  setTimeout: globalThis.setTimeout,
  setInterval: globalThis.setInterval,
}
let [aheadMs, speed] = [0, 1]
/** What other speeds had added to monotonic time when this one began, and when that was. */
let [gainedMs, sinceMs] = [0, 0]
/** The date is right again when its speed is, as after a step by NTP. */
const gainMs = (nowMs = real.nowMs()) => (nowMs - sinceMs) * (speed - 1)

function read() {
  const text = readFileSync(process.env.CLOCK_FILE, 'utf8')
  if (text === '') return // It is just being written.
  const [ahead, wanted = 1] = text.split(' ').map(Number)
  aheadMs = ahead
  if (wanted === speed) return
  const nowMs = real.nowMs()
  ;[gainedMs, sinceMs, speed] = [gainedMs + gainMs(nowMs), nowMs, wanted]
}
read()
real.setInterval(read, 250).unref()

const now = () => Math.round(real.unixMs() + aheadMs + gainMs())
Date.now = now
globalThis.Date = new Proxy(Date, {
  construct: (RealDate, given, target) =>
    Reflect.construct(RealDate, given.length === 0 ? [now()] : given, target),
})

performance.now = () => {
  const nowMs = real.nowMs()
  return nowMs + gainedMs + gainMs(nowMs)
}
process.hrtime.bigint = () => real.hrtime() + BigInt(Math.round(1e6 * (gainedMs + gainMs())))

const realMs = (ms) => Math.min(2 ** 31 - 1, Math.max(1, (ms || 1) / speed))
globalThis.setTimeout = (action, ms, ...more) => real.setTimeout(action, realMs(ms), ...more)
globalThis.setTimeout[promisify.custom] = real.setTimeout[promisify.custom]
globalThis.setInterval = (action, ms, ...more) => {
  const timer = real.setInterval(() => {
    // Node.js has no public way to change an interval.
    timer._repeat = realMs(ms)
    action.apply(timer, more)
  }, realMs(ms))
  return timer
}
