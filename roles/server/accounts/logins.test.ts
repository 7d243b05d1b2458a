import { expect, it, vi } from 'vitest'
import type { Credentials__Output } from '../../../db-customers/api.ts'
import { shopConfig } from '../../config.ts'
import { account, fakeGroups, noOthers } from '../../testing/fake-groups.ts'
import { passwords, roleOptions, testConfig } from '../../testing/role.ts'
import { findLogin } from './logins.ts'

const [email, password] = ['ada@example.com', 'correct horse']
const nobody = { found: false, account: null, passwordHash: '', ...noOthers }
const candidate = async (id: number, given = password) => ({
  account: account({ id }),
  passwordHash: await passwords.hash(given, ''),
})

/** `byEmail`: what the group knows of the address. */
async function logIn(byEmail: Partial<Credentials__Output>) {
  const limits = { attemptsLeft: 3, retryAfterMs: 0, answered: false }
  const groups = fakeGroups({
    getCredentials: async (request) => ({ ...nobody, ...limits, ...(request.email && byEmail) }),
  })
  const [hash, verify] = [vi.fn(passwords.hash), vi.fn(passwords.verify)]
  const options = {
    ...roleOptions('BUYER', groups, testConfig(shopConfig)),
    passwords: { hash, verify },
  }
  const named = { username: email, email, address: '', requestId: '' }
  const checked = await (await findLogin(named, options, { atUnixMs: 0 })).check(password)
  const hashes = hash.mock.calls.length + verify.mock.calls.length
  return { id: checked?.account.id, work: { hashes, calls: groups.calls.length } }
}

it('does the same work whether or not somebody has confirmed the address [A6]', async () => {
  const [unknown, wrong, right] = [
    await logIn({}),
    await logIn({ holders: [await candidate(1, 'another one')] }),
    await logIn({ holders: [await candidate(1)] }),
  ]
  expect([unknown.id, wrong.id, right.id]).toEqual([undefined, undefined, 1])
  expect([wrong.work, right.work]).toEqual([unknown.work, unknown.work])
})

it('checks the password of a sign-up whose hash has another salt or cost [A18]', async () => {
  expect((await logIn({ signedUp: await candidate(2) })).id).toBe(2)
  expect((await logIn({ signedUp: await candidate(2, 'another one') })).id).toBeUndefined()
})
