/**
 * Keeps the only turn of a server taken for as long as a test likes, while all groups and the
 * payment service work. A refused purchase keeps its turn until its payment is voided.
 */
import { rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import axios from 'axios'
import { onTestFinished } from 'vitest'
import { goodCard } from '../../../operations/demo/people.ts'
import { until } from '../../../platform/until.ts'
import { nodeOptionsWith } from '../../../lab/torture/cluster/settings.ts'
import { newBuyer } from '../people.ts'
import { type Market, rule } from './market.ts'

/** The settings of a market in which `holdTurn` works. */
export const oneTurn = {
  PURCHASES_AT_ONCE: '1',
  NODE_OPTIONS: nodeOptionsWith('test/e2e/checkout/hold-voids.mjs'),
}

/**
 * At the first buyer server. It holds two units of the item, and leaves a screening rule that
 * refuses all purchases of two units. Returns a function that frees the turn.
 */
export async function holdTurn(market: Market, itemId: string): Promise<() => void> {
  const holdFile = join(dirname(market.rulesFile), 'hold')
  const release = (): void => rmSync(holdFile, { force: true })
  onTestFinished(release)
  writeFileSync(holdFile, '')
  await market.useRules(rule('purchase.units == 2', 'decline'))
  const holder = await newBuyer(market.report)
  await holder.addToCart(itemId, 2)
  const headers = { Authorization: `Bearer ${holder.token}` }
  const url = `${market.report.buyers[0]}/v1/purchases`
  void axios.post(url, { card: goodCard }, { headers }).catch(() => undefined)
  const state = async () => (await holder.listPurchases()).items[0]?.state
  await until(async () => (await state()) === 'releasing', 'it waits for its void')
  return release
}
