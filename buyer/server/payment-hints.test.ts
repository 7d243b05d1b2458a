import express from 'express'
import { expect, it } from 'vitest'
import type { StripeSettings } from '../../integrations/stripe/config.ts'
import type { Hint } from '../../purchases/hosted/updates.ts'
import { withPaymentHints } from './payment-hints.ts'
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'

it("a buyer's return is a hint that names no checkout, and one address gets only a few", async () => {
  const hints: Hint[] = []
  const none = { bodiesAt: () => 'json' as const, bodyLimitBytesAt: () => undefined, serve() {} }
  const app = express()
  withPaymentHints(none, {} as StripeSettings, { hint: async (one) => hints.push(one) > 0 }).serve(
    app,
  )
  app.use((_, response) => void response.end('the shop'))
  const server = app.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const get = async (path: string) =>
    (await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`)).text()
  try {
    await get('/purchases/p1')
    expect(await get('/purchases/p2?paid&checkoutId=cs_1')).toBe('the shop')
    expect(hints).toEqual([{ purchaseId: 'p2' }])
    const startMs = performance.now()
    await Promise.all(Array.from({ length: 30 }, () => get('/purchases/p2?paid')))
    expect(hints.length).toBeLessThanOrEqual(4 + (performance.now() - startMs) / 2_000)
  } finally {
    server.closeAllConnections()
    server.close()
  }
})
