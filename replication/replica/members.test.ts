/** A client follows its group over real gRPC. The logs of the replicas are made up. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, type TestContext } from 'vitest'
import { AppError } from '../../common/errors.ts'
import type { Member } from '../../common/host-port.ts'
import { memberId } from '../../common/member.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import { knownMembers, rememberMembers } from '../../platform/rpc/members/known-members.ts'
import { createReplicaClient } from '../../platform/rpc/replica-client.ts'
import { startGrpcServer } from '../../platform/rpc/server.ts'
import { type EchoDefinition, echoDefinition, SECRET } from '../../platform/rpc/testing/echo.ts'
import { unary } from '../../platform/rpc/unary.ts'
import { silent as logger } from '../../platform/testing/log.ts'
import { folderForAll, temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { until } from '../../platform/until.ts'
import { systemClock } from '../driver/timers.ts'
import type { GroupStatus } from '../replicated-log.ts'
import { availabilityService } from './availability.ts'
import { membersAtStart, tellMembers, withAdviceToForget } from './members.ts'

const folder = folderForAll()
const secret = SECRET
const clock = {
  ...systemClock,
  every: (_: number, poll: () => void) => systemClock.every(50, poll),
}
const requestLog = createRequestLog(logger)

type Replica = {
  readonly member: Member
  seats: readonly (Member & { readonly role: string })[] | undefined
  /** Without one it still calls itself available, as it does just after it was cut off. */
  hasMajority: boolean
  calls: number
  questions: number
  stop(): Promise<void>
}

function world({ task, onTestFinished }: TestContext) {
  const dataDir = join(folder, task.id)
  const onMachine = (configured: readonly Member[]) => ({
    groupName: 'products',
    configured,
    dataDir,
    secret,
  })

  async function start(id: number, { groupName = 'products', isOld = false } = {}) {
    const state = { seats: [] as Replica['seats'], hasMajority: false, calls: 0, questions: 0 }
    const barrier = async (): Promise<void> => {
      if (!state.hasMajority) throw new AppError('UNAVAILABLE')
    }
    const status = () => ({ self: id, protocolDetails: { configuration: state.seats } }) as never
    const report = () => ({ state: 'AVAILABLE', reason: '', appliedIndex: 0 }) as const
    const group = { ...onMachine([]), groupName, dataDir: join(dataDir, `machine-${id}`) }
    const log = { status, barrier }
    const teller = tellMembers({ group, log, availability: { report }, clock, logger })
    const tell = (tag: string) => {
      state.questions += 1
      return teller.tell(tag)
    }
    const say = async () => {
      state.calls += 1
      await barrier()
      return { heardBy: String(id) }
    }
    const implementation = { Say: unary(say, { requestLog }) }
    const services = [
      { definition: { Say: echoDefinition.Say }, implementation, callers: [] },
      ...(isOld ? [] : [availabilityService({ report }, { tell }, requestLog)]),
    ]
    const server = await startGrpcServer({ host: '127.0.0.1', port: 0, services, secret, logger })
    server.setServing(true)
    const stop = async (): Promise<void> => {
      await server.close(0)
      teller.stop()
    }
    onTestFinished(stop)
    const member = { id: memberId(id), host: '127.0.0.1', port: server.port }
    return Object.assign(state, { member, stop, group })
  }

  function connect(members: readonly Member[], at = dataDir) {
    const options = { members, dataDir: at, group: 'products', secret, logger }
    const client = createReplicaClient<EchoDefinition>({
      ...options,
      serviceDefinition: echoDefinition,
    })
    onTestFinished(() => client.close())
    const say = async (): Promise<string> => {
      const deadline = { atUnixMs: Date.now() + 30_000 }
      return (await client.call('Say', {}, { deadline, idempotent: true })).heardBy
    }
    return { say, close: client.close }
  }

  const hasLearnt = (configured: readonly Member[], replicas: readonly Replica[]) =>
    until(() => {
      const known = knownMembers(onMachine(configured))
      return JSON.stringify(known) === JSON.stringify(replicas.map(({ member }) => member))
    })
  return { start, connect, hasLearnt, onMachine, dataDir }
}

function form(voters: readonly Replica[], joining: readonly Replica[] = []): void {
  const seats = [
    ...joining.map(({ member }) => ({ ...member, role: 'joining' })),
    ...voters.map(({ member }) => ({ ...member, role: 'voter' })),
  ]
  for (const voter of voters) Object.assign(voter, { seats, hasMajority: true })
}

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

  it('takes a new group at the configured address in place of the remembered one', async (context) => {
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

  it('stays with its list if the replicas are too old to tell', async (context) => {
    const { start, connect } = world(context)
    const old = await start(0, { isOld: true })
    old.hasMajority = true
    expect(await connect([old.member]).say()).toBe('0')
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

  // Beside the others, its first answer could miss the head start that remembered members have.
  it('stays with the remembered group if a former member has founded another', {
    concurrent: false,
  }, async (context) => {
    const { start, connect, onMachine } = world(context)
    const [former, present] = [await start(0), await start(1)]
    form([former])
    form([present])
    rememberMembers(onMachine([former.member]), [present.member])
    const { say } = connect([former.member])
    for (let count = 0; count < 20; count += 1) expect(await say()).toBe('1')
    expect(former.calls).toBe(0)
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
