/** Rolls the newest backup of a bucket forward, as a restore does, and prints what that took. */
import { join } from 'node:path'
import { rollForward } from '../../../operations/backup/changes/roll-forward.ts'
import { unseal } from '../../../operations/backup/sealed/archive.ts'
import { readKeyFile } from '../../../operations/backup/sealed/keys.ts'
import { openStore } from '../../../operations/backup/store/open.ts'
import { findNewest } from '../../../operations/restore/find.ts'
import type { BucketConfig } from '../../../platform/object-store/s3-client.ts'
import { readResidentMiB } from '../processor-time.ts'

/** The only argument, as JSON. */
export type Job = {
  readonly bucket: BucketConfig
  readonly keyFile: string
  readonly folder: string
  readonly untilMs: number | undefined
}

export type Outcome = Readonly<Record<'purchases' | 'pieces' | 'tookMs' | 'ownMiB', number>>

const { bucket, keyFile, folder: workFolder, untilMs }: Job = JSON.parse(process.argv[2] ?? '')
const interruption = new AbortController()
for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => interruption.abort())
const { signal } = interruption
const key = await readKeyFile(keyFile)
const store = openStore({ kind: 'bucket', bucket }, signal)
const found = await findNewest(store, key)
const path = join(workFolder, 'backup.gz')
await unseal(found.open(), key, path)
const startedAtMs = performance.now()
const { pieces, totals } = await rollForward({
  found,
  store,
  key,
  path,
  workFolder,
  untilMs,
  signal,
})
const outcome: Outcome = {
  purchases: totals['customers.purchases'] ?? 0,
  pieces,
  tookMs: performance.now() - startedAtMs,
  ownMiB: readResidentMiB(process.pid).peak,
}
process.stdout.write(JSON.stringify(outcome))
