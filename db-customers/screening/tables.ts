/** What screening stores: in each purchase its facts and its verdict, and the recent activity. */
import type { Tier } from '../../common/fair-queue.ts'
import { defineTable, type RowOf } from '../../platform/postgres/tables/tables.ts'

/** What an account or an address has done within the last hour, with the purchase itself. */
export type Activity = {
  readonly purchases: number
  readonly declines: number
  readonly declinedCards: number
  /** For each of the latest different cards, the total of its smallest purchase. */
  readonly cardTotals: readonly number[]
}

/** What was known about the buyer when the purchase was opened. Screening rules use it. */
export type BuyerFacts = {
  readonly tier: Tier
  readonly accountAgeSeconds: number
  readonly ofAccount: Activity
  /** Empty: it is not known, and `ofAddress` is null. */
  readonly address: string
  readonly ofAddress: Activity | null
}

/** The rule that has fired, and what has become of a review. */
export type Screening = {
  readonly verdict: 'allow' | 'decline' | 'review'
  readonly rule: string
  /** It has fired because its facts could not be had. */
  readonly lackedFacts: boolean
  /** For a review: what the time limit decides. */
  readonly approvesAtLimit: boolean
  /** `operator` or `time limit`. Empty until a review is decided. */
  readonly decidedBy: string
  readonly note: string
}

export const activity = defineTable({
  name: 'state.activity',
  key: ['subject'],
  columns: {
    /** `account 7`, `address 192.0.2.1`. */
    subject: 'text',
    /** JSON: see activity.ts. */
    recent: 'text',
    /** From then on it says nothing about the last hour. */
    expires_at_ms: 'bigint',
  },
})

export type ActivityRow = RowOf<typeof activity>
