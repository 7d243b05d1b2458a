/** Each format that Agora stores: its version, and a text that changes when its shape does. */
import { readdirSync, readFileSync } from 'node:fs'
import { z } from 'zod'
import { assert } from '../../../common/assert.ts'
import { detailNames } from '../../../common/item-details.ts'
import { memberId } from '../../../common/member.ts'
import { formatVersion as backupVersion } from '../../../operator/backup/file.ts'
import { directoryVersion } from '../../../cluster/directory.ts'
import { ledgerVersion } from '../../../payment-soap/ledger.ts'
import { assetPath } from '../../../platform/assets.ts'
import { sessionFileVersion } from '../../../platform/terminal/session-file.ts'
import { feedSchemaSql } from '../../../replication/feed/feed.ts'
import * as raft from '../../../replication/raft/hard-state.ts'
import { asDisk, asTerm } from '../../../replication/raft/types.ts'
import { type Calls, shapeOf } from '../../../replication/replica/declarations.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import * as sequencer from '../../../replication/sequencer/log/disk-format.ts'
import type { Incarnation } from '../../../replication/sequencer/view.ts'
import { stateSchemaSql } from '../../../replication/state-machine/state-tables.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { encodeEntries } from '../../../replication/storage/framing.ts'
import { journalVersion } from '../../../till/journal.ts'

type Format = { readonly version: number; readonly shape: readonly string[] }

/** The first byte of each is its version. */
export const samples = {
  log: encodeEntries([{ index: 7 as LogIndex, bytes: Uint8Array.of(1, 2, 3) }]),
  raft: raft.encodeHardState({
    disk: asDisk(5),
    term: asTerm(3),
    votedFor: memberId(2),
    founding: undefined,
  }),
  sequencer: sequencer.encodeHardState({
    incarnation: 9 as Incarnation,
    promised: undefined,
    installed: undefined,
    isRecovering: true,
    fenced: new Map([[memberId(1), 4 as Incarnation]]),
  }),
}

/** By their columns in the table of docs/operating/upgrade.md. */
export const formats: Readonly<Record<string, Format>> = {
  databases: { version: stateVersion, shape: await shapeOfDatabases() },
  Raft: binary(samples.raft, typesIn('replication/raft/hard-state.ts')),
  sequencer: binary(samples.sequencer, typesIn('replication/sequencer/log/disk-format.ts')),
  log: binary(samples.log, []),
  backup: {
    version: backupVersion,
    shape: [
      ...typesIn('operator/backup/file.ts'),
      ...typesIn('operator/backup/lines.ts', /^Row$/),
    ].sort(),
  },
  ledger: { version: ledgerVersion, shape: typesIn('payment-soap/records.ts', /^Line|Record$/) },
  till: {
    version: journalVersion,
    shape: [
      ...typesIn('till/books.ts'),
      ...typesIn('common/stores.ts', /^(Units|Report|ShelfUnits|Till(Answer|News|Order|Shelf))$/),
    ],
  },
  logins: {
    version: sessionFileVersion,
    shape: typesIn('platform/terminal/session-file.ts', /^(Stored|ShownCart)/),
  },
  directory: {
    version: directoryVersion,
    shape: [...typesIn('cluster/directory.ts', /Record$/), ...typesIn('cluster/member-changes.ts')],
  },
}

function binary(sample: Uint8Array, types: readonly string[]): Format {
  return { version: sample[0] ?? 0, shape: [Buffer.from(sample).toString('hex'), ...types] }
}

/** Tables, the values in their JSON columns, stored results, and the fields of all commands. */
async function shapeOfDatabases(): Promise<string[]> {
  const files = ['db-customers', 'db-products']
    .flatMap((folder) =>
      readdirSync(assetPath(folder), { recursive: true }).map((name) => `${folder}/${name}`),
    )
    .sort()
  const named = (pattern: RegExp): string[] => files.filter((path) => pattern.test(path))
  const sql = [stateSchemaSql, feedSchemaSql, ...named(/\/schema\.sql$/).map(read)]
  const groups = await Promise.all(
    named(/^db-\w+\/calls\.ts$/).map((path) => import(assetPath(path))),
  )
  return [
    ...sql.map((text) => text.replace(/--.*|\s/g, '')),
    // Sorted, so that a type may move to another capability.
    ...named(/\/(tables|outcomes)\.ts$/)
      .flatMap((path) => typesIn(path))
      .sort(),
    ...typesIn('replication/state-machine/group-commands.ts', /Body$/),
    ...typesIn('replication/state-machine/application.ts', /^RequestContext$/),
    ...[
      ...new Set(groups.flatMap((group) => Object.values<Calls>(group).flatMap(declaredIn))),
    ].sort(),
    ...detailNames,
  ]
}

/** As `addToCart.quantity`. */
function declaredIn(calls: Calls): string[] {
  return Object.values(calls).flatMap((call) => {
    if (!('type' in call)) return []
    return stagesOf(shapeOf(call, { currency: 'USD' } as never)).flatMap((stage) =>
      fieldsIn(z.toJSONSchema(stage, { io: 'input', unrepresentable: 'any' }), call.type),
    )
  })
}

/** A command that is sent as JSON in a string has its fields only in a later stage of its shape. */
function stagesOf(shape: z.core.$ZodType): z.core.$ZodType[] {
  if (shape instanceof z.ZodPipe) return [shape.in, shape.out].flatMap(stagesOf)
  return shape instanceof z.ZodTransform ? [] : [shape]
}

function fieldsIn(schema: unknown, path: string): string[] {
  const { properties = {}, items, anyOf = [], oneOf = [], allOf = [] } = Object(schema)
  return [
    path,
    ...Object.entries(properties).flatMap(([name, inner]) => fieldsIn(inner, `${path}.${name}`)),
    ...[items ?? [], anyOf, oneOf, allOf].flat().flatMap((inner) => fieldsIn(inner, path)),
  ]
}

/** The declarations of the types with such names, without comments and layout. */
function typesIn(path: string, names = /./): string[] {
  const code = read(path).replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')
  const types = [...code.matchAll(/^(?:export )?type (\w+)(.*(?:\n[ }>\]].*)*)/gm)]
    .filter(([, name = '']) => names.test(name))
    .map(([, name, rest = '']) => name + rest.replace(/readonly |[\s;,]/g, ''))
  assert(types.length > 0, `${path} declares what is stored`)
  return types.sort()
}

function read(path: string): string {
  return readFileSync(assetPath(path), 'utf8')
}
