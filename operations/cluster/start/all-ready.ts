/** Waits for the processes of `./agora up`, and tells the user how far they are or why they fail. */
import { anySignal } from '../../../platform/abort.ts'
import { canRedraw } from '../../../platform/terminal/style.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { planCluster } from '../plan.ts'
import { type WaitOptions, waitUntilReady } from '../processes/readiness.ts'
import type { Supervisor } from '../processes/supervisor.ts'
import { describeLoop, watchCrashLoops, withoutPayment } from './crash-loops.ts'
import { outwaitStuckGroups, watchGroups } from './group-problems.ts'

/** How much longer than all others the payment service may take, before the shop opens without it. */
const paymentGraceMs = 10_000

/** False if the start has failed. `spentMs`: how much of the timeout has passed already. */
export async function allReady(
  cluster: Cluster,
  supervisor: Pick<Supervisor, 'crashLoops'>,
  waiting: Pick<WaitOptions, 'timeoutMs' | 'signal'>,
  spentMs = 0,
): Promise<boolean> {
  const { directory } = cluster
  const plans = planCluster(cluster.config)
  const heldDown = plans.filter(({ name }) => directory.isHeldDown(name))
  for (const { name } of heldDown) {
    say(`${name} stays down after ./agora kill. To start it: ./agora restart ${name}`)
  }
  const isTTY = canRedraw(process.stderr)
  const timeoutMs = Math.max(0, waiting.timeoutMs - spentMs)
  // A note takes the place of the line that counts.
  const note = (text: string): void => {
    if (isTTY) process.stderr.write('\r\u001b[K')
    say(text)
  }
  const groups = watchGroups(cluster, note, timeoutMs)
  const crashes = watchCrashLoops(cluster, supervisor)
  const awaited = plans.filter((plan) => !heldDown.includes(plan))
  const others = new Set(awaited.filter(({ group }) => group !== 'payment'))
  const latePayment = `payment is not ready. ./agora status says why.\n${withoutPayment}`
  let othersReadyAtMs = Infinity
  const notReady = await waitUntilReady(awaited, {
    timeoutMs,
    signal: anySignal(waiting.signal, crashes.ended),
    blockedBy: ({ name, group }) => {
      const isLate = performance.now() > othersReadyAtMs + paymentGraceMs
      if (group === 'payment' && isLate) return crashes.tolerated.get(name) ?? latePayment
      const outside = groups.reasonOutside(name)
      if (outside === undefined) return groups.loneHalt(name) ?? crashes.tolerated.get(name)
      return `${name} runs, but does not belong to its group. ${outside}`
    },
    onReady: (plan, ready, total) => {
      const { name } = plan
      if (others.delete(plan) && others.size === 0) othersReadyAtMs = performance.now()
      if (isTTY) process.stderr.write(`\r\u001b[K${ready} of ${total} ready (${name})`)
      else if (ready === total || ready % 5 === 0) say(`${ready} of ${total} ready`)
    },
  })
  groups.stop()
  crashes.stop()
  if (isTTY) process.stderr.write('\r\u001b[K')
  if (waiting.signal.aborted) return true
  const isFailed = notReady.some(({ plan, isBlocked }) => !isBlocked && plan.group !== 'payment')
  if (isFailed && (await outwaitStuckGroups(cluster, say, waiting.signal))) {
    return waiting.signal.aborted || (await allReady(cluster, supervisor, waiting))
  }
  if (isFailed && crashes.fatal.size > 0) {
    // The others have not had their time, and would only hide the cause.
    for (const note of crashes.fatal.values()) say(note)
    return false
  }
  const loops = supervisor.crashLoops()
  for (const { plan, reason, isBlocked } of notReady) {
    const crash = loops.get(plan.name)
    const logPath = directory.logPath(plan.name)
    if (isBlocked) say(reason)
    else if (crash !== undefined) say(describeLoop(plan.name, crash, logPath))
    else say(`${plan.name} is not ready: ${reason}. Its log: ${logPath}`)
  }
  return !isFailed
}
