/**
 * `npm run surface`: adds to the record what is new, in this checkout or in the built one that is
 * named. It names what has vanished, and then exits with 1.
 */
import { resolve } from 'node:path'
import { packageRoot } from '../../platform/assets.ts'
import { parts } from './parts.ts'
import { compare, record } from './record.ts'
import { readRunning } from './running/running.ts'

const root = resolve(process.argv[2] ?? packageRoot)

function update(part: string, facts: readonly string[]): void {
  const { vanished, unrecorded } = compare(part, facts)
  record(part, facts)
  console.log(`${part}: ${unrecorded.length} new`)
  for (const fact of vanished) console.log(`  VANISHED: ${fact}`)
  if (vanished.length > 0) process.exitCode = 1
}

for (const [part, read] of Object.entries(parts)) update(part, await read(root))
const { json, metrics, failures } = await readRunning(root)
update('json', json)
update('metrics', metrics)
for (const failure of failures) console.log(`FAILED: ${failure}`)
if (failures.length > 0) process.exitCode = 1
