import { expect, it } from 'vitest'
import { CODE_LASTS_MS } from '../../common/email-codes.ts'
import { noteRestoreTime } from '../purchases/lineage.ts'
import { World } from '../world.fixture.ts'

const from = (address: string) => ({ address, limit: 0, windowSeconds: 300 })
const asking = (address: string) =>
  ({ type: 'askForCode', email: 'ada@example.com', client: from(address) }) as const

it('a code expires [A21]', async () => {
  const world = new World()
  const { expiresAtMs } = await world.must<{ expiresAtMs: number }>(asking('10.0.0.1'))
  const tried = (codeId: string) =>
    world.codeOf({ type: 'tryCode', codeId, expiresAtMs, isRight: true })
  world.pass(CODE_LASTS_MS / 1_000 - 1)
  expect(await tried('a')).toBe('ok')
  world.pass(1)
  expect(await tried('b')).toBe('CODE_EXPIRED')
})

it('a restore ends the codes that were sent before it, and no later one [A21]', async () => {
  const world = new World()
  const ask = () => world.must<{ expiresAtMs: number }>(asking('10.0.0.1'))
  const tried = (codeId: string, { expiresAtMs }: { expiresAtMs: number }) =>
    world.codeOf({ type: 'tryCode', codeId, expiresAtMs, isRight: true })
  const earlier = await ask()
  world.pass(60)
  await noteRestoreTime({ atMs: world.nowMs, isCopy: true } as never, world.tables)
  expect([await tried('a', earlier), await tried('b', await ask())]).toEqual(['CODE_EXPIRED', 'ok'])
})

it("one stranger cannot use up a mailbox's codes, and many send it at most 20 a day [A12]", async () => {
  const world = new World()
  const sentTo = async (addressOf: (n: number) => string): Promise<number> => {
    let sent = 0
    for (let n = 0; n < 30; n += 1) sent += Number((await world.apply(asking(addressOf(n)))).ok)
    return sent
  }
  expect(await sentTo(() => 'stranger')).toBe(5)
  expect(await sentTo(() => 'owner')).toBe(5)
  expect(await sentTo((n) => `10.0.0.${n}`)).toBe(0)
  world.pass(3_600)
  expect(await sentTo((n) => `10.0.0.${n}`)).toBe(10)
  world.pass(3_600)
  expect(await sentTo((n) => `10.0.0.${n}`)).toBe(0)
})
