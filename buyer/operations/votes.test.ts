import { expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { account, fakeGroups, goodSession } from '../../roles/testing/fake-groups.ts'
import { buyerServer, session } from '../testing/serve.ts'

it.each([
  ['NOT_PURCHASED', 403],
  ['ALREADY_VOTED', 409],
  ['ITEM_NOT_FOUND', 404],
] as const)('returns a vote that is refused with %s as %i', async (code, status) => {
  const vote = () => Promise.reject(new AppError(code))
  const { http } = await buyerServer(fakeGroups(session, { vote }))
  const answer = await http.post('/v1/items/3-1/feedback', { vote: 'up' })
  expect([answer.status, answer.data.code]).toEqual([status, code])
})

it.each([{ standing: 'suspended' }, { deletion: 'waiting' }])(
  'a buyer with %j cannot vote',
  async (fields) => {
    const { http } = await buyerServer(fakeGroups(goodSession(account(fields))))
    const answer = await http.post('/v1/items/3-1/feedback', { vote: 'up' })
    expect([answer.status, answer.data.code]).toEqual([403, 'ACCOUNT_RESTRICTED'])
  },
)
