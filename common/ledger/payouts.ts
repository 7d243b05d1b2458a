/** Payouts: their ids and states, and what a seller tells about its bank and its business. */

/**
 *   open ──▶ paid ──▶ bounced
 *     ├──────────────────▲
 *     └──▶ cancelled
 *
 * Going live can also cancel a payout that was marked as paid, if it was only a test.
 */
export const payoutStates = ['open', 'paid', 'bounced', 'cancelled'] as const
export type PayoutState = (typeof payoutStates)[number]

export const payoutTransitions: Readonly<Record<PayoutState, readonly PayoutState[]>> = {
  open: ['paid', 'bounced', 'cancelled'],
  // A bank may send money back after days.
  paid: ['bounced'],
  bounced: [],
  cancelled: [],
}

/** Whoever begins a run draws its id. It ends up on bank statements, which have few characters. */
export const runIdPattern = /^[A-Z0-9]{10}$/

/** Such as `payouts-R7K2M9XQ4T.xml`, or `payouts-R7K2M9XQ4T-file2-rest.csv`. */
export const bankFilePattern = /^payouts-[A-Z0-9]{10}(-file\d{1,9})?(-rest)?(\.csv|\.xml)?$/

/** How many payouts one command puts into a file. */
export const MOVES_MAX = 200

export type PayoutKey = { readonly runId: string; readonly sellerId: number }

/** A run pays each seller at most once, so these two name a payout for ever. */
export const payoutIdOf = ({ runId, sellerId }: PayoutKey): string => `${runId}-${sellerId}`

/** Undefined: `id` is not that of a payout. */
export function parsePayoutId(id: string): PayoutKey | undefined {
  const [, runId = '', sellerId] = /^(\w+)-([1-9]\d{0,14})$/.exec(id) ?? []
  return runIdPattern.test(runId) ? { runId, sellerId: Number(sellerId) } : undefined
}

/**
 * Runs leave a seller out for so long after a change of the bank account, so that a thief's shows.
 */
export const BANK_CHANGE_WAIT_DAYS = 3

/** Why a run leaves a seller out. `bounced`: until the seller has entered an account again. */
export const payoutObstacles = ['no_bank_account', 'bounced', 'suspended', 'bank_changed'] as const
export type PayoutObstacle = (typeof payoutObstacles)[number]

export type BankAccount = {
  readonly holder: string
  /** An IBAN, or the number at its bank. */
  readonly number: string
  /** A BIC, a routing number or a sort code. Empty: none. */
  readonly bankCode: string
}

export const HOLDER_LENGTH_MAX = 70
/** Capitals and digits, without the spaces and hyphens that people type. */
export const accountNumberPattern = /^[A-Z0-9]{4,34}$/
export const bankCodePattern = /^[A-Z0-9]{0,20}$/

/** Who issues a receipt. */
export type LegalDetails = {
  readonly name: string
  readonly addressLines: readonly string[]
  /** Empty: none. */
  readonly taxId: string
  /** The rate that prices and postage include. */
  readonly taxPpm: number
  /** Whether it sells as a business. Missing: it has not said so. */
  readonly isTrader?: boolean | undefined
}

export const legalLimits = { name: 200, lines: 6, lineLength: 100, taxId: 40 } as const

/** For one order, so that they fit into a message. The ledger has all refunds. */
export const CREDIT_NOTES_SHOWN_MAX = 1_000
export const CREDIT_NOTES_SKIPPED_MAX = 1_000_000_000
