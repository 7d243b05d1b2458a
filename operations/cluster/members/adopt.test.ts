/** The command and the warning for a machine that finds another group. Its log is made up. */
import { afterEach, expect, it, type TestContext, vi } from 'vitest'
import { knownMembers, pinnedIdentity } from '../../../platform/rpc/members/known-members.ts'
import { pinFirst } from '../../../platform/rpc/members/pin.ts'
import { secretFor } from '../../../platform/secrets/cluster-secret.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { form, worldIn } from '../../../replication/replica/members.fixture.ts'
import type { ClusterConfig } from '../config.ts'
import { otherGroups } from '../status/other-group.ts'
import { adoptGroup } from './adopt.ts'

const folder = folderForAll()
const [own, other] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb']

afterEach(() => void vi.restoreAllMocks())

/** A machine of seller servers that lists two groups of one, and has pinned the first. */
async function twoGroups(context: TestContext) {
  const { start, onMachine } = worldIn(folder, context)
  const first = Object.assign(await start(0), { identity: own })
  const second = Object.assign(await start(1), { identity: other })
  for (const replica of [first, second]) form([replica])
  const listed = onMachine([first.member, second.member])
  const machine = { ...listed, secret: secretFor('sellers', listed.secret) }
  pinFirst(machine, own)
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  const adopt = async (wanted?: string) => {
    stderr.mockClear()
    const code = await adoptGroup(
      machine,
      { kind: 'products', name: 'products' },
      wanted,
      async () => undefined,
    )
    const said = stderr.mock.calls.map(([text]) => text).join('')
    return { code, said, pinned: pinnedIdentity(machine) }
  }
  const { dataDir, secret: clusterSecret, configured } = machine
  const config = { dataDir, clusterSecret, customerDbs: [], productGroups: [configured] }
  const warnings = () => otherGroups([], { config: config as unknown as ClusterConfig })
  return { first, second, start, machine, adopt, warnings }
}

it('changes nothing unless it is clear which group is meant', async (context) => {
  const { first, second, adopt } = await twoGroups(context)
  const said = expect.stringMatching(`(?=[^]*${own} at 0-)[^]*${other} at 1-`)
  expect(await adopt()).toEqual({ code: 1, said, pinned: own })
  expect(await adopt('cccccccccccc')).toEqual({ code: 4, said, pinned: own })
  for (const replica of [first, second]) replica.hasMajority = false
  expect(await adopt()).toMatchObject({ code: 7, pinned: own })
})

it('does not leave a group that only lacks a majority', async (context) => {
  const { first, adopt } = await twoGroups(context)
  first.hasMajority = false
  const said = expect.stringContaining(`The group ${own} is not gone`)
  expect(await adopt(other)).toEqual({ code: 5, said, pinned: own })
})

it('moves to the group that is named, and says how to go back', async (context) => {
  const { second, machine, adopt } = await twoGroups(context)
  const said = expect.stringContaining(`To go back: ./agora members products adopt ${own}`)
  expect(await adopt(other)).toEqual({ code: 0, said, pinned: other })
  expect(knownMembers(machine)).toEqual([second.member])
  expect(await adopt(own)).toMatchObject({ code: 0, pinned: own })
})

it('is advised while only another group answers', async (context) => {
  const { first, adopt, warnings } = await twoGroups(context)
  expect(await warnings()).toEqual([])
  await first.stop()
  const advice = expect.stringContaining(`./agora members products adopt ${other}`)
  expect(await warnings()).toEqual([{ group: 'products', found: expect.any(String), advice }])
  expect(await adopt()).toMatchObject({ code: 0, pinned: other })
  expect(await warnings()).toEqual([])
})

it('moves to processes that share a PostgreSQL, which have no identity', async (context) => {
  const { first, second, start, adopt } = await twoGroups(context)
  for (const replica of [first, second]) await replica.stop()
  await start(1, { isShared: true, port: second.member.port })
  expect(await adopt()).toMatchObject({ code: 0, pinned: undefined })
})
