/** The shop, the seller's desk and the cluster page in Chromium, on a whole cluster. */
import { afterAll, afterEach, beforeAll, describe, expect } from 'vitest'
import { startCluster, type TestCluster } from '../../e2e/cluster.ts'
import { browser, Windows } from './browser.ts'
import { clusterPageTests } from './cluster-page.ts'
import { deskTests } from './desk.ts'
import { failoverTests } from './failover.ts'
import { importTests } from './import.ts'
import { listingTests } from './listings.ts'
import { loadingTests } from './loading.ts'
import { shopTests } from './shop.ts'
import { needs } from '../../needs.ts'

describe('in a browser', needs(browser), () => {
  let cluster: TestCluster
  let windows: Windows
  const visit = () => ({ cluster, windows })

  beforeAll(async () => {
    // A browser keeps a small machine busy. That must not cause elections and view changes.
    const patient = {
      RAFT_ELECTION_MIN_MS: '1200',
      RAFT_ELECTION_MAX_MS: '2000',
      SEQUENCER_FAILURE_TIMEOUT_MS: '1500',
    }
    const environment = { ...patient, ARGON2_MEMORY_KIB: '1024' }
    cluster = await startCluster({ flags: ['--sellers', '2', '--buyers', '3'], environment })
    windows = await Windows.start()
  })
  afterEach(async () => expect(await windows.closeAll()).toEqual([]))
  afterAll(async () => {
    await windows?.stop()
    await cluster?.remove()
  })

  describe('the shop', () => shopTests(visit))
  describe('the desk', () => deskTests(visit))
  describe('listings', () => listingTests(visit))
  describe('the import', () => importTests(visit))
  describe('a first load', () => loadingTests(visit))
  describe('when servers fail', () => failoverTests(visit))
  describe('the cluster page', () => clusterPageTests(visit))
})
