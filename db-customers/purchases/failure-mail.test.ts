import { expect, it } from 'vitest'
import type { PurchaseId } from '../../common/ids.ts'
import { mails } from '../../replication/mail/rows.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import { stateVersion } from '../../replication/state-machine/versions.ts'
import { emails } from '../mail/tables.ts'
import { World } from '../world.fixture.ts'

const screening = {
  ...{ verdict: 'review', rule: 'large', lackedFacts: false },
  ...{ approvesAtLimit: false, decidedBy: '', note: '' },
}

it.each([
  { isHeld: true, version: stateVersion, told: [{ kind: 'failure', about: 'p1' }] },
  { isHeld: false, version: stateVersion, told: [] },
  { isHeld: true, version: 24, told: [] },
])('a declined purchase is mailed only if it was held: %j [R12]', async (row) => {
  const world = new World()
  await world.shopper('t')
  await world.put('t', '1-1')
  await world.drive(await world.open('t', 'p1'), 'reserved')
  world.tables.put(groupVersionTable, { one: true, version: row.version })
  const email = { address: 'ada@example.com', pending: null, revision: 1 }
  world.tables.put(emails, { role: 'buyer', account_id: 1, ...email })
  if (row.isHeld) {
    await world.step('p1', 'review', { screening })
    await world.must({
      type: 'decideReview',
      purchaseId: 'p1' as PurchaseId,
      approve: false,
      note: '',
    })
  } else await world.step('p1', 'releasing')
  const last = { claim: row.isHeld ? 2 : 1 }
  await world.step('p1', 'failed', last)
  await world.step('p1', 'failed', last)
  expect(world.tables.all(mails).map(({ cause }) => cause)).toEqual(row.told)
})
