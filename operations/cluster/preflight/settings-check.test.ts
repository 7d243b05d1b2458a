import { afterEach, expect, it, vi } from 'vitest'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { plannedCluster } from '../cluster.ts'
import { requireSettings } from './settings-check.ts'

afterEach(() => vi.unstubAllEnvs())

it('a misspelt CURRENCY in the environment stops a start', () => {
  const cluster = plannedCluster(temporaryFolder())
  expect(() => requireSettings(cluster)).not.toThrow()
  vi.stubEnv('CURENCY', 'EUR')
  expect(() => requireSettings(cluster)).toThrow('if you mean CURRENCY')
})
