/** The limits of what the operator can set while the marketplace runs. */

export const DEFAULT_SHOP_NAME = 'Agora'

/** What the shop's front page says above the items. `picture` is a path at any server. */
export type FrontPage = {
  readonly headline: string
  readonly text: string
  readonly picture?: string | undefined
  /** Whether it invites people to sell. */
  readonly sellWithUs: boolean
}

export const DEFAULT_HEADLINE = 'Good things from independent shops'

/** A logo or a page is one command of the customers group, which takes 256 KiB of JSON. */
export const settingLimits = {
  name: 40,
  categoryName: 40,
  headline: 80,
  frontText: 400,
  /** Also for the picture of the front page. */
  logoBytes: 128 * 1024,
  pages: 10,
  pageTitle: 60,
  pageBytes: 100 * 1024,
} as const

export const colourPattern = /^#[0-9a-f]{6}$/

/** The last part of a legal page's address, such as `terms`. */
export const slugPattern = /^[a-z0-9](?:[a-z0-9-]{0,30}[a-z0-9])?$/

/** A seller's *setup*, which the operator can require before a seller sells. */
export const setupSteps = ['shipping', 'legalDetails'] as const
export type SetupStep = (typeof setupSteps)[number]

const stepWords = { shipping: 'shipping terms', legalDetails: 'legal details' }

/** `shipping terms and legal details` */
export const setupWords = (steps: readonly SetupStep[]): string =>
  steps.map((step) => stepWords[step]).join(' and ')
