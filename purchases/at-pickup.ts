/**
 * The actions of a purchase whose buyer pays the sellers at pickup. It takes the way of one with a
 * card, and is screened like that. But no provider is asked, so nothing has to be undone there.
 */
import type { Context } from './action.ts'
import { refused } from './pay.ts'
import type { Purchase, Step } from './ports.ts'

export const accepted = { to: 'paid', authorizationId: '' } as const

/** For a purchase whose units are reserved. */
export async function screenAndAccept(purchase: Purchase, context: Context): Promise<Step> {
  const verdict = await context.ports.screen(purchase, context.deadline)
  const screening = verdict?.screening
  if (screening?.verdict === 'decline') return { to: 'releasing', failure: refused, screening }
  if (verdict?.screening.verdict !== 'review') return { ...accepted, screening }
  return { to: 'review', authorizationId: '', limitSeconds: verdict.reviewSeconds, screening }
}
