import { expect, it } from 'vitest'
import { commandLineCall, type Office } from './office.ts'
import { removePartner, revokePartner } from './partners.ts'

const due = [
  { side: 'buying', state: 'sold', purchase_id: 'paid' },
  { side: 'selling', state: 'sold', purchase_id: 'theirs' },
]
/** They take no write. */
const books = { read: async (_: string, { after }: { after?: object }) => (after ? [] : due) }
const office = {
  customers: {
    beginAction: async () => ({ serial: 1 }),
    listActions: async () => ({ actions: [{ serial: 1, isDone: true }] }),
  },
  home: async () => ({ books: [books], clock: { nowMs: () => 0 } }),
} as unknown as Office

it.each([revokePartner, removePartner])(
  'a repeat of $name frees nothing, and still names the unconfirmed purchases',
  async (end) => {
    const freed = await end(commandLineCall(office), 'nord', { force: false })
    expect(freed).toEqual({ purchases: 0, units: 0, unconfirmed: ['paid'] })
  },
)
