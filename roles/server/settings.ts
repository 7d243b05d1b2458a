/**
 * What the operator has set about the marketplace, as a server knows it. It is read when somebody
 * asks, and kept for a moment. So a change needs no restart, and an idle server causes no traffic.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Deadline, unlessOutage } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { DEFAULT_CATEGORY } from '../../common/listings.ts'
import { DEFAULT_HEADLINE, type FrontPage } from '../../common/office/settings.ts'
import type { PaymentMode } from '../../common/payment-state.ts'
import type { Settings__Output } from '../../db-customers/api.ts'
import type { MarketplaceBody } from '../api/marketplace-bodies.ts'
import type { ShopConfig } from '../config.ts'
import type { Customers } from './groups.ts'
import { AcceptedAge } from './older-data.ts'

/** With the defaults filled in. `name` is not MARKETPLACE_NAME, by which partners know us. */
export type CurrentSettings = MarketplaceBody & {
  /** By number. A category may have none. */
  readonly categoryNames: Readonly<Record<number, string>>
  readonly front: FrontPage
}

export type Settings = {
  /**
   * At most two seconds old. If the customers group has no majority, they are those of any replica.
   * If none has answered within `waitMs` of being asked, they are the last ones known, or else the
   * defaults.
   */
  current(waitMs?: number): Promise<CurrentSettings>
}

export type KeptSettings = Settings & {
  /** False until the group has told them once, or has said that it is too old to have any. */
  areKnown(): boolean
  /** What `current` gives, if that needs no read. */
  peek(): CurrentSettings | undefined
  /** Asks the group, for a caller that must know their age. */
  read(deadline: Deadline): Promise<CurrentSettings>
}

/** Also the pause after a read that has failed. */
const KEEP_MS = 2_000
export const SETTINGS_READ_MS = 2_000
/** A page with an old name is better than a late one. */
const USUAL_WAIT_MS = 500

/** A logo is named by the SHA-256 of its bytes, so what is at this path never changes. */
export const logoPath = (hash: string): string => `/logos/${hash}`

type Given = Pick<ShopConfig, 'shopName' | 'categoryNames'> & {
  /** The server's own, or how to ask for it. Without an answer, the last one stays. */
  readonly paymentMode?: PaymentMode | undefined | (() => Promise<PaymentMode | undefined>)
}

export function createSettings(
  customers: Pick<Customers, 'getSettings'>,
  config: Given,
  steadyMs: () => number = () => performance.now(),
): KeptSettings {
  const { paymentMode: source } = config
  let paymentMode = typeof source === 'function' ? undefined : source
  const withMode = (settings: CurrentSettings): CurrentSettings =>
    paymentMode === undefined ? settings : { ...settings, paymentMode }
  let known = withMode({
    name: config.shopName,
    pages: [],
    categoryNames: config.categoryNames,
    front: frontPageOf(null),
  })
  let hasAnswered = false
  let keptUntilMs = Number.NEGATIVE_INFINITY
  /** All who ask meanwhile share it. */
  let reading: { readonly sinceMs: number; readonly ended: Promise<unknown> } | undefined

  async function read(deadline: Deadline): Promise<CurrentSettings> {
    const stored = await customers.getSettings({ context: {} }, { deadline })
    return withMode(withDefaults(stored, config))
  }
  async function updateMode(): Promise<void> {
    if (typeof source !== 'function') return
    paymentMode = (await source()) ?? paymentMode
    known = withMode(known)
  }
  async function update(): Promise<void> {
    const deadline = { atUnixMs: Date.now() + SETTINGS_READ_MS, older: new AcceptedAge() }
    try {
      known = withMode(await read(unlessOutage(deadline)))
      hasAnswered = true
    } catch (error) {
      if (!(error instanceof AppError)) throw error
    }
  }
  const endReading = (): void => {
    keptUntilMs = steadyMs() + KEEP_MS
    reading = undefined
  }
  return {
    async current(waitMs = USUAL_WAIT_MS) {
      const nowMs = steadyMs()
      if (nowMs < keptUntilMs) return known
      reading ??= {
        sinceMs: nowMs,
        ended: Promise.all([update(), updateMode()]).finally(endReading),
      }
      const leftMs = Math.max(0, waitMs - (nowMs - reading.sinceMs))
      await Promise.race([reading.ended, sleep(leftMs, undefined, { ref: false })])
      return known
    },
    read,
    areKnown: () => hasAnswered,
    peek: () => (steadyMs() < keptUntilMs ? known : undefined),
  }
}

export function frontPageOf(page: Settings__Output['frontPage']): FrontPage {
  return {
    headline: page?.headline || DEFAULT_HEADLINE,
    text: page?.text ?? '',
    ...(page?.pictureHash && { picture: logoPath(page.pictureHash) }),
    sellWithUs: !page?.hidesSellWithUs,
  }
}

function withDefaults(
  { name, colour, logoHash, pages, categories, frontPage }: Settings__Output,
  config: Pick<ShopConfig, 'shopName' | 'categoryNames'>,
): CurrentSettings {
  const named = Object.fromEntries(categories.map(({ id, name }) => [id, name]))
  return {
    name: name || config.shopName,
    ...(colour && { colour }),
    ...(logoHash && { logo: logoPath(logoHash) }),
    pages: pages.map(({ slug, title }) => ({ slug, title })),
    categoryNames:
      categories.length === 0 ? config.categoryNames : { [DEFAULT_CATEGORY]: 'Other', ...named },
    front: frontPageOf(frontPage),
  }
}
