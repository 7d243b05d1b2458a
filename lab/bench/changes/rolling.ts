/** The time and the memory that rolling forward takes, for a tenth of a load and for all of it. */
import { execFile } from 'node:child_process'
import { chmodSync, mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { seedGenerated } from '../../../operations/demo/seed.ts'
import { assetPath } from '../../../platform/assets.ts'
import type { Report, Scope } from '../benchmark.ts'
import { say } from '../command-line.ts'
import { NewCluster } from '../marketplace/cluster.ts'
import { Crowd } from '../marketplace/crowd.ts'
import { mixes } from '../marketplace/mixes.ts'
import { familyOf, readMemoryMiB } from '../processor-time.ts'
import { table } from '../report.ts'
import type { Job, Outcome } from './roll.ts'
import { buildsOf, items, newStore, type Stage, untilAllIsStored } from './stage.ts'

const SAMPLE_MS = 250

export async function measureRolling(stage: Stage, scope: Scope): Promise<Report> {
  const { signal } = scope
  const { load, clients, basePort } = stage.flags
  const { bucket, keyFile, settings } = await newStore(stage)
  say('Starting a marketplace for the load ...')
  const cluster = new NewCluster(scope, {
    ...buildsOf(stage.flags)[0],
    settings: { ...settings, BACKUP_INTERVAL_MINUTES: '1440' },
  })
  const target = await cluster.start(basePort)
  await seedGenerated({ ...target, servers: target.sellers }, items, signal)
  const crowd = new Crowd(target)
  await crowd.gather(mixes.buy, clients, signal)
  await untilAllIsStored(target)
  say(`${load} s of full load ...`)
  const startedAtMs = Date.now()
  const { toTheEnd } = await crowd.run({ warmUpMs: 0, measuredMs: load * 1_000, signal })
  crowd.close()
  await untilAllIsStored(target)
  await cluster.stop()

  const roll = (untilMs?: number) => {
    const folder = mkdtempSync(join(stage.folder, 'roll-'))
    // PostgreSQL may run as another user.
    for (const path of [stage.folder, folder]) chmodSync(path, 0o755)
    return rollApart({ bucket, keyFile, folder, untilMs }, signal)
  }
  const [tenth, all] = [await roll(startedAtMs + load * 100), await roll()]
  const row = (seconds: number, { purchases, pieces, tookMs, ownMiB, allMiB }: typeof all) =>
    [seconds, purchases, pieces, tookMs / 1_000, ownMiB, allMiB].map((one) => one.toFixed(0))
  const header = ['load, s', 'purchases', 'pieces', 'seconds', 'Node (RSS), MiB', 'all (PSS), MiB']
  const ratio = (figure: keyof typeof all): string => (all[figure] / tenth[figure]).toFixed(2)
  return {
    paragraphs: [
      '### rolling forward',
      table(header, [row(load / 10, tenth), row(load, all)]),
      `Rolling forward takes ${(all.tookMs / load / 1_000).toFixed(2)} of the time of the load. ` +
        `${ratio('purchases')} times the purchases take ${ratio('allMiB')} times the memory ` +
        `(${ratio('ownMiB')} in Node).`,
      `${toTheEnd.errorCount} of ${toTheEnd.all.calls} calls have failed.`,
      ...Object.entries(toTheEnd.errors).map(([error, count]) => `${error}: ${count}`),
    ],
    isFailed: toTheEnd.errorCount > 0 || all.purchases === 0,
  }
}

/** In a process of its own, so that the memory is only that of rolling forward and its databases. */
async function rollApart(job: Job, signal: AbortSignal): Promise<Outcome & { allMiB: number }> {
  say('Rolling forward ...')
  const words = [assetPath('dist/lab/bench/changes/roll.js'), JSON.stringify(job)]
  const running = promisify(execFile)(process.execPath, words, { signal })
  let allMiB = 0
  const sampling = setInterval(() => {
    const { pid } = running.child
    const family = pid === undefined ? [] : familyOf(pid)
    allMiB = Math.max(allMiB, readMemoryMiB(family.map((one) => ({ kind: 'roll', pid: one }))))
  }, SAMPLE_MS)
  const { stdout } = await running.finally(() => clearInterval(sampling))
  return { ...JSON.parse(stdout), allMiB }
}
