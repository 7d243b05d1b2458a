/** How a marketplace under torture differs from one with the default settings. */
import { writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { generousLimits } from '../../../operations/cluster/generous-limits.ts'
import { assetPath } from '../../../platform/assets.ts'
import { variableNames } from '../../../platform/settings/names.ts'

export type Settings = Readonly<Record<string, string>>

export const portalKey = 'the-key-of-all-businesses'

/** Hardly any line has a whole commission. */
export const commissionPercent = '7.25'

export const tortureSettings: Settings = {
  ...generousLimits,
  // Clients log in all the time, and leave sessions behind on purpose.
  ARGON2_MEMORY_KIB: '1024',
  SESSIONS_MAX: '0',
  // So that purchases wait in the queue, too.
  PURCHASES_AT_ONCE: '2',
  GROUP_CHECK_INTERVAL_MS: '60000',
  PORTAL_KEYS: portalKey,
  PAYMENT_APPROVAL_RATE: '0.9',
  COMMISSION_PERCENT: commissionPercent,
  // About four seconds.
  PAYOUT_HOLD_DAYS: '0.00005',
}

/**
 * What is in .env or in the shell belongs to a real marketplace: its databases, its webhooks. An
 * empty value overrides .env, and selects the default.
 */
export function ignoreUsersSettings(): void {
  for (const name of variableNames()) {
    if (name !== 'LOG_LEVEL') process.env[name] = ''
  }
}

/** The current NODE_OPTIONS, plus a file that each process loads first. */
export const nodeOptionsWith = (preload: string): string =>
  `${process.env.NODE_OPTIONS ?? ''} --import ${pathToFileURL(assetPath(preload)).href}`

/** The clock of all Node.js processes that are started with `environment`. */
export class WrongClock {
  readonly environment: Settings
  readonly #file: string

  constructor(file: string) {
    this.#file = file
    this.environment = {
      CLOCK_FILE: file,
      NODE_OPTIONS: nodeOptionsWith('lab/torture/faults/set-clock.mjs'),
    }
    this.set({})
  }

  /** Processes notice it within a quarter of a second. */
  set({ aheadMs = 0, speed = 1 }: { readonly aheadMs?: number; readonly speed?: number }): void {
    writeFileSync(this.#file, `${aheadMs} ${speed}`)
  }
}
