/** What the long-running commands do in the background. See cluster/duties.ts. */
import type { Duty } from '../cluster/duties.ts'

/** Each loads its code only when it runs. */
export const duties: readonly Duty[] = [
  async (...given) =>
    (await import('../audit-and-recovery/backup/automatic/duty.ts')).makeBackups(...given),
  async (cluster, signal) => {
    if (cluster().config.operatorEmail === undefined) return
    await (await import('../cluster/notices/duty.ts')).notifyOperator(cluster, signal)
  },
]
