/** Groups of three replicas compare their rows, and find one whose rows were changed. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from 'pg'
import { beforeAll, describe, expect, it } from 'vitest'
import { silent as logger } from '../../../platform/testing/log.ts'
import { chooseRanges } from '../../../replication/consistency-check/ranges.ts'
import { openPasses } from '../../../replication/consistency-check/stored-progress.ts'
import { GroupAdmin } from '../../../replication/operator/client.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import {
  type OpenedState,
  StateHasher,
} from '../../../replication/consistency-check/state-hasher.ts'
import {
  type CheckObserver,
  hashCommand,
  type PassCursor,
} from '../../../replication/state-machine/group-commands.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import {
  closeSnapshot,
  hashSnapshot,
  type KeyRange,
  openSnapshot,
  stateHash,
} from '../../../replication/state-machine/state-hash.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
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
import { AuditedGroup } from '../../../operations/audit/group.ts'
import { secret, withDeadline } from '../../integration/replicas/replica-fixture.ts'
import { startThree, type ThreeReplicas } from '../../integration/replicas/three-replicas.ts'

/** Rows that no command touches any more. */
const oldRows = `
  INSERT INTO state.pictures (hash, type, bytes) VALUES ('old', 'image/png', convert_to(repeat('x', 9999), 'UTF8'));
  INSERT INTO state.seller_orders (id, purchase_id, state, has_open_return, is_due, lines, postage,
    postage_state, shipments, returns, refunds, refund_count, is_restored, placed_at_ms)
  VALUES (1, 'p', 'shipped', false, false, '[{"name": "Lamp"}]', 0, 'none', '[]', '[]', '[]', 0, false, 1)`
const tampering = {
  products: `
    WITH picture AS (UPDATE state.pictures SET bytes = set_byte(bytes, 5000, 0))
    UPDATE state.seller_orders SET lines = '[{"name": "Lamb"}]'`,
  customers: `UPDATE state.accounts SET name = 'Nobody' WHERE id = 1`,
} as const
const tampered = { products: 'state.pictures, state.seller_orders', customers: 'state.accounts' }
/** The products group has the default, and compares when an operator asks. */
const settings = { products: {}, customers: { GROUP_CHECK_INTERVAL_MS: '2000' } }

describe.each(['products', 'customers'] as const)('replicas of %s', (name) => {
  let three: ThreeReplicas
  beforeAll(async () => {
    three = await startThree(name, settings[name])
    return () => three.remove()
  })

  async function askToCompare(inBackground: boolean): Promise<void> {
    if (name === 'customers') return
    const admin = new GroupAdmin({ group: name, members: three.members, secret })
    const ask = () => admin.compareRows({ inBackground }, withDeadline().deadline)
    await eventually(ask).finally(() => admin.close())
  }

  it('compare their rows again and again under load, and are equal', async () => {
    let writing = true
    const load = (async () => {
      while (writing) await Promise.all([three.write(1), sleep(100)])
    })()
    let position = 0
    for (const inBackground of [true, false, true]) {
      await askToCompare(inBackground)
      await until(async () => {
        const { lastCheck, checkPass } = await three.status(0)
        const isEqual = lastCheck?.outcome === 'settled' && lastCheck.equal.length === 3
        if (!isEqual || lastCheck.position <= position) return false
        position = lastCheck.position
        expect(checkPass?.lastEndedAtMs).toBeGreaterThanOrEqual(lastCheck.orderedAtMs ?? Infinity)
        return true
      })
    }
    writing = false
    await load
    expect([...three.fatal]).toEqual([])
    await withDatabase(three.dataDir, `${name}-0`, (connection) =>
      eventually(async () => {
        const { progress } = await openPasses(connection, { isInSteps: true, logger })
        expect(progress.lastEndedAtMs).toBeGreaterThan(0)
      }),
    )
  })

  // Last, because it leaves only two.
  it('find the one whose rows were changed; only that one stops, and does not start again', async () => {
    await three.write(3)
    await until(async () => (await three.status(0)).lastCheck?.equal.length === 3)
    for (const id of name === 'products' ? [0, 1, 2] : []) {
      await withDatabase(three.dataDir, `${name}-${id}`, (connection) => connection.query(oldRows))
    }
    await withDatabase(three.dataDir, `${name}-2`, async (connection) => {
      // This replica may apply the write a little later than the others.
      const tamper = async () => (await connection.query(tampering[name])).rowCount === 1
      await until(tamper, 'the row is there')
    })
    await askToCompare(true)
    await until(() => three.fatal.size > 0)
    const reason = String(three.fatal.get(2))
    expect(reason).toContain(`majority (${name}-0, ${name}-1)`)
    expect(reason).toContain(`in ${tampered[name]}.`)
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

  it('is taken in steps of bounded size, which reach every row once', async () => {
    const client = await emptiedDatabase(postgres(), 'one')
    await client.query(`
      CREATE SCHEMA state;
      CREATE TABLE state.a_few (id bigint PRIMARY KEY);
      CREATE TABLE state.b_empty (one boolean PRIMARY KEY);
      CREATE TABLE state.orders (id bigint, role text COLLATE "C", lines text, PRIMARY KEY (role, id));
      CREATE TABLE state.pictures (hash text COLLATE "C" PRIMARY KEY, bytes bytea);
      ALTER TABLE state.pictures ALTER bytes SET STORAGE EXTERNAL;
      INSERT INTO state.a_few VALUES (1), (2);
      INSERT INTO state.orders SELECT n, 'it''s ' || n % 2, repeat('x', 900) FROM generate_series(1, 5000) n;
      INSERT INTO state.pictures
        SELECT n, convert_to(repeat('x', 1000000), 'UTF8') FROM generate_series(10, 29) n`)
    const steps: (readonly KeyRange[])[] = []
    let from: PassCursor | undefined
    do {
      const { ranges, next } = await chooseRanges(client, from)
      steps.push(ranges)
      from = next
    } while (from !== undefined)
    const hashSteps = async (): Promise<string[]> => {
      const hashes: string[] = []
      for (const ranges of steps) {
        const snapshot = await openSnapshot(client, ranges)
        hashes.push(Object.entries((await hashSnapshot(snapshot)).hashes).join(' '))
        await closeSnapshot(snapshot)
      }
      return hashes
    }
    const before = await hashSteps()
    expect(before.map((step) => step.replaceAll(/:\w*/g, ''))).toEqual([
      'a_few,2 b_empty,0',
      'orders,2059',
      'orders,2059',
      'orders,882',
      'pictures,17',
      'pictures,3',
    ])
    // The second is a row beyond all that the replica which chose the ranges has.
    for (const [change, step] of [
      [`UPDATE state.orders SET lines = overlay(lines PLACING 'y' FROM 500) WHERE id = 1`, 2],
      [`INSERT INTO state.orders VALUES (1, 'z', '')`, 3],
      [`UPDATE state.pictures SET bytes = set_byte(bytes, 999999, 0) WHERE hash = '29'`, 5],
    ] as const) {
      await client.query(change)
      const after = await hashSteps()
      expect(after.flatMap((hash, at) => (hash === before[at] ? [] : [at]))).toEqual([step])
      before[step] = after[step] ?? ''
    }
    await client.end()
  })

  it('gets past a table that grows faster than a pass reads it', async () => {
    const client = await emptiedDatabase(postgres(), 'one')
    await client.query(`CREATE SCHEMA state;
      CREATE TABLE state.changes (number serial PRIMARY KEY, data text);
      CREATE TABLE state.orders (id integer PRIMARY KEY)`)
    const steps: (readonly KeyRange[])[] = []
    let from: PassCursor | undefined
    do {
      await client.query(
        `INSERT INTO state.changes (data) SELECT repeat('x', 1000) FROM generate_series(1, 3000)`,
      )
      const { ranges, next } = await chooseRanges(client, from)
      steps.push(ranges)
      from = next
    } while (from !== undefined && steps.length < 5)
    expect(steps).toEqual([
      [{ table: 'changes', upTo: ['1893'] }],
      [{ table: 'changes', after: ['1893'], upTo: ['3000'] }],
      [{ table: 'changes', after: ['9000'] }],
      [{ table: 'orders' }],
    ])
    await client.end()
  })

  async function twoConnections(): Promise<[Client, Client]> {
    return [await emptiedDatabase(postgres(), 'one'), await connectTo(postgres(), 'one')]
  }
})
