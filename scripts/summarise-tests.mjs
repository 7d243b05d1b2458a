// Ends a CI run with the costliest files and the number of tests, from what test/runner/reporter.ts has
// written. With --strict, it fails if a test was skipped for something that CI should have installed.
import { readFileSync } from 'node:fs'
import { parseArgs } from 'node:util'

/** What no package of Debian brings: CloudLab's library, object stores, and what the kernel must offer. */
const excused = [
  'needs geni-lib',
  'needs weed',
  'needs minio, mc',
  'needs garage',
  'needs IPv6',
  'needs multicast on loopback',
]

const { values, positionals } = parseArgs({
  options: { strict: { type: 'boolean' } },
  allowPositionals: true,
})
const lines = readFileSync(positionals[0], 'utf8').split('\n')
const files = lines.filter((line) => line !== '').map((line) => JSON.parse(line))
const sum = (count) => files.reduce((total, file) => total + count(file), 0)

const seconds = (ms) => `${(ms / 1000).toFixed(0).padStart(7)} s`
console.log('processor  elapsed')
for (const { file, cpuMs, durationMs } of files.sort((a, b) => b.cpuMs - a.cpuMs).slice(0, 15)) {
  console.log(`${seconds(cpuMs)}${seconds(durationMs)}  ${file}`)
}

const unexcused = files.flatMap(({ file, skips }) =>
  [...new Set(skips)].filter((one) => !excused.includes(one)).map((one) => `${file}: ${one}`),
)
for (const skip of unexcused) console.log(`${values.strict ? 'MUST RUN' : 'Skipped'}: ${skip}`)
for (const { file, failures } of files) {
  for (const failure of failures) console.log(`FAILED: ${file} > ${failure}`)
}

const [passed, failed] = [sum((file) => file.passed), sum((file) => file.failures.length)]
console.log(`${passed} passed, ${failed} failed, ${sum((file) => file.skips.length)} skipped`)
if (passed === 0 || failed > 0 || (values.strict && unexcused.length > 0)) process.exitCode = 1
