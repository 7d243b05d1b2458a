import { expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { findAnything } from './find.ts'
import { commandLineCall, type Office } from './office.ts'

const ada = { role: 'BUYER', id: 7, username: 'ada', name: 'Ada', createdAtMs: 0 }
const nothing = async () => ({ orders: [], accounts: [], items: [], hasMore: false })
const fails = (error: AppError) => () => Promise.reject(error)

function search(searchAccounts: unknown, ...searchesOfGroups: readonly unknown[]) {
  const customers = {
    searchAccounts,
    findAccounts: async ({ role }: { readonly role: string }) => ({
      accounts: role === 'BUYER' ? [{ account: ada, email: '', pendingEmail: '' }] : [],
      nextCursor: '',
    }),
    getPurchase: fails(new AppError('PURCHASE_NOT_FOUND')),
  }
  const productGroups = searchesOfGroups.map((searchManagedOrders) => ({ searchManagedOrders }))
  const office = { customers, productGroups, products: { search: nothing } }
  return findAnything(commandLineCall(office as unknown as Office), 'ada')
}

it('asks every products group, and says once that some have not answered', async () => {
  const down = fails(new AppError('UNAVAILABLE'))
  const crowded = async () => ({ orders: [], hasMore: true })
  expect(await search(nothing, down, down, crowded)).toMatchObject({
    accounts: [{ username: 'ada' }],
    hasMore: true,
    missing: [expect.stringMatching(/^Items and orders may be missing/)],
  })
})
