/** Lets the demo wait through a short outage. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { ClientOptions } from '../../roles/api/http-client.ts'

/** Such a client repeats a request with the same idempotency key, also while a group has no majority. */
export const patient = { giveUpAfterMs: 60_000 } as const satisfies Partial<ClientOptions>

const purchasesMax = 3
const pauseMs = 1_000

/** A purchase that an outage has interrupted may be given up. It has then charged nothing. */
export async function againIfAbandoned<Purchase>(buy: () => Promise<Purchase>): Promise<Purchase> {
  for (let purchases = 1; ; purchases += 1) {
    try {
      return await buy()
    } catch (error) {
      const isAbandoned = error instanceof ApiProblem && error.code === 'PURCHASE_ABANDONED'
      if (!isAbandoned || purchases === purchasesMax) throw error
    }
    await sleep(purchases * pauseMs)
  }
}
