import { expect, it, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { DELETED_NAME } from '../../common/office/standing.ts'
import type { Customers } from '../../roles/server/groups.ts'
import { account, fakeGroups } from '../../roles/testing/fake-groups.ts'
import { sellerNames } from './seller-names.ts'

it('a name is kept for five seconds, and no longer even if the group is down', async () => {
  let nowMs = 0
  const getAccount = vi
    .fn<Customers['getAccount']>()
    .mockResolvedValueOnce({ account: account({ name: 'Ada' }), replayed: false })
    .mockRejectedValueOnce(new AppError('UNAVAILABLE'))
    .mockResolvedValueOnce({ account: account({ name: DELETED_NAME }), replayed: false })
  const nameOf = sellerNames(fakeGroups({ getAccount }).customers, () => nowMs)
  const names: string[] = []
  for (nowMs of [0, 4_999, 5_000, 5_001]) {
    names.push(await nameOf({ sellerId: 7 }, { atUnixMs: Date.now() + 1_000 }))
  }
  expect(names).toEqual(['Ada', 'Ada', 'A seller', DELETED_NAME])
})
