/**
 * The same seed gives the same faults, every round has every kind, and no fault outlasts the
 * drill.
 */
import { expect, it } from 'vitest'
import { seededRandom } from '../../common/random.ts'
import type { DrillCluster } from './cluster.ts'
import { kindsFor } from './fault-kinds.ts'
import { causeFaults, countByKind, type FaultRecord } from './faults.ts'
import type { Machine } from './machine.ts'
import type { Network, NetworkFault } from './network.ts'

const addresses = ['10.0.0.1', '10.0.0.2', '10.0.0.3']
/** None of these processes is running. Victims are chosen all the same. */
const groups = ['buyers', 'sellers', 'payment', 'customers', 'products'] as const
const processes = groups.flatMap((group) =>
  addresses.map((host, n) => ({
    name: `${group}-${n}`,
    group,
    host,
    port: 1,
    argv: [],
    tls: undefined,
    secret: '',
  })),
)

function quietCluster() {
  const present = new Set<NetworkFault>()
  const start = (networkFaults: readonly NetworkFault[]) => {
    for (const networkFault of networkFaults) present.add(networkFault)
    return () => {
      for (const networkFault of networkFaults) present.delete(networkFault)
      return networkFaults.length
    }
  }
  const isolate = (address: string) => start([{ kind: 'cut', from: [address], to: addresses }])
  const delay = async (port: string) => start([{ kind: 'delay', port }])
  const nothing = async () => undefined
  const all = addresses.map((address) => ({
    address,
    switchOff: nothing,
    switchOn: nothing,
    replaceDisk: nothing,
    agora: async () => ({ code: 0, said: '' }),
  }))
  const cluster: DrillCluster = {
    report: {
      sellers: [],
      buyers: [],
      clusterPage: '',
      payment: 'http://10.0.0.3:5090/payment',
      adminPortals: [],
      orderPortals: [],
      brokers: [],
      customers: [],
      products: [],
      processes: [],
      dataDir: '/nowhere',
    },
    processes: () => processes,
    pidOf: () => undefined,
    untilReady: nothing,
    machines: {
      all: all as unknown as readonly Machine[],
      network: { start, isolate, delay } as unknown as Network,
    },
  }
  return { cluster, present }
}

/** Ends at once. */
const shortSleep = (): Promise<never> =>
  new Promise((resolve) => setImmediate(resolve as () => void))

async function causeSome(seed: number, count: number): Promise<FaultRecord[]> {
  const { cluster, present } = quietCluster()
  const over: FaultRecord[] = []
  let asked = kindsFor(cluster).length
  const faults = await causeFaults(cluster, seededRandom(seed), {
    isEnough: () => asked++ >= count,
    onEnd: (fault) => over.push(fault),
    lastsMaxMs: 6_000,
    sleep: shortSleep,
  })
  expect([...present]).toEqual([])
  expect(over).toHaveLength(faults.length)
  return faults
}

it('gives the same faults for the same seed', async () => {
  const what = async (seed: number) => (await causeSome(seed, 24)).map((fault) => fault.what)
  const first = await what(7)
  expect(first).toHaveLength(24)
  expect(await what(7)).toEqual(first)
  expect(await what(8)).not.toEqual(first)
})

it('has every kind of fault in every round, and at least one round', async () => {
  const names = kindsFor(quietCluster().cluster).map(({ name }) => name)
  const each = (count: number) => Object.fromEntries(names.map((name) => [name, count]))
  expect(countByKind(await causeSome(3, 0))).toEqual(each(1))
  expect(countByKind(await causeSome(3, 2 * names.length))).toEqual(each(2))
})

it('names the fault if something does not recover from it', async () => {
  const { cluster } = quietCluster()
  const untilReady = () => Promise.reject(new Error('products-1 is not ready'))
  const options = {
    isEnough: () => false,
    onEnd: () => undefined,
    lastsMaxMs: 6_000,
    sleep: shortSleep,
  }
  const causing = causeFaults({ ...cluster, untilReady }, seededRandom(1), options)
  await expect(causing).rejects.toThrow(/^No recovery from .+\n.*products-1 is not ready/)
})
