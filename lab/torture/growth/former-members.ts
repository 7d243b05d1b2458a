/** Machines that were replaced come back with their disks. Their replicas must serve nobody. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { isDatabaseGroup, type PlannedProcess } from '../../../operations/cluster/plan.ts'
import { probe } from '../../../operations/cluster/processes/readiness.ts'
import { AppError } from '../../../common/errors.ts'
import { customersDefinition } from '../../../db-customers/api.ts'
import { productsDefinition } from '../../../db-products/api.ts'
import { RpcClient } from '../../../platform/rpc/client.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import { type Check, counted } from '../checks/check.ts'
import type { Machines } from '../cluster/cluster.ts'
import type { Machine } from '../cluster/machine.ts'

/** A machine that is off, with the processes that it had. */
export type FormerMachine = {
  readonly machine: Machine
  readonly plans: readonly PlannedProcess[]
  /** Plugs its network in again. */
  reconnect(): unknown
}

/** Several times what a majority needs to elect a leader or to form a view. */
const askForMs = 4_000
const callMs = 2_000

/**
 * First they reach only each other, and so cannot learn that they were replaced. Then they reach
 * everybody. `present` are asked the same, to show that a member would answer.
 */
export async function bringBack(
  former: readonly FormerMachine[],
  present: readonly PlannedProcess[],
  { all, network }: Machines,
): Promise<Check> {
  const [old, others] = [former.map(({ machine }) => machine), all].map((machines) =>
    machines.map(({ address }) => address),
  ) as [string[], string[]]
  const heal = network.start([
    { kind: 'cut', from: old, to: others },
    { kind: 'cut', from: others, to: old },
  ])
  const replicas = former.flatMap(({ plans }) => plans.filter(isOfGroup))
  await Promise.all(former.map(startReplicas))
  for (const plan of replicas) {
    await until(async () => (await probe(plan)).answered, `the former ${plan.name} runs`, seldom)
  }
  const wrong = new Set<string>()
  let calls = 0
  const keepAsking = async (plan: PlannedProcess): Promise<void> => {
    for (const untilMs = performance.now() + askForMs; performance.now() < untilMs; calls += 2) {
      for (const what of await servedBy(plan)) {
        wrong.add(`${plan.name} at ${plan.host} was replaced, and has answered ${what}`)
      }
      await sleep(500)
    }
  }
  await Promise.all(replicas.map(keepAsking))
  heal()
  await Promise.all(replicas.map(keepAsking))
  for (const plan of present.filter(isOfGroup)) {
    await eventually(async () => {
      if ((await servedBy(plan)).length < 2) throw new Error(`${plan.name} does not serve`)
    })
  }
  await Promise.all(former.map(({ machine }) => machine.switchOff()))
  return {
    claim: 'A former majority that returns neither writes nor answers a read',
    covered: `${counted(calls, 'calls')} to ${replicas.map(({ name }) => name).join(', ')}`,
    findings: [...wrong].map((text) => ({ text })),
  }
}

const isOfGroup = ({ group }: PlannedProcess): boolean => isDatabaseGroup(group)

/** With the settings that the machine had when it was switched off. */
async function startReplicas({ machine, plans, reconnect }: FormerMachine): Promise<void> {
  reconnect()
  await machine.disk.mount()
  for (const group of new Set(plans.filter(isOfGroup).map((plan) => plan.group))) {
    void machine.agora(`start-server-group ${group}`)
  }
}

/** Asks this replica and no other. Resolves with what it has served: `a read`, `a write`. */
async function servedBy(plan: PlannedProcess): Promise<string[]> {
  const client = new RpcClient(plan, plan)
  const deadline = { atUnixMs: Date.now() + callMs }
  const context = { requestId: randomUUID(), fingerprint: '', keepForADay: false }
  const [customers, products] = [customersDefinition(), productsDefinition()]
  // Both writes name what does not exist. They are refused, but only once they are ordered.
  const tier = { context, accountId: 999_999, tier: 'standard' }
  const mark = { context, runId: 'ABCDEF0123', sellerId: 999_999, state: 'paid', note: 'None' }
  const [read, write] =
    plan.group === 'customers'
      ? [
          client.call(customers.CountOpenPurchases, { context: {} }, deadline),
          client.call(customers.SetTier, tier, deadline),
        ]
      : [
          client.call(products.ListBalances, { context: {}, limit: 1 }, deadline),
          client.call(products.MarkPayout, mark, deadline),
        ]
  const served = await Promise.all([read, write].map(isServed)).finally(() => client.close())
  return ['a read', 'a write'].filter((_, place) => served[place])
}

async function isServed(call: Promise<unknown>): Promise<boolean> {
  try {
    await call
    return true
  } catch (error) {
    if (!(error instanceof AppError) || error.code === 'INVALID_ARGUMENT') throw error
    return !['UNAVAILABLE', 'DEADLINE_EXCEEDED'].includes(error.code)
  }
}
