import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, it } from 'vitest'
import { loadConfig } from '../../platform/config.ts'
import { clusterConfig } from '../config.ts'
import { checkStripe } from './stripe.ts'

const secret = { CLUSTER_SECRET: 'sixteen letters!' }

it('says nothing without a key', async () => {
  expect(await checkStripe(loadConfig(clusterConfig, secret))).toEqual([])
})

it('says whether Stripe answers and what is missing, and never the key', async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const config = loadConfig(clusterConfig, {
    ...secret,
    PAYMENT_PROVIDER: 'stripe',
    STRIPE_API_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    STRIPE_SECRET_KEY: 'sk_test_madeUpAb3xY9',
    STRIPE_MARKETPLACE: 'shop',
    SHOP_URLS: 'https://shop.example',
  })
  const whileOpen = await checkStripe(config)
  await once(server.close(), 'close')
  const afterwards = await checkStripe(config)

  expect(whileOpen).toMatchObject([
    { level: 'ok', found: expect.stringContaining('test mode') },
    { level: 'warning', found: expect.stringContaining('STRIPE_WEBHOOK_SECRET') },
  ])
  expect(afterwards[0]).toMatchObject({ level: 'error' })
  expect(JSON.stringify([whileOpen, afterwards])).not.toContain('Ab3xY9')
})
