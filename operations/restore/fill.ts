/** Fills the running replicas, settles what must be settled, and audits the result. */
import type { Cluster } from '../cluster/cluster.ts'
import { withHome } from '../cluster/consortium/home.ts'
import { withOffice } from '../cluster/office/calls.ts'
import { AppError } from '../../common/errors.ts'
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import { say } from '../../roles/cli/output.ts'
import { type AuditReport, audit } from '../audit/audit.ts'
import { type PictureSource, restorePictures } from './pictures.ts'
import { endRestore, fillAll, needsSettling, type RestoreOptions } from './restore.ts'
import { disputedIn } from '../settle/disputes.ts'
import { settle } from '../settle/settle.ts'
import { type Erasures, repeatErasures } from './until/erasures.ts'
import type { Later } from './until/later.ts'

export type Outcome = {
  readonly audit: AuditReport
  readonly openOrders: number
  readonly pausedPartners: readonly string[]
}

/** What `--until` has found in the time that it undoes. */
type Rewinding = {
  readonly erasures?: Erasures | undefined
  readonly undone?: Later['undone'] | undefined
}

/** `path` is that of an ordinary backup. It can be repeated. Throws UsageError or AppError. */
export async function fillAndAudit(
  cluster: Cluster,
  path: string,
  options: RestoreOptions & PictureSource & Rewinding,
): Promise<Outcome> {
  const { contents, wasInterrupted } = await fillAll(cluster, path, options)
  if (wasInterrupted || needsSettling(cluster, contents, options)) {
    await settle(cluster, options).catch((error: unknown) => {
      // Its advice to run `./agora settle` does not hold here.
      throw error instanceof AppError ? error.cause : error
    })
  } else await endRestore(cluster, options)
  const { erasures } = options
  if (erasures !== undefined) {
    const erased = progress.begin(() => 'Repeating the later erasures')
    await withOffice(cluster, (office) => repeatErasures(office, erasures)).finally(erased)
  }
  await restorePictures(cluster, contents.totals, options)
  const { paused = [] } = await withHome(cluster, async (home) => home)
  const done = progress.begin(() => 'Auditing the marketplace')
  // No server runs that could finish a purchase, so waiting would be in vain.
  const report = await audit(cluster, { patienceMs: 0 }).finally(done)
  const pausedPartners = paused.map(({ name }) => name)
  return { audit: report, openOrders: contents.openOrders, pausedPartners }
}

/** Tells the operator the result. What was only under way during the backup is no difference. */
export function reportAudit(report: AuditReport): ExitCode {
  const disputed = disputedIn(report)
  const differences = [...disputed.values()].flat()
  const underWay = new Set(report.differences.map(({ subject }) => subject)).size - disputed.size
  const { purchases, payments, items } = report.covered
  const found = differences.length === 0 ? 'no differences' : `differences: ${differences.length}`
  const checked = `${purchases} purchases, ${payments} payments and ${items} items`
  say(`\nThe audit has checked ${checked}, and found ${found}.`)
  for (const line of [...differences.map(({ sentence }) => sentence), ...report.skipped]) {
    say(`  ${oneLine(line)}`)
  }
  if (underWay > 0)
    say(`  Under way at the time of the backup: ${underWay}. The buyer servers will finish them.`)
  if (differences.length > 0) {
    say('See docs/operating/audit.md for what to do.')
    return exitCodes.conflict
  }
  if (report.isComplete) return exitCodes.ok
  say('The restore itself is done, so do not repeat it. To check the rest later: ./agora audit')
  return exitCodes.unavailable
}
