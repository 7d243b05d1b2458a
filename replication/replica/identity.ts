/**
 * Makes sure that a replica continues with its own data, and with the settings that this data was
 * made with. In another currency the same rows would mean other prices.
 *
 * The settings are stored at the first start, and compared at every later one. At its first start
 * a replica also compares them with those of the other replicas. The members are compared only
 * among those that are about to found a group: afterwards its log says who they are.
 */
import type { Client, ClientBase } from 'pg'
import { impliedDecimals } from '../../common/money.ts'
import { decimalsProblem, type ExamplePrice, isInDoubt } from '../../platform/currency-config.ts'
import { GroupAdmin } from '../operator/client.ts'
import type { DataSettings } from '../replicated-log.ts'
import { contradictions, otherMembers, otherSecret, secretDigest } from './data-settings.ts'
import { groupNameOf, type Named, type ReplicaPlan, replicaName } from './plan.ts'

/** The message is for the operator and says what to do. */
export class UnfitData extends Error {
  override readonly name = 'UnfitData'
}

type Stored = DataSettings & {
  /** Such as `customers-0`, or `customers` if all processes of the group share the data. */
  readonly replica: string
  /** See secretDigest(). */
  readonly secret: string
}

const tableSql = `
  CREATE SCHEMA IF NOT EXISTS replica;
  CREATE TABLE IF NOT EXISTS replica.identity (
    one      boolean PRIMARY KEY CHECK (one),
    identity jsonb NOT NULL
  );`

type Plan = Named &
  Pick<ReplicaPlan<never, never>, 'self' | 'members' | 'madeWith' | 'prices' | 'config'>

export class DataIdentity {
  readonly #plan: Plan
  readonly #owner: string
  #isNew = false
  /** After check(): the members that were listed at the first start. */
  founders: DataSettings['members']

  /** `owner`: whose data it is. */
  constructor(plan: Plan, owner = replicaName(plan)) {
    this.#plan = plan
    this.#owner = owner
  }

  /** Call this before anything else reads or changes the database. Throws UnfitData. */
  async check(client: ClientBase): Promise<void> {
    const { madeWith, config } = this.#plan
    const { clusterSecret, clusterSecretChanged } = config
    const own: Stored = {
      replica: this.#owner,
      secret: secretDigest(clusterSecret),
      ...madeWith,
    }
    await client.query(tableSql)
    const { rows } = await client.query('SELECT identity FROM replica.identity')
    const stored: Partial<Stored> | undefined = rows[0]?.identity
    const data = `The data of ${own.replica}`
    if (stored === undefined) {
      this.#isNew = true
      await this.#compareWithOthers()
    } else {
      if (stored.replica !== own.replica) throw new UnfitData(othersData(stored, own))
      const problems = contradictions(data, stored, own)
      if (stored.secret !== own.secret && !clusterSecretChanged) problems.push(otherSecret(data))
      if (problems.length > 0) throw new UnfitData(problems.join(' '))
    }
    this.founders = stored?.members ?? own.members
    if (stored?.currencyDecimals === undefined) await this.#adoptDecimals(client, data, stored)
    await client.query(
      `INSERT INTO replica.identity (one, identity) VALUES (true, $1)
       ON CONFLICT (one) DO UPDATE SET identity = excluded.identity`,
      [JSON.stringify({ ...own, members: this.founders })],
    )
  }

  /**
   * Call this when other replicas can ask this one. If several start for the first time at once,
   * the last of them sees the others. Throws UnfitData.
   */
  async checkAgain(connect: () => Promise<Client>): Promise<void> {
    if (!this.#isNew) return
    try {
      await this.#compareWithOthers()
    } catch (error) {
      // The settings are wrong, so the next start must not be compared with them.
      const client = await connect()
      await client.query('DELETE FROM replica.identity').finally(() => client.end())
      throw error
    }
  }

  /** Data without decimals takes the configured ones, unless that would be a guess. */
  async #adoptDecimals(client: ClientBase, data: string, stored?: DataSettings): Promise<void> {
    const { prices } = this.#plan
    if (prices === undefined || impliedDecimals(prices.config.currency) !== undefined) return
    // Another machine may have been given another answer.
    if (stored !== undefined) await this.#compareWithOthers()
    if (!isInDoubt({}, prices.config)) return
    const example = await examplePrice(client, prices.exampleSql)
    // The oldest data has stored no settings at all, but it has prices.
    if (stored === undefined && example === undefined) return
    throw new UnfitData(decimalsProblem(data, {}, prices.config, example))
  }

  /** Replicas that do not answer are ignored: they will ask this one. */
  async #compareWithOthers(): Promise<void> {
    const { group, self, members, madeWith, prices, config } = this.#plan
    const others = members.filter(({ id }) => id !== self.id)
    const admin = new GroupAdmin({ group, members: others, secret: config.clusterSecret })
    try {
      const reports = (await admin.askAll()).flatMap(({ report }) => report ?? [])
      const tellsMembers = reports.some(({ protocolDetails }) => protocolDetails.configuration)
      for (const report of reports) {
        if (report.madeWith === undefined || report.self === self.id) continue
        const data = `The data of ${groupNameOf(this.#plan)}-${report.self}`
        const [problem] = contradictions(data, report.madeWith, madeWith)
        if (problem !== undefined) throw new UnfitData(problem)
        const ofMembers =
          !tellsMembers && this.#isNew && otherMembers(data, report.madeWith, madeWith)
        if (ofMembers) throw new UnfitData(ofMembers)
        // A new replica is about to get that data.
        const doubt = this.#isNew && prices && decimalsProblem(data, report.madeWith, prices.config)
        if (doubt) throw new UnfitData(doubt)
      }
    } finally {
      admin.close()
    }
  }
}

/** Undefined: there are no tables yet, or no prices. */
async function examplePrice(client: ClientBase, sql?: string): Promise<ExamplePrice | undefined> {
  const { rows } = await client.query(`SELECT to_regnamespace('state') AS found`)
  if (sql === undefined || rows[0].found === null) return undefined
  return (await client.query(sql)).rows[0]
}

function othersData(stored: Partial<Stored>, { replica }: Stored): string {
  return (
    `This is the data of ${stored.replica}, and ${replica} cannot use it. Give it back to ` +
    `${stored.replica}. If ${replica} has no data of its own, start it with an empty directory or database.`
  )
}
