/**
 * The same seed gives the same faults, every round has every kind, and no fault outlasts the
 * drill.
 */
import { expect, it } from 'vitest'
import { seededRandom } from '../../../common/random.ts'
import type { TortureCluster } from '../cluster/cluster.ts'
import { kindsFor } from './kinds.ts'
import { causeFaults, countByKind, type FaultRecord } from './schedule.ts'
import type { Machine } from '../cluster/machine.ts'
import type { Network, NetworkFault } from '../cluster/network.ts'

const addresses = ['10.0.0.1', '10.0.0.2', '10.0.0.3']
/** None of these processes is running. Victims are chosen all the same. */
const groups = ['buyers', 'sellers', 'payment', 'customers', 'products', 'partners'] as const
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
    disk: { fill: nothing, free: nothing },
    clock: { set: nothing },
    agora: async () => ({ code: 0, said: '' }),
  }))
  const cluster: TortureCluster = {
    report: {
      sellers: [],
      buyers: [],
      clusterPage: '',
      office: '',
      payment: 'http://10.0.0.3:5090/payment',
      adminPortals: [],
      orderPortals: [],
      brokers: [],
      customers: [],
      products: [],
      productGroups: [],
      processes: [],
      dataDir: '/nowhere',
    },
    processes: () => processes,
    pidOf: () => undefined,
    untilReady: nothing,
    hosts: all as unknown as readonly Machine[],
    operator: { agora: async () => ({ code: 0, said: '' }) },
    members: { add: nothing, move: nothing, remove: nothing },
    logFolders: () => [],
    saveLogs: nothing,
    neighbour: {
      process: () => ({ pid: undefined }),
      agoraMeanwhile: async () => ({ status: 0 }),
    } as unknown as TortureCluster['neighbour'],
    remove: nothing,
    machines: {
      all: all as unknown as readonly Machine[],
      network: { start, isolate, delay } as unknown as Network,
    },
  }
  return { cluster, present }
}

/** Takes no time, but a longer one ends after a shorter one. */
async function shortSleep(ms = 0): Promise<never> {
  for (let left = ms; left > 0; left -= 500) await new Promise((resolve) => setImmediate(resolve))
  return undefined as never
}

async function causeSome(seed: number, count: number): Promise<FaultRecord[]> {
  const { cluster, present } = quietCluster()
  const over: FaultRecord[] = []
  let asked = kindsFor(cluster).length
  const faults: FaultRecord[] = []
  await causeFaults(cluster, seededRandom(seed), {
    kinds: kindsFor(cluster),
    timeline: faults,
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
  const what = async (seed: number) => (await causeSome(seed, 48)).map((fault) => fault.what)
  const first = await what(7)
  expect(first).toHaveLength(48)
  expect(await what(7)).toEqual(first)
  expect(await what(8)).not.toEqual(first)
})

it('has every kind of fault in every round, and at least one round', async () => {
  const names = kindsFor(quietCluster().cluster).map(({ name }) => name)
  const each = (count: number) => Object.fromEntries(names.map((name) => [name, count]))
  expect(countByKind(await causeSome(3, 0))).toEqual(each(1))
  expect(countByKind(await causeSome(3, 2 * names.length))).toEqual(each(2))
})

it('lets no fault overlap with one that must be alone, or with one of its family', async () => {
  const kinds = kindsFor(quietCluster().cluster)
  const kindOf = (fault: FaultRecord) => kinds.find(({ name }) => name === fault.kind)
  const familyOf = (fault: FaultRecord) => kindOf(fault)?.family ?? fault.kind
  const faults = await causeSome(5, 10 * kinds.length)
  const overlaps = faults.flatMap((one, n) =>
    faults
      .slice(n + 1)
      .flatMap((later) => (later.fromMs < (one.recoveredMs ?? 0) ? [[one, later]] : [])),
  )
  expect(overlaps.length).toBeGreaterThan(0)
  expect(overlaps.flat().filter((fault) => kindOf(fault)?.isAlone)).toEqual([])
  expect(overlaps.filter((pair) => new Set(pair.map(familyOf)).size === 1)).toEqual([])
})

it('names the fault if something does not recover from it', async () => {
  const { cluster } = quietCluster()
  const untilReady = () => Promise.reject(new Error('products-1 is not ready'))
  const options = {
    kinds: kindsFor(cluster).filter(({ name }) => name === 'kill'),
    timeline: [],
    isEnough: () => false,
    onEnd: () => undefined,
    lastsMaxMs: 6_000,
    sleep: shortSleep,
  }
  const causing = causeFaults({ ...cluster, untilReady }, seededRandom(1), options)
  await expect(causing).rejects.toThrow(/^No recovery from .+\n.*products-1 is not ready/)
})
