/**
 * `npm run surface`: replaces the record with what a release documents. The release is this
 * checkout, or the built one that is named. If a command of the tour fails, the record stays.
 */
import { resolve } from 'node:path'
import { packageRoot } from '../../platform/assets.ts'
import { readManual } from './manual.ts'
import { parts } from './parts.ts'
import { manifestOf } from './read/checkout.ts'
import { record } from './record.ts'
import { readRunning } from './running/running.ts'

const root = resolve(process.argv[2] ?? packageRoot)
const manual = readManual(root)

const found: Record<string, readonly string[]> = { release: [manifestOf(root).version] }
for (const [part, read] of Object.entries(parts)) found[part] = await read(root, manual)
const { json, metrics, failures } = await readRunning(root, manual)

for (const failure of failures) console.log(`FAILED: ${failure}`)
if (failures.length > 0) process.exit(1)
for (const [part, facts] of Object.entries({ ...found, json, metrics })) {
  record(part, facts)
  console.log(`${part}: ${new Set(facts).size}`)
}
