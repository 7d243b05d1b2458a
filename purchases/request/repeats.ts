/**
 * Finds out which requests in the line are repeats. In a rush, hundreds ask each second, and a call
 * for each would take the time that the group needs for the purchases. So they share one call.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { HostPort } from '../../common/host-port.ts'
import { isRefused } from '../../platform/refused.ts'
import type { Customers } from '../../roles/server/groups.ts'

const GATHER_MS = 100
const TIMEOUT_MS = 6_000
const ASKED_MAX = 1_000

type Question = { readonly id: string; answer(opened: Promise<ReadonlySet<string>>): void }

/** Whether the buyer server that has taken this claim refuses connections. `servers`: by index. */
export async function hasDied(claimedBy: string, servers: readonly HostPort[]): Promise<boolean> {
  const address = servers.find((_, index) => claimedBy.startsWith(`buyer-${index}/`))
  return address !== undefined && (await isRefused(address))
}

/** The function that it returns tells whether a purchase is on record. */
export function createRepeatCheck(
  customers: Pick<Customers, 'listOpenedPurchases'>,
): (purchaseId: string) => Promise<boolean> {
  const questions: Question[] = []
  let isAsking = false

  async function openedAmong(ids: string[]): Promise<ReadonlySet<string>> {
    const deadline = { atUnixMs: Date.now() + TIMEOUT_MS }
    return new Set((await customers.listOpenedPurchases({ context: {}, ids }, { deadline })).ids)
  }

  async function askAll(): Promise<void> {
    isAsking = true
    while (questions.length > 0) {
      await sleep(GATHER_MS)
      const batch = questions.splice(0, ASKED_MAX)
      const opened = openedAmong(batch.map(({ id }) => id))
      for (const { answer } of batch) answer(opened)
      await opened.catch(() => undefined)
    }
    isAsking = false
  }

  return async (id) => {
    const opened = new Promise<ReadonlySet<string>>((answer) => questions.push({ id, answer }))
    if (!isAsking) void askAll()
    return (await opened).has(id)
  }
}
