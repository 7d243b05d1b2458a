import { writeFileSync } from 'node:fs'
import { afterEach, expect, it, vi } from 'vitest'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { existingCluster, newCluster } from '../cluster.ts'
import { environmentOf } from '../processes/environment.ts'
import { ClusterDirectory } from '../directory.ts'
import { recordIn } from './run.ts'

afterEach(() => vi.unstubAllEnvs())

it("neither a trial's servers nor its commands use the Stripe account of .env", () => {
  vi.stubEnv('PAYMENT_PROVIDER', 'stripe')
  vi.stubEnv('STRIPE_API_URL', 'http://127.0.0.1:1')
  vi.stubEnv('STRIPE_MARKETPLACE', 'shop')
  vi.stubEnv('STRIPE_SECRET_KEY', 'sk_test_madeUpAb3xY9')
  const directory = new ClusterDirectory(temporaryFolder())
  expect(newCluster(directory.path, {}).config.paymentProvider).toBe('stripe')

  writeFileSync(directory.trialSettings, JSON.stringify({ MARKETPLACE_NAME: 'sud' }))
  const trial = newCluster(directory.path, {})
  recordIn(directory, () => trial)([])
  expect(environmentOf(trial, 'buyers')).toMatchObject({
    PAYMENT_PROVIDER: '',
    STRIPE_SECRET_KEY: '',
  })
  for (const { config } of [trial, existingCluster(directory.path)]) {
    expect(config).toMatchObject({ paymentProvider: 'mock', stripe: undefined })
  }
})
