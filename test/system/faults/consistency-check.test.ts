/** Groups of three replicas compare their rows, and find one whose rows were changed. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from 'pg'
import { beforeAll, describe, expect, it } from 'vitest'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import {
  type OpenedState,
  StateHasher,
} from '../../../replication/consistency-check/state-hasher.ts'
import {
  type CheckObserver,
  hashCommand,
} from '../../../replication/state-machine/group-commands.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { stateHash } from '../../../replication/state-machine/state-hash.ts'
import { withDatabase } from '../../../torture/cluster/databases.ts'
import { eventually, until } from '../../../platform/until.ts'
import {
  connectTo,
  emptiedDatabase,
  scratchPostgres,
} from '../../integration/postgres/postgres-fixture.ts'
import {
  application,
  type Body,
  clock,
  command,
  ordered,
} from '../../integration/postgres/state-machine-fixture.ts'
import { AuditedGroup } from '../../../audit-and-recovery/audit/group.ts'
import { secret } from '../../integration/replicas/replica-fixture.ts'
import { startThree, type ThreeReplicas } from '../../integration/replicas/three-replicas.ts'

const tampering = {
  products: 'UPDATE state.items SET quantity = quantity + 1 WHERE serial = 1',
  customers: `UPDATE state.accounts SET name = 'Nobody' WHERE id = 1`,
} as const
const tampered = { products: 'state.items', customers: 'state.accounts' } as const

describe.each(['products', 'customers'] as const)('replicas of %s', (name) => {
  let three: ThreeReplicas
  beforeAll(async () => {
    three = await startThree(name, { GROUP_CHECK_INTERVAL_MS: '2000' })
    return () => three.remove()
  })

  it('compare their rows again and again under load, and are equal', async () => {
    let positions = new Set<number>()
    let writing = true
    const load = (async () => {
      while (writing) await Promise.all([three.write(1), sleep(100)])
    })()
    await until(async () => {
      const { lastCheck } = await three.status(1)
      if (lastCheck?.outcome === 'settled' && lastCheck.equal.length === 3) {
        positions = positions.add(lastCheck.position)
      }
      return positions.size >= 3
    })
    writing = false
    await load
    expect([...three.fatal]).toEqual([])
  })

  // Last, because it leaves only two.
  it('find the one whose rows were changed; only that one stops, and does not start again', async () => {
    await three.write(3)
    await until(async () => (await three.status(0)).lastCheck?.equal.length === 3)
    await withDatabase(three.dataDir, `${name}-2`, async (connection) => {
      // This replica may apply the write a little later than the others.
      const tamper = async () => (await connection.query(tampering[name])).rowCount === 1
      await until(tamper, 'the row is there')
    })
    await until(() => three.fatal.size > 0)
    const reason = String(three.fatal.get(2))
    expect(reason).toContain(`majority (${name}-0, ${name}-1)`)
    expect(reason).toContain(tampered[name])
    expect(reason).toContain(`./agora wipe ${name}-2`)
    expect([...three.fatal.keys()]).toEqual([2])
    // Unlike `differing`, this outlasts the next comparison.
    const found = { equal: [0, 1], diverged: [2] }
    await eventually(async () => {
      expect((await three.status(0)).lastCheck).toMatchObject(found)
    })

    await three.stop(2)
    const engines = { customers: 'replicas', products: 'replicas' } as const
    const config = { engines, clusterSecret: secret }
    const audited = new AuditedGroup({ config }, { kind: name, name, members: three.members })
    await audited
      .read(name === 'products' ? 'items' : 'buyers', ['1'])
      .finally(() => audited.close())
    expect(audited.stoppedAsWrong()).toMatchObject([{ kind: 'replicas', subject: `${name}-2` }])
    await expect(three.start(2)).rejects.toThrow('does not start with this data')
    if (name === 'products') await three.write(1)
  })
})

describe('the hash of a position', () => {
  const postgres = scratchPostgres()

  /** Opens the state like a replica does, and keeps it open. */
  class Watcher implements CheckObserver {
    readonly #hasher: StateHasher
    opened: OpenedState | undefined
    constructor(client: Client) {
      // A pool of this one connection.
      const pool = { connect: async () => Object.assign(client, { release: () => undefined }) }
      this.#hasher = new StateHasher(pool as never)
    }
    async hashOrdered(): Promise<void> {
      // As on a busy machine. A state machine that does not wait for this exposes a later state.
      await sleep(100)
      this.opened = await this.#hasher.open()
    }
    hashesReported(): void {}
  }

  it('belongs to exactly that position, whatever is applied before it is computed', async () => {
    const [client, reader] = await twoConnections()
    const watcher = new Watcher(reader)
    const machine = await SqlStateMachine.open(client, application, watcher)
    const adds = (from: number) =>
      Array.from({ length: 50 }, (_, at) =>
        command({ type: 'add', owner: `owner ${(from + at) % 20}`, amount: from + at }),
      )
    const first = [clock(0, 1_800_000_000_000), ...adds(1), hashCommand(0)]
    await machine.apply(ordered(1, first), { index: 52 as LogIndex, context: undefined })
    for (let batch = 0; batch < 10; batch += 1) {
      const last = 52 + 50 * (batch + 1)
      const upTo = { index: last as LogIndex, context: undefined }
      await machine.apply(ordered(last - 49, adds(100 * batch)), upTo)
    }
    // Another replica, which has applied only the commands up to that position.
    const other = await emptiedDatabase(postgres(), 'other')
    const without = await SqlStateMachine.open(other, application)
    const upTo = { index: 51 as LogIndex, context: undefined }
    await without.apply(ordered(1, first.slice(0, 51)), upTo)
    const expected = await stateHash(other)
    expect((await watcher.opened?.hash())?.hashes).toEqual(expected)
    expect(await stateHash(client)).not.toEqual(expected)
    await Promise.all([client.end(), reader.end(), other.end()])
  })

  it('is refused if the same transaction applies more commands after it', async () => {
    const [client, reader] = await twoConnections()
    const machine = await SqlStateMachine.open<Body>(client, application, new Watcher(reader))
    const commands = [hashCommand(0), command({ type: 'add', owner: 'late', amount: 1 })]
    const upTo = { index: 2 as LogIndex, context: undefined }
    await expect(machine.apply(ordered(1, commands), upTo)).rejects.toThrow('after a hash')
    await Promise.all([client.end(), reader.end()])
  })

  async function twoConnections(): Promise<[Client, Client]> {
    return [await emptiedDatabase(postgres(), 'one'), await connectTo(postgres(), 'one')]
  }
})
