/** `./agora backup FILE`: copies a marketplace while it is used. */
import { randomBytes } from 'node:crypto'
import { constants } from 'node:os'
import process from 'node:process'
import { progress } from '../../platform/terminal/progress.ts'
import { say } from '../../roles/cli/output.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { allReady, GroupCopy } from './copy-group.ts'
import { BackupWriter, formatVersion, type Totals } from './file.ts'
import { callAllGroups } from './group-calls.ts'
import { inBatches, PaymentLedger } from './payments.ts'
import { takeSnapshots } from './snapshots.ts'

/** Throws UsageError, AppError, or the error of the file system. Then there is no file. */
export async function backup(cluster: Cluster, path: string): Promise<void> {
  const startedAtMs = performance.now()
  const writer = await BackupWriter.open(path)
  const stopped = onStop(() => writer.discard())
  try {
    const pausedMs = await copyAll(cluster, writer)
    const { totals, sizeBytes } = await writer.finish()
    // Whoever started it from cron wants to hear of failures only.
    if (!process.stderr.isTTY) return
    const seconds = ((performance.now() - startedAtMs) / 1_000).toFixed(1)
    const size = `${(sizeBytes / 1e6).toFixed(1)} MB`
    say(`${path}: ${summaryOf(totals)}; ${size} in ${seconds} s.`)
    say(`Writes waited for ${Math.round(pausedMs)} ms.`)
  } catch (error) {
    await writer.discard()
    throw error
  } finally {
    stopped()
  }
}

/** Resolves with how long writes have waited. */
async function copyAll(cluster: Cluster, writer: BackupWriter): Promise<number> {
  const groups = callAllGroups(cluster)
  const ledger = new PaymentLedger(cluster)
  const opened: { close(): void }[] = [...groups, ledger]
  let rows = 0
  const done = progress.begin(() => `Copying the marketplace: ${rows} rows`)
  try {
    const snapshots = await takeSnapshots({ groups, ledger })
    const takenAt = new Date().toISOString()
    const copies = snapshots.groups.map((snapshot) => new GroupCopy(cluster, snapshot))
    opened.push(...copies)
    await allReady(copies)
    await writer.write({
      format: 'agora backup',
      version: formatVersion,
      id: randomBytes(8).toString('hex'),
      takenAt,
      stateVersion: Math.max(...snapshots.groups.map(({ stateVersion }) => stateVersion)),
      stateVersions: Object.fromEntries(
        snapshots.groups.map(({ of, stateVersion }) => [of.group, stateVersion]),
      ),
      currency: cluster.config.currency,
      tables: Object.fromEntries(copies.map((copy) => copy.shapes())),
    })
    const copyRows = async (copy: GroupCopy): Promise<void> => {
      for await (const line of copy.rows()) {
        await writer.write(line)
        rows += line.rows.length
      }
    }
    // At the same time, because a replica soon deletes an export that nobody fetches.
    await Promise.all(copies.map(copyRows))
    for (const payments of inBatches(await snapshots.payments)) await writer.write({ payments })
    return snapshots.pausedMs
  } finally {
    done()
    for (const one of opened) one.close()
  }
}

export function summaryOf(totals: Totals): string {
  const of = (name: string): number => totals[name] ?? 0
  const items = Object.keys(totals).filter((name) => name.endsWith('.items'))
  return [
    `${of('customers.accounts')} accounts`,
    `${items.reduce((sum, name) => sum + of(name), 0)} items`,
    `${of('customers.purchases')} purchases`,
    `${of('payments')} payments`,
  ].join(', ')
}

/** Runs `clean` when somebody stops this process. Call the returned function when it is done. */
function onStop(clean: () => Promise<void>): () => void {
  const stop = (signal: NodeJS.Signals): void => {
    void clean().finally(() => process.exit(128 + constants.signals[signal]))
  }
  process.once('SIGINT', stop).once('SIGTERM', stop).once('SIGHUP', stop)
  return () => void process.off('SIGINT', stop).off('SIGTERM', stop).off('SIGHUP', stop)
}
