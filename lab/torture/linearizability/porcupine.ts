/**
 * npm run check:porcupine -- FOLDER
 *
 * Gives our checker the histories of Porcupine (github.com/anishathalye/porcupine), and compares
 * the verdicts. FOLDER is a clone of it. It has what Jepsen recorded of etcd, and the histories of
 * a key-value store.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { check, type Model, type Operation, type Verdict } from './checker.ts'

type Input = { readonly f: string; readonly key: string; readonly value: string }
type Line = Input & { readonly client: string; readonly type: string }
/** `type`: ok or fail. */
type Output = Pick<Line, 'type' | 'value'>

/** Pairs each call with the next line of its client. Time is the number of the line. */
function historyOf(lines: readonly Line[]): Operation<Input, Output>[] {
  return lines.flatMap(({ client, type, ...input }, fromMs) => {
    if (type !== 'invoke') return []
    const atMs = lines.findIndex((line, n) => n > fromMs && line.client === client)
    const output = lines[atMs]
    const isKnown = output !== undefined && output.value !== ':timed-out'
    return [{ client, input, fromMs, answer: isKnown ? { output, atMs } : undefined }]
  })
}

const register = (initial: string): Model<string, Input, Output> => ({
  initial,
  describe: (state) => state,
  step(state, { f, value }, output) {
    if (f === 'write' || f === 'put') return value
    if (f === 'append') return state + value
    if (f !== 'cas') return (output?.value ?? state) === state ? state : undefined
    const [expected, next] = value.slice(1, -1).split(' ')
    if (output !== undefined && (output.type === 'ok') !== (expected === state)) return undefined
    return expected === state ? next : state
  },
})

function linesOf(path: string, pattern: RegExp): Line[] {
  const found = [...readFileSync(path, 'utf8').matchAll(pattern)]
  return found.map(({ groups }) => ({ key: '', ...groups }) as Line)
}

function checkEtcd(path: string): Verdict {
  const pattern = /util - (?<client>\d+)\s+:(?<type>\w+)\s+:(?<f>\w+)\s+(?<value>.*\S)/g
  return check(register('nil'), historyOf(linesOf(path, pattern)))
}

function checkKeys(path: string): Verdict {
  const pattern =
    /:process (?<client>\d+), :type :(?<type>\w+), :f :(?<f>\w+), :key "(?<key>.*)", :value "?(?<value>[^"}]*)/g
  const history = historyOf(linesOf(path, pattern))
  let verdict: Verdict = 'linearizable'
  for (const key of new Set(history.map(({ input }) => input.key))) {
    const own = history.filter(({ input }) => input.key === key)
    const found = check(register(''), own)
    if (found === 'not linearizable') return found
    if (found === 'undecided') verdict = found
  }
  return verdict
}

const folder = process.argv[2] ?? ''
const tests = join(folder, 'porcupine_test.go')
if (!existsSync(tests)) {
  console.error(
    'Name a clone of github.com/anishathalye/porcupine: npm run check:porcupine -- FOLDER',
  )
  process.exit(2)
}
const etcd = [...readFileSync(tests, 'utf8').matchAll(/checkJepsen\(t, (\d+), (true|false)\)/g)]
const results = [
  ...etcd.map(([, number = '', expected]) => {
    const path = join(folder, `test_data/jepsen/etcd_${number.padStart(3, '0')}.log`)
    return { path, isGood: expected === 'true', verdict: checkEtcd(path) }
  }),
  ...readdirSync(join(folder, 'test_data/kv')).map((name) => {
    const path = join(folder, 'test_data/kv', name)
    return { path, isGood: name.includes('-ok'), verdict: checkKeys(path) }
  }),
]
const wrong = results.filter(
  ({ isGood, verdict }) => verdict !== (isGood ? 'linearizable' : 'not linearizable'),
)
for (const { path, verdict } of wrong) console.log(`WRONG: ${path} is called ${verdict}`)
const good = results.filter(({ isGood }) => isGood).length
console.log(
  `${results.length} histories, ${good} good and ${results.length - good} bad: ` +
    `${results.length - wrong.length} have the expected verdict.`,
)
process.exitCode = wrong.length === 0 && etcd.length > 0 ? 0 : 1
