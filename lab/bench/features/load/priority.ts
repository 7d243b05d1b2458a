/**
 * One process plays thousands of buyers, who would each have a machine. With an equal share of the
 * cores it would send late, and take its own delays for those of the servers.
 */
import { existsSync, writeFileSync } from 'node:fs'
import { constants, setPriority } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Counted, pidsOf } from '../../processor-time.ts'

const nice = constants.priority.PRIORITY_BELOW_NORMAL
/** Linux lets an ordinary user change one autogroup in 100 ms. */
const AUTOGROUP_PAUSE_MS = 110

/** Gives all these processes the same low priority, so that the benchmark runs first. */
export async function lowerPriority(processes: readonly Counted[]): Promise<void> {
  for (const pid of pidsOf(processes)) unlessEnded(() => setPriority(pid, nice))
  // With autogroups, a priority counts only within a session, and each process has its own.
  for (const path of processes.map(({ pid }) => `/proc/${pid}/autogroup`).filter(existsSync)) {
    unlessEnded(() => writeFileSync(path, String(nice)))
    await sleep(AUTOGROUP_PAUSE_MS)
  }
}

/** PostgreSQL's workers come and go. */
function unlessEnded(change: () => void): void {
  try {
    change()
  } catch (error) {
    if (!/ESRCH|ENOENT/.test(String(error))) throw error
  }
}
