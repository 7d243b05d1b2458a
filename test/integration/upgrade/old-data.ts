/** Databases that older versions of Agora wrote, and the commands that led to them. */
import { readFileSync } from 'node:fs'
import type { Client } from 'pg'
import { assetPath } from '../../../platform/assets.ts'
import type { LogIndex, Ordered } from '../../../replication/replicated-log.ts'
import type { Command } from '../../../replication/state-machine/application.ts'

export type Group = 'customers' | 'products'

/** Of the stored data. */
export const oldVersions = [1, 2, 3, 4, 5, 6, 7, 8] as const
export type OldVersion = (typeof oldVersions)[number]

/** People in this data, and the password of all. */
export const oldPeople = { seller: 'ann', buyer: 'bob', password: 'correct horse battery' } as const

const stored = (version: OldVersion, file: string): string =>
  readFileSync(assetPath(`test/integration/upgrade/version-${version}/${file}`), 'utf8')

/** Fills an empty database with what replica 0 of a group with one member had stored. */
export async function loadOldData(
  client: Client,
  group: Group,
  version: OldVersion,
): Promise<void> {
  await client.query(stored(version, `${group}.sql`))
}

/** All commands that this replica had applied, in their order. */
export function oldCommands<Body extends { readonly type: string }>(
  group: Group,
  version: OldVersion,
): Ordered<Command<Body>>[] {
  const lines = stored(version, `${group}-commands.jsonl`).trim().split('\n')
  return lines.map((line) => {
    const { index, command } = JSON.parse(line) as { index: number; command: Command<Body> }
    return { index: index as LogIndex, command }
  })
}
