/** A group of three replicas in this process, each with a real PostgreSQL. */
import { randomUUID } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Member } from '../../../common/host-port.ts'
import { memberId } from '../../../common/member.ts'
import {
  type CreateAccountRequest,
  createCustomersClient,
  type CustomersClient,
} from '../../../db-customers/api.ts'
import { customersReplicaConfig } from '../../../db-customers/config.ts'
import { customersReplica } from '../../../db-customers/replica.ts'
import {
  type CreateItemRequest,
  createProductsClient,
  type ProductsClient,
} from '../../../db-products/api.ts'
import { productsReplicaConfig } from '../../../db-products/config.ts'
import { productsReplica } from '../../../db-products/replica.ts'
import { loadConfig } from '../../../platform/config.ts'
import { removePostgresData } from '../../../platform/postgres/embedded/embedded-server.ts'
import { silent as logger } from '../../../platform/testing/log.ts'
import { type Replica, startReplica } from '../../../replication/replica/start.ts'
import type { ReplicaStatus } from '../../../replication/replica/status.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { secret, withDeadline } from './replica-fixture.ts'

const ids = [0, 1, 2]

type Once = { requestId: string; fingerprint: string; keepForADay: boolean }
export type GroupName = 'products' | 'customers'

export class ThreeReplicas {
  readonly name: GroupName
  readonly dataDir: string
  readonly fatal = new Map<number, unknown>()
  readonly #replicas = new Map<number, Replica>()
  readonly #settings: Readonly<Record<string, string>>
  // Clients are kept, because a new connection costs more than a call.
  readonly #askers = new Map<number, ProductsClient | CustomersClient>()
  #products: ProductsClient | undefined
  #customers: CustomersClient | undefined

  constructor(name: GroupName, dataDir: string, settings = {}) {
    this.name = name
    this.dataDir = dataDir
    this.#settings = settings
  }

  get members(): Member[] {
    return ids.map((id) => ({
      id: memberId(id),
      host: '127.0.0.1',
      port: firstPort + 5 * id,
    }))
  }

  async start(id: number): Promise<void> {
    const list = this.members.map(({ id: at, port }) => `${at}-127.0.0.1:${port}`).join(',')
    const environment = {
      CLUSTER_SECRET: secret,
      DATA_DIR: this.dataDir,
      ...this.#settings,
      ...(this.name === 'products' ? { PRODUCT_DBS: list } : { CUSTOMER_DBS: list }),
    }
    const self = this.members[id] as Member
    const onFatal = (error: unknown): void => {
      if (this.fatal.has(id)) return
      this.fatal.set(id, error)
      void this.stop(id)
    }
    const options = { logger, onFatal, clockIntervalMs: 200 }
    const replica =
      this.name === 'products'
        ? await startReplica(
            productsReplica(loadConfig(productsReplicaConfig, environment), self),
            options,
          )
        : await startReplica(
            customersReplica(loadConfig(customersReplicaConfig, environment), self),
            options,
          )
    this.#replicas.set(id, replica)
  }

  async serving(): Promise<void> {
    await Promise.all([...this.#replicas.values()].map(({ serving }) => serving))
  }

  /** May be called again while the replica is stopping. */
  stop(id: number): Promise<void> {
    const replica = this.#replicas.get(id)
    if (replica === undefined) return Promise.resolve()
    return replica.stop().finally(() => {
      if (this.#replicas.get(id) === replica) this.#replicas.delete(id)
    })
  }

  async status(id: number): Promise<ReplicaStatus> {
    const members = [this.members[id] as Member]
    const create = this.name === 'products' ? createProductsClient : createCustomersClient
    const client = this.#askers.get(id) ?? create({ members, secret, logger })
    this.#askers.set(id, client)
    return JSON.parse((await client.getStatus({}, withDeadline())).json) as ReplicaStatus
  }

  async write(count: number): Promise<void> {
    for (let at = 0; at < count; at += 1) {
      const context = { requestId: randomUUID(), fingerprint: '', keepForADay: true }
      if (this.name === 'products') await this.#putUp(context)
      else await this.#register(context)
    }
  }

  async #putUp(context: Once): Promise<void> {
    this.#products ??= createProductsClient({ members: this.members, secret, logger })
    const item: CreateItemRequest = {
      context,
      sellerId: 7,
      name: 'Lamp',
      category: 1,
      keywords: ['lamp'],
      condition: 'NEW',
      price: { amount: 500, currency: 'USD' },
      quantity: 3,
    }
    await this.#products.createItem(item, withDeadline())
  }

  async #register(context: Once): Promise<void> {
    this.#customers ??= createCustomersClient({ members: this.members, secret, logger })
    const username = context.requestId.slice(0, 30)
    const account: CreateAccountRequest = {
      context,
      role: 'BUYER',
      username,
      usernameKey: username,
      name: 'Somebody',
      passwordHash: 'none',
      address: '127.0.0.1',
      limit: 0,
      windowSeconds: 0,
    }
    await this.#customers.createAccount(account, withDeadline())
  }

  async remove(): Promise<void> {
    for (const client of [this.#products, this.#customers, ...this.#askers.values()])
      client?.close()
    await Promise.all(ids.map((id) => this.stop(id)))
    for (const id of ids) await removePostgresData(join(this.dataDir, `${this.name}-${id}`))
    await rm(this.dataDir, { recursive: true, force: true })
  }
}

export async function startThree(
  name: GroupName,
  settings: Readonly<Record<string, string>> = {},
): Promise<ThreeReplicas> {
  const dataDir = await mkdtemp(join(tmpdir(), `agora-three-${name}-`))
  const three = new ThreeReplicas(name, dataDir, settings)
  const starts = ids.map((id) => three.start(id))
  try {
    await Promise.all(starts)
    await three.serving()
    return three
  } catch (error) {
    // One that is still starting would keep its port for the next test.
    await Promise.allSettled(starts)
    await three.remove()
    throw error
  }
}
