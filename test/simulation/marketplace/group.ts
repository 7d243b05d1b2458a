/**
 * A database group with one member, in memory: the real gRPC service and the real apply code over
 * plain tables, with the outcome of each request id kept. Commands take effect one after the
 * other, in the order in which they arrive. Ordering and PostgreSQL are tested elsewhere.
 */
import { type handleUnaryCall, Metadata, type ServiceDefinition } from '@grpc/grpc-js'
import { assert } from '../../../common/assert.ts'
import type { Deadline } from '../../../common/deadline.ts'
import type { Outcome } from '../../../common/errors.ts'
import * as customers from '../../../db-customers/application.ts'
import { customersCalls } from '../../../db-customers/calls.ts'
import * as products from '../../../db-products/application.ts'
import { services } from '../../../db-products/calls.ts'
import type { Table, TableSession } from '../../../platform/postgres/tables/tables.ts'
import { errorFromStatus } from '../../../platform/rpc/errors.ts'
import type { RpcService } from '../../../platform/rpc/authorization.ts'
import { withDeclaredRefusals } from '../../../replication/replica/declarations.fixture.ts'
import type { ReplicaService, ServiceContext } from '../../../replication/replica/plan.ts'
import type { AppliedResult, Command } from '../../../replication/state-machine/application.ts'
import { MemoryTables } from '../../../replication/state-machine/memory-tables.fixture.ts'
import { groupVersionTable } from '../../../replication/state-machine/state-tables.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'

export type Apply<Body> = (
  body: Body,
  tables: TableSession,
  groupTimeMs: number,
) => Promise<Outcome<unknown>>

export const applyToCustomers = withDeclaredRefusals(customers.apply, customersCalls)
export const applyInGroup = (number: number) =>
  withDeclaredRefusals(products.applyInGroup(number), ...services)
export const applyToProducts = applyInGroup(1)

/** For tests in which the rates do not matter. */
export const saleTerms = { commissionPpm: 125_000, holdMs: 0 }

/** As if all replicas ran this version. Some old commands do more then. */
export function upgrade(tables: TableSession): void {
  tables.put(groupVersionTable, { one: true, version: stateVersion })
}

/** What each query finds, by its name or, in a command, by its SQL. Reads by key need none. */
export type Answers = Readonly<
  Record<string, (tables: MemoryTables, values: readonly unknown[]) => object[]>
>

export type GroupOptions<Body extends { readonly type: string }> = {
  readonly apply: Apply<Body>
  readonly answers?: Answers
  readonly groupTimeMs: () => number
  /**
   * The successful outcomes of the servers' own requests are not kept. They are kept for minutes
   * only, so every step must be idempotent without them. Refusals are kept: a refused reservation
   * leaves no row, so if its refusal were forgotten, a late copy could reserve units for ever.
   */
  readonly forgets?: boolean
  readonly service: (context: ServiceContext<Body>) => ReplicaService
  /** Called after each command that was applied. */
  readonly applied?: (body: Body, outcome: Outcome<unknown>) => void
  readonly complain: (problem: string) => void
}

/** Carries one call to the group, or loses it: see network.ts. */
export type Carry = <T>(deadline: Deadline, effect: () => Promise<T>) => Promise<T>

type Method = { readonly name: string; readonly invoke: (request: unknown) => Promise<unknown> }

/** A run makes thousands of clients of the same services. */
const methodsByService = new WeakMap<RpcService, readonly Method[]>()

function methodsOf(service: RpcService): readonly Method[] {
  const known = methodsByService.get(service)
  if (known !== undefined) return known
  const { definition, implementation } = service
  const methods = Object.entries(definition as ServiceDefinition).map(([name, method]) => {
    const handler = implementation[name] as handleUnaryCall<unknown, unknown>
    const invoke = (request: unknown): Promise<unknown> =>
      new Promise((resolve, reject) => {
        const arrived = {
          request: method.requestDeserialize(method.requestSerialize(request)),
          metadata: new Metadata(),
          getDeadline: () => Number.POSITIVE_INFINITY,
          getPath: () => method.path,
          getAuthContext: () => ({ sslPeerCertificate: { subject: { CN: 'operator' } } }),
        }
        handler(arrived as unknown as Parameters<typeof handler>[0], (error, reply) => {
          if (error) reject(errorFromStatus(error as Parameters<typeof errorFromStatus>[0]))
          else resolve(method.responseDeserialize(method.responseSerialize(reply)))
        })
      })
    return { name: name.charAt(0).toLowerCase() + name.slice(1), invoke }
  })
  methodsByService.set(service, methods)
  return methods
}

export class Group<Body extends { readonly type: string }> {
  readonly tables: MemoryTables = new MemoryTables((sql, values) => ({
    rows: this.#answer(sql, values) as Record<string, unknown>[],
  }))
  readonly #outcomes = new Map<string, Outcome<unknown>>()
  readonly #options: GroupOptions<Body>
  readonly service: ReplicaService

  constructor(options: GroupOptions<Body>) {
    this.#options = options
    const { groupTimeMs, complain } = options
    const context = {
      log: {
        submit: (command: Command<Body>) => this.#once(command),
        barrier: async () => undefined,
      },
      groupTimeMs,
      dateMs: groupTimeMs,
      groupVersion: () => stateVersion,
      databaseWatch: { answer: (work: () => Promise<unknown>) => work() },
      requestLog: {
        writes: () => false,
        of: () => ({
          error: ({ err }: { err: unknown }) => complain(`a bug in a service: ${String(err)}`),
        }),
      },
      reads: {
        rows: {
          find: <Row extends object, Key extends keyof Row & string>(
            table: Table<Row, Key>,
            key: Pick<Row, Key>,
          ) => ({ row: this.tables.find(table, key) }),
        },
        pool: {
          waitingCount: 0,
          query: async ({ name, values }: { name: string; values: readonly unknown[] }) => ({
            rows: this.#answer(name, values),
          }),
        },
      },
    }
    // The service uses the rest of its context only for its status.
    this.service = options.service(context as unknown as ServiceContext<Body>)
  }

  /** One method per rpc. Messages and errors are encoded and decoded as on the wire. */
  clientOver<Client>(carry: Carry, service: RpcService = this.service): Client {
    const client: Record<string, unknown> = {}
    for (const { name, invoke } of methodsOf(service)) {
      client[name] = (request: unknown, { deadline }: { deadline: Deadline }) =>
        carry(deadline, () => invoke(request))
    }
    return client as Client
  }

  /** Applies a command directly, without the network. */
  async apply(body: Body): Promise<Outcome<unknown>> {
    const outcome = await this.#options.apply(body, this.tables, this.#options.groupTimeMs())
    this.#options.applied?.(body, outcome)
    return outcome
  }

  /** Goes back to other rows, without any kept outcome. */
  restore(tables: MemoryTables): void {
    this.tables.copyFrom(tables)
    this.#outcomes.clear()
  }

  #answer(name: string, values: readonly unknown[]): object[] {
    const answer = this.#options.answers?.[name]
    assert(answer !== undefined, `the test knows the answer to the query ${name}`)
    return answer(this.tables, values)
  }

  async #once({ request, body }: Command<Body>): Promise<AppliedResult> {
    const stored = this.#outcomes.get(request.requestId)
    if (stored !== undefined) return { outcome: stored, replayed: true }
    const outcome = await this.apply(body)
    const isForgotten = this.#options.forgets && request.retention === 'brief'
    if (!outcome.ok || !(isForgotten || request.isIdempotent))
      this.#outcomes.set(request.requestId, outcome)
    return { outcome, replayed: false }
  }
}
