import { expect, it, vi } from 'vitest'
import type { PurchaseId } from '../../common/ids.ts'
import { isLegalTransition, type PurchaseState } from '../../common/purchase-states.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import { stateVersion } from '../../replication/state-machine/versions.ts'
import { accounts } from '../accounts/tables.ts'
import { advance, reservedLines, World } from '../world.fixture.ts'
import type { Admitted } from './outcomes.ts'
import { ENDED_AT_ONCE, endPurchasesOfSuspended } from './suspended.ts'
import { type PurchaseRow, purchases } from './tables.ts'

const by = { claimedBy: 'buyer-2', claimSeconds: 20 }
const purchaseId = 'p1' as PurchaseId
const screening = {
  ...{ verdict: 'review', rule: 'large', lackedFacts: false },
  ...{ approvesAtLimit: false, decidedBy: '', note: '' },
}

const rowIn = (world: World) => world.tables.find(purchases, { id: 'p1' }) as PurchaseRow
const admit = (world: World) => world.must<Admitted>({ type: 'admitPurchases', count: 5, ...by })
const suspend = (world: World) =>
  world.must({
    type: 'setStanding',
    account: { role: 'buyer', id: 1 },
    decision: 'suspend',
    reason: 'Fraud.',
  })

/** Buyer 1 has the purchase p1, which has gone through these states. */
async function worldAfter(
  states: readonly PurchaseState[],
  version = stateVersion,
): Promise<World> {
  const world = new World()
  world.tables.put(groupVersionTable, { one: true, version })
  await world.shopper('t')
  await world.put('t', '1-1')
  const page = { provider: 'stripe', returnUrl: 'https://shop.example', limitSeconds: 900 }
  const hosted = { tokenHash: 't', purchaseId, ...page, unitsMax: 10, ...by }
  if (states.includes('unpaid')) await world.must({ type: 'openHostedPurchase', ...hosted })
  else await world.open('t', 'p1')
  for (const to of states) {
    if (to === 'pending') continue
    const more = {
      reserved: { lines: reservedLines(rowIn(world)) },
      review: { screening },
      unpaid: { checkout: { id: 'cs_1', url: 'https://pay.example/cs_1' } },
    }[to as string]
    await (to === 'admitted' ? admit(world) : world.step('p1', to, more))
  }
  return world
}

it.each<PurchaseState[]>([
  ['pending'],
  ['queued'],
  ['queued', 'admitted'],
  ['reserved'],
  ['reserved', 'unpaid'],
  ['reserved', 'review'],
  ['reserved', 'review', 'approved'],
])(
  'a suspension gives up a purchase after %s %s %s, for any server to end [X4]',
  async (...states) => {
    const world = await worldAfter(states)
    const { claim } = rowIn(world)
    await suspend(world)
    const row = rowIn(world)
    expect(row).toMatchObject({
      state: 'releasing',
      failure_code: 'ACCOUNT_RESTRICTED',
      ticket: null,
    })
    const steps = row.transitions.map(({ state }) => state)
    expect(steps.slice(1).every((to, at) => isLegalTransition(steps[at] ?? to, to))).toBe(true)
    expect(await world.codeOf(advance('p1', 'paid', { claim }))).toBe('STALE_CLAIM')
    await world.must({ type: 'claimPurchase', purchaseId, expected: claim + 1, ...by })
    expect(await world.step('p1', 'failed', { claim: claim + 2 })).toMatchObject({
      failure_code: 'ACCOUNT_RESTRICTED',
    })
  },
)

it('the queue goes on behind it', async () => {
  const world = await worldAfter(['queued'])
  await world.shopper('u')
  await world.put('u', '1-1')
  await world.open('u', 'p2')
  await world.step('p2', 'queued')
  await suspend(world)
  expect(await admit(world)).toMatchObject({ purchases: [{ id: 'p2' }], queued: { standard: 0 } })
})

it('the queue empties if it was the last one', async () => {
  const world = await worldAfter(['queued'])
  await suspend(world)
  expect(await admit(world)).toMatchObject({ purchases: [], queued: { standard: 0 } })
})

it('one that is paid completes', async () => {
  const world = await worldAfter(['reserved', 'paid'])
  await suspend(world)
  expect(await world.step('p1', 'completed')).toMatchObject({ state: 'completed' })
})

it('one that the suspension has left to group time cannot be paid meanwhile', async () => {
  const world = await worldAfter(['reserved'])
  const standing = { state: 'suspended', reason: '', revision: 1, isUntold: false } as const
  for (const buyer of world.tables.all(accounts)) world.tables.put(accounts, { ...buyer, standing })
  expect(await world.codeOf(advance('p1', 'paid'))).toBe('STALE_CLAIM')
})

it('group time walks the open purchases only while a suspension may have left some', async () => {
  const world = await worldAfter(['reserved'])
  const sweep = () => endPurchasesOfSuspended(0, world.tables, world.nowMs)
  await sweep()
  const select = vi.spyOn(world.tables, 'select')
  await sweep()
  expect(select).not.toHaveBeenCalled()

  for (let at = 0; at < ENDED_AT_ONCE; at += 1) {
    world.tables.put(purchases, { ...rowIn(world), id: `copy${at}` })
  }
  const waiting = () => world.tables.all(purchases).filter(({ state }) => state === 'reserved')
  await suspend(world)
  expect(waiting()).toHaveLength(1)
  await sweep()
  expect(waiting()).toEqual([])
})

it('group time leaves a new group empty, so that a backup can be restored into it', async () => {
  const { tables, nowMs } = new World()
  tables.put(groupVersionTable, { one: true, version: stateVersion })
  await endPurchasesOfSuspended(0, tables, nowMs)
  expect(tables.all(counters)).toEqual([])
})

it('until the group is upgraded, it goes on as in 0.5.0', async () => {
  const world = await worldAfter(['reserved'], 24)
  await suspend(world)
  expect(await world.step('p1', 'paid')).toMatchObject({ state: 'paid', claim: 1 })
})
