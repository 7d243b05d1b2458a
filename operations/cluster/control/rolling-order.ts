/** Which processes a rolling restart may restart at the same time. */
import { type Group, groups, isDatabaseGroup } from '../plan.ts'

/** Each stage needs those before it. The groups of one stage do not need each other. */
const stages: readonly (readonly Group[])[] = [
  groups.filter(isDatabaseGroup),
  ['payment'],
  groups.filter((group) => !isDatabaseGroup(group) && group !== 'payment'),
]

/**
 * The first process of each group is restarted alone, so that a bad program or setting stops only
 * one. Then the groups of the stage go on side by side, each with one process at a time.
 *
 * `restart` resolves with whether to go on. After a failure no further restart begins, and this
 * resolves with false once those that are under way have ended.
 */
export async function inStages<Target>(
  listTargets: (group: Group) => Promise<readonly Target[]>,
  restart: (target: Target) => Promise<boolean>,
): Promise<boolean> {
  let hasFailed = false
  const oneByOne = async (targets: readonly Target[]): Promise<void> => {
    for (const target of targets) {
      if (hasFailed) return
      if (!(await restart(target))) hasFailed = true
    }
  }
  for (const stage of stages) {
    const remaining: (readonly Target[])[] = []
    for (const group of stage) {
      const targets = await listTargets(group)
      await oneByOne(targets.slice(0, 1))
      if (hasFailed) return false
      remaining.push(targets.slice(1))
    }
    await Promise.all(remaining.map(oneByOne))
    if (hasFailed) return false
  }
  return true
}
