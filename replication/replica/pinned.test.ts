/** A client that has pinned its group meets replicas of another one. Their logs are made up. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pino } from 'pino'
import { describe, expect, it, type TestContext } from 'vitest'
import { RpcClient } from '../../platform/rpc/client.ts'
import {
  knownMembers,
  pinnedIdentity,
  rememberMembers,
} from '../../platform/rpc/members/known-members.ts'
import { movePin, pinFirst } from '../../platform/rpc/members/pin.ts'
import { echoDefinition, SECRET as secret } from '../../platform/rpc/testing/echo.ts'
import { folderForAll } from '../../platform/testing/temporary-folder.ts'
import { until } from '../../platform/until.ts'
import { form, type Replica, worldIn } from './members.fixture.ts'

const folder = folderForAll()
const [own, other] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb']

function world(context: TestContext) {
  const made = worldIn(folder, context)
  /** Starts a group of one. */
  const found = async (id: number, identity: string | undefined, port = 0) => {
    const replica = Object.assign(await made.start(id, { port }), { identity })
    form([replica])
    return replica
  }
  const lines: string[] = []
  const logger = pino({ level: 'error' }, { write: (line) => lines.push(line) })
  return { ...made, found, lines, logger, machine: made.onMachine([]) }
}

/** Calls until `stranger` was asked twice, so the client has had the time to believe it. */
async function expectRefused(say: (withinMs: number) => Promise<string>, stranger: Replica) {
  await until(async () => {
    await expect(say(300)).rejects.toThrow()
    return stranger.questions >= 2
  })
  expect(stranger.calls).toBe(0)
}

describe.concurrent('a client', () => {
  it('pins a group that has never changed, as soon as it has an identity', async (context) => {
    const { found, connect, machine } = world(context)
    const replica = await found(0, undefined)
    const { say } = connect([replica.member])
    expect(await say()).toBe('0')
    await until(() => replica.questions >= 2)
    replica.identity = own
    await until(async () => (await say()) === '0' && pinnedIdentity(machine) === own)
    expect(await say()).toBe('0')
  })

  it('pins nothing that no majority has confirmed', async (context) => {
    const { found, connect, machine } = world(context)
    const stale = Object.assign(await found(0, other), { hasMajority: false })
    connect([stale.member])
    await until(() => stale.questions >= 2)
    expect(pinnedIdentity(machine)).toBeUndefined()
  })

  it.for([other, undefined])(
    'never calls a group with the identity %s, from its start on',
    async (identity, context) => {
      const { found, connect, machine, dataDir, lines, logger } = world(context)
      pinFirst(machine, own)
      const stranger = await found(0, identity)
      await expectRefused(connect([stranger.member], dataDir, logger).say, stranger)
      await until(() => lines.length > 0)
      const advice = `./agora members products adopt ${identity ?? ''}`.trim()
      expect(lines).toEqual([expect.stringContaining(`${advice}"`)])
      expect(pinnedIdentity(machine)).toBe(own)
    },
  )

  it('goes on to another member if a stranger takes over an address', async (context) => {
    const { found, connect, machine } = world(context)
    const [first, second] = [await found(0, own), await found(1, own)]
    form([first, second])
    const { say } = connect([first.member, second.member])
    await until(() => pinnedIdentity(machine) === own)
    await first.stop()
    const stranger = await found(0, other, first.member.port)
    for (let count = 0; count < 20; count += 1) expect(await say()).toBe('1')
    await second.stop()
    await expectRefused(say, stranger)
  })

  it('holds its pin although its machine cannot store it', async (context) => {
    const { found, connect, dataDir } = world(context)
    mkdirSync(dataDir, { recursive: true })
    writeFileSync(join(dataDir, 'file'), '')
    const first = await found(0, own)
    const { say } = connect([first.member], join(dataDir, 'file'))
    await until(() => first.questions >= 2)
    await first.stop()
    await expectRefused(say, await found(0, other, first.member.port))
  })

  it('follows the operator to a group that its list does not name, and back', async (context) => {
    const { found, connect, machine } = world(context)
    const [first, restored] = [await found(0, own), await found(1, other)]
    const { say } = connect([first.member])
    await until(() => pinnedIdentity(machine) === own)
    movePin(machine, other, [restored.member])
    await until(async () => (await say()) === '1')
    movePin(machine, own, [first.member])
    await until(async () => (await say()) === '0')
  })
})

describe('a replica', () => {
  it('pins its group on its machine', async (context) => {
    const replica = await world(context).found(0, own)
    await until(() => pinnedIdentity(replica.group) === own)
  })

  it('of another group leaves what its machine knows, until it is adopted', async (context) => {
    const replica = await world(context).start(0)
    const moved = { ...replica.member, host: 'db-2' }
    pinFirst(replica.group, own)
    rememberMembers(replica.group, [moved])
    replica.identity = other
    form([replica])
    await until(() => replica.barriers > 0)
    expect([pinnedIdentity(replica.group), knownMembers(replica.group)]).toEqual([own, [moved]])
    movePin(replica.group, other, [])
    await until(() => knownMembers(replica.group)?.[0]?.host === replica.member.host)
  })

  it('runs no pinned call if it is of another group', async (context) => {
    const { found } = world(context)
    const say = async ({ member }: Replica, pinned: string | undefined) => {
      const client = new RpcClient(member, { group: 'products', secret }, pinned)
      const deadline = { atUnixMs: Date.now() + 30_000 }
      return await client.call(echoDefinition.Say, {}, deadline).finally(() => client.close())
    }
    const stranger = await found(0, other)
    const refusal = { code: 'UNAVAILABLE', definite: true, message: expect.stringContaining(own) }
    await expect(say(stranger, own)).rejects.toMatchObject(refusal)
    expect(stranger.calls).toBe(0)
    await say(stranger, undefined)
    expect(await say(stranger, other)).toMatchObject({ heardBy: '0' })
  })
})
