/** A client follows its group over real gRPC. The logs of the replicas are made up. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, type TestContext } from 'vitest'
import type { Member } from '../../common/host-port.ts'
import { memberId } from '../../common/member.ts'
import { knownMembers, rememberMembers } from '../../platform/rpc/members/known-members.ts'
import { SECRET as secret } from '../../platform/rpc/testing/echo.ts'
import { silent as logger } from '../../platform/testing/log.ts'
import { folderForAll, temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { until } from '../../platform/until.ts'
import type { GroupStatus } from '../replicated-log.ts'
import { clock, form, type Replica, worldIn } from './members.fixture.ts'
import { membersAtStart, tellMembers, withAdviceToForget } from './members.ts'

const folder = folderForAll()
const world = (context: TestContext) => worldIn(folder, context)

describe.concurrent('a client', () => {
  it('follows while idle from one member to five others, and after a restart', async (context) => {
    const { start, connect, hasLearnt } = world(context)
    const first = await start(0)
    const members: Replica[] = [first]
    form(members)
    const idle = connect([first.member])
    for (let id = 1; id < 10; id += 1) {
      members.push(await start(id))
      const removed = members.length > 5 ? members.shift() : undefined
      form(members)
      await removed?.stop()
      await hasLearnt([first.member], members)
    }
    expect(await idle.say()).toMatch(/[5-9]/)
    idle.close()
    expect(await connect([first.member]).say()).toMatch(/[5-9]/)
  })

  it('calls no joining member, and sends no question with a call', async (context) => {
    const { start, connect, hasLearnt } = world(context)
    const [joiner, voter] = [await start(0), await start(1)]
    form([voter], [joiner])
    const { say } = connect([voter.member])
    await hasLearnt([voter.member], [joiner, voter])
    for (let count = 0; count < 50; count += 1) await say()
    expect(joiner.calls).toBe(0)
    expect(voter.questions).toBeLessThan(50)
  })

  it('takes a removed member’s word only for whom to ask', async (context) => {
    const { start, connect, hasLearnt } = world(context)
    const [removed, stays, added] = [await start(0), await start(1), await start(2)]
    form([removed, stays])
    removed.hasMajority = false
    form([stays, added])
    const { say } = connect([removed.member])
    expect(await say()).toMatch(/[12]/)
    await hasLearnt([removed.member], [stays, added])
    const callsBefore = removed.calls
    stays.hasMajority = false
    expect(await say()).toBe('2')
    expect(removed.calls).toBe(callsBefore)
  })

  it('takes a listed group without an identity in place of the remembered one', async (context) => {
    const { start, connect, hasLearnt, onMachine } = world(context)
    const [restored, earlier] = [await start(0), await start(1)]
    form([restored])
    form([earlier])
    rememberMembers(onMachine([restored.member]), [earlier.member])
    await earlier.stop()
    const { say } = connect([restored.member])
    await hasLearnt([restored.member], [restored])
    expect(await say()).toBe('0')
  })

  it('stays with the remembered group if a former member has founded another', async (context) => {
    const { start, connect, onMachine } = world(context)
    const [former, present] = [await start(0), await start(1)]
    former.identity = 'aaaaaaaaaaaa'
    form([former])
    rememberMembers(onMachine([former.member]), [present.member])
    const { say } = connect([former.member])
    // The remembered member is slow, so the former one answers first.
    await until(() => former.questions >= 2)
    form([present])
    for (let count = 0; count < 20; count += 1) expect(await say()).toBe('1')
    expect(former.calls).toBe(0)
  })

  it('does not believe a replica of another group at a former address', async (context) => {
    const { start, connect, hasLearnt, onMachine } = world(context)
    const [stranger, member] = [await start(0, { groupName: 'products2' }), await start(1)]
    form([stranger])
    form([member])
    rememberMembers(onMachine([stranger.member]), [stranger.member, member.member])
    connect([stranger.member])
    await hasLearnt([stranger.member], [member])
  })

  it('keeps an address of its own at which a member answers', async (context) => {
    const { start, connect, hasLearnt } = world(context)
    const [replica, gone] = [await start(0), await start(0)]
    await gone.stop()
    form([replica])
    replica.seats = [{ ...gone.member, role: 'voter' }]
    const { say } = connect([replica.member])
    await hasLearnt([replica.member], [gone])
    await until(() => replica.questions >= 3)
    expect(await say()).toBe('0')
  })

  it('follows a member that has moved', async (context) => {
    const { start, connect } = world(context)
    const [before, other, after] = [await start(0), await start(1), await start(0)]
    form([before, other])
    const { say } = connect([before.member, other.member])
    await say()
    before.hasMajority = false
    form([after, other])
    await until(async () => (await say()) === '0' && after.calls > 0)
  })

  it('follows although its machine cannot remember', async (context) => {
    const { start, connect, dataDir } = world(context)
    const [first, second] = [await start(0), await start(1)]
    form([first, second])
    mkdirSync(dataDir, { recursive: true })
    writeFileSync(join(dataDir, 'file'), '')
    const { say } = connect([first.member], join(dataDir, 'file'))
    await until(() => first.questions >= 2)
    await first.stop()
    expect(await say()).toBe('1')
  })
})

describe('a replica', () => {
  const at = (id: number, host = 'db'): Member => ({ id: memberId(id), host, port: 6_000 + id })

  it('lets its machine remember the members, once a majority has confirmed them', async (context) => {
    const { start } = world(context)
    const [cutOff, replica] = [await start(0), await start(1)]
    form([cutOff, replica])
    cutOff.hasMajority = false
    await until(() => knownMembers(replica.group) !== undefined)
    expect(knownMembers(replica.group)).toEqual([cutOff.member, replica.member])
    expect(knownMembers(cutOff.group)).toBeUndefined()
  })

  it('tells that a shared database has no seats', async () => {
    const group = { groupName: 'products', configured: [], dataDir: folder, secret }
    const log = { status: () => ({ protocolDetails: {} }) } as never
    const { tell } = tellMembers({ group, log, availability: {} as never, clock, logger })
    expect(await tell('')).toMatchObject({ state: 'NO_SEATS', seats: [] })
  })

  it('starts with the remembered members if its list would found a new group', () => {
    const dataDir = temporaryFolder()
    const group = { groupName: 'products', configured: [at(0)], dataDir, secret }
    expect(membersAtStart(group, at(0))).toBe(group.configured)
    rememberMembers(group, [at(1), at(2)])
    expect(membersAtStart(group, at(0))).toEqual([at(0), at(1), at(2)])
    const status = { reason: 'No answer.', protocolDetails: { configuration: null } }
    const { reason } = withAdviceToForget(status as unknown as GroupStatus, dataDir)
    expect(reason).toMatch(/^No answer\. .*known-members\.json\. Only to found a new/)
    rememberMembers(group, [at(0, 'new')])
    expect(membersAtStart(group, at(0))).toMatch(/^The products group has moved to 0-new:6000\./)
  })

  it('prefers the addresses of a complete list while it has its data', () => {
    const dataDir = temporaryFolder()
    const group = { groupName: 'products', configured: [at(0), at(1)], dataDir, secret }
    rememberMembers(group, [at(0), at(1, 'new')])
    expect(membersAtStart(group, at(0))).toEqual([at(0), at(1, 'new')])
    mkdirSync(join(dataDir, 'products-0'))
    expect(membersAtStart(group, at(0))).toBe(group.configured)
  })
})
