import { expect, it } from 'vitest'
import { mails } from '../../replication/mail/rows.ts'
import { MemoryTables } from '../../replication/state-machine/memory-tables.fixture.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import { formerEmailsOf, notify, retireAddress } from './notices.ts'
import { emails } from './tables.ts'

const account = { role: 'seller', id: 7 } as const

/** An account that has had these addresses: the owner's for a day, and each other for a second. */
async function after(addresses: readonly string[], version = 20) {
  const tables = new MemoryTables()
  tables.put(groupVersionTable, { one: true, version })
  let nowMs = 0
  for (const [place, address] of addresses.entries()) {
    tables.put(emails, { role: 'seller', account_id: 7, address, pending: null, revision: 1 })
    const before = addresses[place - 1] ?? null
    await retireAddress(account, { before, after: address }, tables, nowMs)
    nowMs += address === 'owner' ? 86_400_000 : 1_000
  }
  const former = (await formerEmailsOf(account, tables)).map(({ address }) => address)
  return { tables, former }
}

it.each(['owner a b c d e', 'a owner b c d e', 'a b owner c d e', 'a b c owner d e f'])(
  "no changes push out the owner's address: %s [A16]",
  async (addresses) => {
    const { former } = await after(addresses.split(' '))
    expect([former.length, former.includes('owner')]).toEqual([3, true])
  },
)

it('an address that comes back is no former one', async () => {
  expect((await after(['a', 'b', 'a'])).former).toEqual(['b'])
})

it('a group that is not upgraded keeps no former address, and writes no notice', async () => {
  const { tables, former } = await after(['a', 'b'], 14)
  await notify(account, 'password', tables, 0)
  expect([former, tables.all(mails)]).toEqual([[], []])
})
