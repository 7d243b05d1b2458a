import { writeFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { loadConfig } from '../../../platform/config.ts'
import { ConfigError } from '../../../platform/config-reader.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { existingCluster, newCluster } from '../cluster.ts'
import { clusterConfig } from '../config.ts'
import { trialNames } from '../consortium/trial-folders.ts'
import { ClusterDirectory } from '../directory.ts'
import { type ClusterShape, localAddresses, planCluster } from '../plan.ts'
import { environmentOf } from '../processes/environment.ts'
import { basePortsOf, type PortRequest } from './consortium-trial.ts'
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

describe('the base ports', () => {
  const small = { customers: 1, products: 1, sellers: 1, buyers: 1 }

  const requests = (
    count: number,
    shape: PortRequest['shape'],
    lastPorts: number[] = [],
  ): PortRequest[] =>
    trialNames.slice(0, count).map((name, place) => ({ name, shape, lastPort: lastPorts[place] }))

  /** TCP and UDP, and both pages. Each process has its metrics there; PostgreSQL needs no port. */
  function portsOf(shape: ClusterShape): number[] {
    const settings = { CLUSTER_SECRET: 'sixteen letters!', ...localAddresses(shape) }
    return planCluster(loadConfig(clusterConfig, settings)).flatMap((plan) => {
      const { name, port, udpPort = [], morePorts = [] } = plan
      return [port].concat(udpPort, morePorts, name === 'payment' ? [port + 1, port + 2] : [])
    })
  }

  function twiceIn(count: number, shape: PortRequest['shape'], given?: number): number[] {
    const bases = basePortsOf(requests(count, shape), given)
    const ports = bases.flatMap((basePort) => portsOf({ ...shape, basePort })).sort()
    return ports.filter((port, place) => port === ports[place - 1])
  }

  it('no number of marketplaces and groups needs a port twice', () => {
    for (const count of [1, 2, 3, 4]) {
      for (let productGroups = 1; productGroups <= 8; productGroups += 1) {
        const large = { customers: 7, products: 7, sellers: 4, buyers: 4, portals: 2 }
        for (const size of [small, large])
          expect(twiceIn(count, { ...size, productGroups })).toEqual([])
      }
    }
  })

  it('any other options give each port once, or are refused with the port that is needed twice', async () => {
    const [size, servers] = [fc.constantFrom(1, 3, 5, 7), fc.integer({ min: 1, max: 40 })]
    const shapes = fc.record({
      customers: size,
      products: size,
      sellers: servers,
      buyers: servers,
      portals: fc.nat(20),
      productGroups: fc.integer({ min: 1, max: 8 }),
    })
    const basePorts = fc.integer({ min: 1_024, max: 30_000 })
    const property = fc.property(
      fc.integer({ min: 1, max: 4 }),
      shapes,
      basePorts,
      (count, shape, basePort) => {
        try {
          expect(twiceIn(count, shape, basePort)).toEqual([])
        } catch (error) {
          if (!(error instanceof ConfigError)) throw error
          expect(error.message).toMatch(/other ports \(\w+ uses 127\.0\.0\.1:\d+\)/)
        }
      },
    )
    await fc.assert(property, { numRuns: 60 })
  })

  it('marketplaces with data keep their ports, and new ones make way for them', () => {
    const four = { ...small, productGroups: 4 }
    expect(basePortsOf(requests(4, small), undefined)).toEqual([5_000, 5_250, 5_500, 5_750])
    expect(basePortsOf(requests(3, four, [5_000, 5_250]), undefined)).toEqual([5_000, 5_250, 6_000])
    for (const given of [undefined, 7_000]) {
      const last = [7_000, 7_250, 8_000]
      expect(basePortsOf(requests(3, small, last), given)).toEqual(last)
    }
  })

  it('refuses more groups than fit between such marketplaces, until they may move', () => {
    const grown = requests(3, { ...small, productGroups: 4 }, [5_000, 5_250, 5_500])
    expect(() => basePortsOf(grown, undefined)).toThrow(
      /sud and est .* port 5500.*--base-port 7000/,
    )
    expect(basePortsOf(grown, 7_000)).toEqual([7_000, 7_250, 8_000])
  })
})
