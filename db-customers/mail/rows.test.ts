import { expect, it } from 'vitest'
import { MemoryTables } from '../../replication/state-machine/memory-tables.fixture.ts'
import { takeResetLink } from './rows.ts'
import type { SignUpRow } from './tables.ts'

const address = 'a@example.com'
const signedUp = (has_bought: boolean): SignUpRow => ({ buyer_id: 1, address, has_bought })

/** For somebody who asks every five minutes, all day. */
async function linksPerHour(signUp: SignUpRow | undefined, tables = new MemoryTables()) {
  const perHour = Array.from({ length: 24 }, () => 0)
  for (let minute = 0; minute < 24 * 60; minute += 5) {
    const hour = Math.floor(minute / 60)
    if (await takeResetLink({ address, signUp }, tables, minute * 60_000)) {
      perHour[hour] = (perHour[hour] ?? 0) + 1
    }
  }
  return perHour
}

it.each([
  ['is confirmed', undefined],
  ['has orders', signedUp(true)],
])('an account that %s gets few links, but one in each hour [A12]', async (_, signUp) => {
  expect(await linksPerHour(signUp)).toEqual([3, 3, ...Array(22).fill(1)])
})

it('a sign-up alone causes no hourly link [A12]', async () => {
  expect(await linksPerHour(signedUp(false))).toEqual([3, 3, ...Array(22).fill(0)])
})

it("strangers' sign-ups cannot use up the links of the owner [A12]", async () => {
  const tables = new MemoryTables()
  const strangers = { address: 'a+stranger@example.com', signUp: signedUp(false) }
  while (await takeResetLink(strangers, tables, 0));
  expect(await takeResetLink({ address, signUp: undefined }, tables, 0)).toBe(true)
  expect(await takeResetLink({ address, signUp: signedUp(true) }, tables, 0)).toBe(true)
})
