/** Processes that apply batches to one database. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import {
  openSharedPostgres,
  type SharedPostgres,
} from '../../../platform/postgres/shared-postgres.ts'
import { ManualClock } from '../../../replication/driver/manual-clock.fixture.ts'
import { SharingMembers } from '../../../replication/shared-database/members.ts'
import { SharedStateMachine } from '../../../replication/shared-database/state-machine.ts'
import { clockCommand } from '../../../replication/state-machine/group-commands.ts'
import { connectTo, Places, urlOf } from '../postgres/postgres-fixture.ts'
import { application, command } from '../postgres/state-machine-fixture.ts'

const places = new Places()
const opened: SharedPostgres[] = []
let server: Postgres

beforeAll(async () => {
  server = await places.scratch()
})
afterAll(async () => {
  for (const one of opened) one.close(new Error('the test is over'))
  await places.clean()
})

/** `aheadMs`: how wrong the clock of its machine is. */
async function open(database: string, id: number, clock: ManualClock, aheadMs = 0) {
  const postgres = await openSharedPostgres({
    url: urlOf(server, database),
    group: 'products',
    runtimeName: `${database}-${id}`,
    signal: AbortSignal.timeout(60_000),
    prepare: async (client, isAlone) => {
      if (isAlone) await SharedStateMachine.prepare(client, application)
      return true
    },
    reads: { size: 1, settings: {} },
  })
  opened.push(postgres)
  const members = new SharingMembers(memberId(id), clock)
  const stateMachine = await SharedStateMachine.open(postgres.writer, application, members)
  return {
    submitClock: async () => {
      const present = members.list().map((member) => member.id)
      const unixMs = clock.nowUnixMs() + aheadMs
      await stateMachine.apply([clockCommand(memberId(id), unixMs, { members: present })])
    },
    add: () => stateMachine.apply([command({ type: 'add', owner: 'a', amount: 1 })]),
    groupTimeMs: () => stateMachine.applied.time.unixMs,
  }
}

it('do not follow one wrong clock, even if it is the first one after an outage', async () => {
  const clock = new ManualClock()
  const right = [await open('outage', 0, clock), await open('outage', 1, clock)]
  for (const one of right) await one.submitClock()
  const wrong = await open('outage', 2, clock, 3_600_000)
  for (let round = 0; round < 3; round += 1) {
    clock.pass(5_000)
    for (const one of [...right, wrong]) await one.submitClock()
  }
  clock.pass(60_000)
  for (let round = 0; round < 2; round += 1) {
    await wrong.submitClock()
    clock.pass(5_000)
  }
  for (const one of right) await one.submitClock()
  await wrong.submitClock()
  expect(wrong.groupTimeMs()).toBe(clock.nowUnixMs())
})

it('wait for each other, whatever isolation the server prefers', async () => {
  const admin = await server.connect('admin')
  await admin.query(`ALTER ROLE agora SET default_transaction_isolation = 'serializable'`)
  await admin.end()
  const clock = new ManualClock()
  const all = await Promise.all([0, 1, 2].map((id) => open('isolation', id, clock)))
  const positions: number[] = []
  for (let round = 0; round < 20; round += 1) {
    const batches = await Promise.all(all.map((one) => one.add()))
    positions.push(...batches.map(({ position }) => position))
  }
  expect(positions.sort((a, b) => a - b)).toEqual(Array.from({ length: 60 }, (_, at) => at + 1))
  const reader = await connectTo(server, 'isolation_products')
  const { rows } = await reader.query(
    `SELECT balance, current_setting('transaction_isolation') AS preferred FROM state.accounts`,
  )
  await reader.end()
  expect(rows).toEqual([{ balance: 60, preferred: 'serializable' }])
})
