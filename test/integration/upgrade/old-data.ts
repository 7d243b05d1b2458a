/** What the releases have stored. `npm run store-data` adds one (store/). */
import { readdirSync, readFileSync } from 'node:fs'
import type { Client } from 'pg'
import { assetPath } from '../../../platform/assets.ts'
import type { LogIndex, Ordered } from '../../../replication/replicated-log.ts'
import type { Command } from '../../../replication/state-machine/application.ts'
import type { ApiRequest } from '../../../roles/api/http-client.ts'

export const groups = ['customers', 'products'] as const
export type Group = (typeof groups)[number]

const home = 'test/integration/upgrade'

/** Of the stored data, oldest first. */
export const oldVersions: readonly number[] = readdirSync(assetPath(home))
  .flatMap((name) => /^version-(\d+)$/.exec(name)?.slice(1).map(Number) ?? [])
  .sort((a, b) => a - b)

/** People in this data, and the password of all. */
export const oldPeople = {
  seller: 'ann',
  buyer: 'bob',
  // These three from version 14 on.
  shipper: 'cleo',
  recipient: 'dora',
  operator: 'olga',
  // These four from version 20 on.
  respondent: 'emil',
  returner: 'fay',
  baker: 'gus',
  traveller: 'hana',
  // These two from version 24 on.
  grocer: 'ivo',
  neighbour: 'jill@example.com',
  // These two from version 31 on. The customer has no password, and logs in with a code.
  trader: 'kira',
  customer: 'lars@example.com',
  password: 'correct horse battery',
} as const
export type Role = 'seller' | 'buyer'

/** The page of the baker's shop. */
export const oldShopPage = {
  name: 'Old Town Bakery',
  text: 'Sourdough.\n\nFrom a wood-fired oven.',
  place: 'Boulder, Colorado',
  hours: 'Monday to Saturday, 7 to 14',
  email: 'hello@bakery.example',
  phone: '+1 303 555 0142',
  dispatchDays: 2,
  returnPolicy: 'Unopened goods, within 14 days.',
} as const

/** From version 24 on, the till has sold this file. */
export const oldTillOrders = 'order,sku,quantity\nA17,LAMP,1\n'

/** From version 31 on, the trader has imported this file. */
export const oldStockList = 'name,sku,category,price,quantity\nOlive oil,OIL,8,9.00,10\n'

/** From version 9 on, the CLUSTER_SECRET of this data. Request ids are derived from it. */
export const oldSecret = 'the secret of the stored test data, known to all'

/** From version 31 on, this key opens what is in the folder `backups`. */
export const oldKeyFile = assetPath('test/formats/sealed-1/made-up-key.txt')

/** A line of answers.jsonl: a read of the final state, or a write with an idempotency key. */
export type OldAnswer = {
  readonly role: Role
  /** Default: the one that `oldPeople` has for the role. */
  readonly username?: string
  readonly request: ApiRequest
  readonly body: unknown
}

export function oldFile(version: number, name: string): string {
  return assetPath(`${home}/version-${version}/${name}`)
}

function jsonLines<Line>(version: number, name: string): Line[] {
  const lines = readFileSync(oldFile(version, name), 'utf8').trim().split('\n')
  return lines.map((line) => JSON.parse(line))
}

/** Fills an empty database with what replica 0 of a group with one member had stored. */
export async function loadOldData(client: Client, group: Group, version: number): Promise<void> {
  await client.query(readFileSync(oldFile(version, `${group}.sql`), 'utf8'))
}

/** All commands that this replica had applied, in their order. Some share an index. */
export function oldCommands<Body extends { readonly type: string }>(
  group: Group,
  version: number,
): Ordered<Command<Body>>[] {
  return jsonLines<{ index: LogIndex; command: Command<Body> }>(version, `${group}-commands.jsonl`)
}

/** What the servers of this version have answered. */
export function oldAnswers(version: number): OldAnswer[] {
  return jsonLines(version, 'answers.jsonl')
}
