/**
 * Three products replicas and their supervisor. The disk with the data directory and one replica
 * fills up while clients write. The others continue, the replica says why it is down, and it
 * returns by itself, with the same rows, once there is room.
 */
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, afterEach, describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { createProductsClient, type ProductsClient } from '../../../db-products/api.ts'
import { clusterConfig } from '../../../operations/cluster/config.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { type PlannedProcess, planCluster } from '../../../operations/cluster/plan.ts'
import { probe } from '../../../operations/cluster/processes/readiness.ts'
import { Supervisor } from '../../../operations/cluster/processes/supervisor.ts'
import { loadConfig } from '../../../platform/config.ts'
import { removePostgresData } from '../../../platform/postgres/embedded/embedded-server.ts'
import { silent as logger } from '../../../platform/testing/log.ts'
import { GroupAdmin } from '../../../replication/operator/client.ts'
import { stateHash } from '../../../replication/state-machine/state-hash.ts'
import { secret, withDeadline } from '../../integration/replicas/replica-fixture.ts'
import { mountSmallDisk, testInNamespace } from '../../small-disk.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { until } from '../../../platform/until.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import { need, needs } from '../../../platform/testing/needs.ts'

const victim = 1
const disk = mountSmallDisk()
afterAll(() => disk?.unmount())

/** A client that creates items one after the other. */
class Writer {
  readonly acknowledged: { readonly id: string }[] = []
  readonly failures: unknown[] = []
  /** After each call. */
  restMs = 0
  readonly #client: ProductsClient
  readonly #ended: Promise<void>
  #stopped = false

  constructor(addresses: readonly { host: string; port: number }[], name: string) {
    this.#client = createProductsClient({ members: addresses, secret, logger })
    this.#ended = this.#run(name)
  }

  async stop(): Promise<void> {
    this.#stopped = true
    await this.#ended
    this.#client.close()
  }

  async #run(name: string): Promise<void> {
    for (let at = 0; !this.#stopped; at += 1) {
      const context = { requestId: `${name}-number-${at}`, fingerprint: '', keepForADay: true }
      const price = { amount: 100, currency: 'USD' }
      const item = { sellerId: 7, name: 'Lamp', category: 1, keywords: ['lamp'], quantity: 3 }
      try {
        const request = { context, ...item, condition: 'NEW', price } as const
        const { item: made } = await this.#client.createItem(request, withDeadline())
        this.acknowledged.push({ id: made?.id ?? '' })
      } catch (error) {
        this.failures.push(error)
      }
      if (this.restMs > 0) await sleep(this.restMs)
    }
  }
}

describe(
  'a group in which one disk fills up',
  needs(need('a small disk', disk !== undefined)),
  () => {
    const dataDir = disk?.path ?? ''
    /** On another disk: the other replicas, and the logs. */
    let elsewhere = ''
    let supervisor: Supervisor | undefined
    let writers: Writer[] = []
    let plans: readonly PlannedProcess[] = []
    const members = [0, 1, 2].map((id) => ({ host: '127.0.0.1', port: firstPort + 5 * id }))
    const others = members.filter((_, id) => id !== victim)
    const name = `products-${victim}`

    async function start(): Promise<ClusterDirectory> {
      elsewhere = mkdtempSync(join(tmpdir(), 'agora-full-'))
      // PostgreSQL runs as another user and must be able to enter.
      chmodSync(elsewhere, 0o711)
      for (const folder of ['products-0', 'products-2', 'logs']) {
        mkdirSync(join(elsewhere, folder), { mode: 0o755 })
        symlinkSync(join(elsewhere, folder), join(dataDir, folder))
      }
      const directory = new ClusterDirectory(dataDir)
      directory.create()
      const environment = {
        CLUSTER_SECRET: secret,
        DATA_DIR: dataDir,
        PRODUCT_DBS: members.map(({ host, port }, id) => `${id}-${host}:${port}`).join(','),
      }
      plans = planCluster(loadConfig(clusterConfig, environment)).filter(
        ({ group }) => group === 'products',
      )
      supervisor = new Supervisor({
        directory,
        environment: () => environment,
        say: () => undefined,
        save: (processes) =>
          directory.writeRecord({ supervisorPid: 1, startedAtUnixMs: 1, environment, processes }),
      })
      supervisor.start(plans)
      await until(allReady, 'all are ready')
      return directory
    }

    const isReady = async (id: number): Promise<boolean> => {
      const plan = plans[id]
      return plan !== undefined && (await probe(plan)).ready
    }
    const allReady = async (): Promise<boolean> =>
      (await Promise.all(plans.map((_, id) => isReady(id)))).every(Boolean)

    async function lead(leader: number): Promise<void> {
      const operator = new GroupAdmin({ group: 'products', members, secret })
      try {
        const action = { kind: 'transfer', to: memberId(leader) } as const
        await operator.administer(action, { atUnixMs: Date.now() + 10_000 })
      } finally {
        operator.close()
      }
    }

    async function hashes(id: number): Promise<Readonly<Record<string, string>>> {
      return withDatabase(dataDir, `products-${id}`, stateHash)
    }

    const said = (directory: ClusterDirectory): string =>
      existsSync(directory.logPath(name)) ? readFileSync(directory.logPath(name), 'utf8') : ''

    afterEach(async () => {
      await Promise.all(writers.map((writer) => writer.stop()))
      writers = []
      await supervisor?.stop()
      for (const id of members.keys()) await removePostgresData(join(dataDir, `products-${id}`))
      disk?.free()
      disk?.clear()
      rmSync(elsewhere, { recursive: true, force: true })
    })

    it('the leader stops and says why, the others go on, and it returns', async () => {
      const directory = await start()
      await lead(victim)
      writers = [0, 1, 2, 3].map((at) => new Writer(others, `writer-${at}`))
      const itsOwn = new Writer(members.slice(victim, victim + 1), 'its-own')
      await until(() => writers.every(({ acknowledged }) => acknowledged.length > 20))

      disk?.fill(256)
      await until(() => said(directory).includes('cannot go on: The disk is full'))
      for (const writer of [...writers, itsOwn]) writer.restMs = 100
      // The supervisor waits longer before each start: 0.2 s, 0.4 s, 0.8 s, … 5 s.
      const [restartsBefore, sinceMs] = [restarts(), performance.now()]
      await until(() => restarts() >= restartsBefore + 4, 'it is started again')
      expect(performance.now() - sinceMs).toBeGreaterThan(200 + 400 + 800)
      expect(said(directory)).toMatch(
        /cannot start: The disk is full: \d+ kB free in \S+\/postgres/,
      )
      expect(await isReady(victim)).toBe(false)

      disk?.free()
      await until(() => isReady(victim), 'the replica is back')
      const { pid } = supervisor?.processes()[victim] ?? {}
      await until(() => directory.findProcess(name)?.pid === pid, 'the record is right')
      await Promise.all([...writers, itsOwn].map((writer) => writer.stop()))
      for (const writer of writers) expect(writer.failures).toEqual([])
      await until(async () => {
        const [first, ...more] = await Promise.all([...members.keys()].map(hashes))
        return more.every((other) => JSON.stringify(other) === JSON.stringify(first))
      })
      await expectStored([...writers, itsOwn].flatMap(({ acknowledged }) => acknowledged))
    })

    const restarts = (): number =>
      supervisor?.processes().find((process) => process.name === name)?.restarts ?? 0

    async function expectStored(acknowledged: readonly { readonly id: string }[]): Promise<void> {
      const client = createProductsClient({ members, secret, logger })
      for (let at = 0; at < acknowledged.length; at += 50) {
        const ids = acknowledged.slice(at, at + 50).map(({ id }) => id)
        const { items } = await client.getItems(
          { context: { local: false }, ids },
          withDeadline(10_000),
        )
        expect(items.map(({ id }) => id).sort()).toEqual([...ids].sort())
      }
      client.close()
    }
  },
)

testInNamespace(disk, 'system', 'test/system/faults/full-disk.test.ts')
