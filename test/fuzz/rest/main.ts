/**
 * npm run fuzz:rest -- [--count N] [--seed S]
 * Starts a marketplace and attacks its REST servers. Exits with 1 when something breaks.
 */
import { Command } from 'commander'
import { whole } from '../../../lab/bench/command-line.ts'
import { attackMarketplace } from './marketplace.ts'

const options = new Command('fuzz:rest')
  .description('Send random requests to the REST servers, and check all responses.')
  .option('--count <requests>', 'number of requests', whole, 20_000)
  .option('--seed <seed>', 'the same seed generates the same requests', whole, 1)
  .option('--base-port <port>', 'first port of the marketplace', whole, 31_000)
  .parse()
  .opts<{ count: number; seed: number; basePort: number }>()

const startedAtMs = performance.now()
const flags = ['--sellers', '2', '--buyers', '2', '--customers', '3', '--products', '3']
const { report, damage } = await attackMarketplace({ ...options, flags })
const byOperation = new Map<string, string[]>()
for (const [counted, times] of [...report].sort()) {
  const [operation = '', status = ''] = counted.split(' ')
  byOperation.set(operation, [...(byOperation.get(operation) ?? []), `${status}: ${times}`])
}
for (const [operation, answers] of byOperation) {
  console.log(`${operation.padEnd(18)} ${answers.join('  ')}`)
}
const total = [...report.values()].reduce((sum, times) => sum + times, 0)
const seconds = ((performance.now() - startedAtMs) / 1_000).toFixed(0)
console.log(`${total} requests in ${seconds} s, seed ${options.seed}`)
for (const line of damage) console.error(line)
process.exitCode = damage.length > 0 ? 1 : 0
