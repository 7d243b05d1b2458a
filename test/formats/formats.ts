/** Each format that Agora stores: its version, and a text that changes when its shape does. */
import { readdirSync, readFileSync } from 'node:fs'
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { detailNames } from '../../common/item-details.ts'
import { memberId } from '../../common/member.ts'
import { pieceSchema, pieceVersion } from '../../operations/backup/changes/piece.ts'
import { formatVersion as backupVersion } from '../../operations/backup/file.ts'
import { pictureSchema, pictureVersion } from '../../operations/backup/pictures/sealed.ts'
import { manifestSchema, sealedVersion } from '../../operations/backup/sealed/archive.ts'
import { directoryVersion } from '../../operations/cluster/directory.ts'
import { customersCalls } from '../../db-customers/calls.ts'
import * as products from '../../db-products/calls.ts'
import { ledgerVersion } from '../../payment-soap/ledger-lines.ts'
import { assetPath } from '../../platform/assets.ts'
import { sessionFileVersion } from '../../platform/terminal/session-file.ts'
import { feedSchemaSql } from '../../replication/feed/feed.ts'
import { identityVersion, withIdentity } from '../../replication/identity/stamp.ts'
import { bindingSchemaSql } from '../../replication/parts/tables.ts'
import type { GroupIdentity } from '../../replication/protocol.ts'
import * as raft from '../../replication/raft/hard-state.ts'
import { asDisk, asTerm } from '../../replication/raft/types.ts'
import { type Calls, shapeOf } from '../../replication/replica/declarations.ts'
import type { LogIndex } from '../../replication/replicated-log.ts'
import * as sequencer from '../../replication/sequencer/log/disk-format.ts'
import type { Incarnation } from '../../replication/sequencer/view.ts'
import { stateSchemaSql } from '../../replication/state-machine/state-tables.ts'
import { stateVersion } from '../../replication/state-machine/versions.ts'
import { encodeEntries } from '../../replication/storage/framing.ts'
import { journalVersion } from '../../seller/till/journal.ts'
import { firstConfiguration, founderDisk } from '../../replication/sequencer/configuration.ts'

type Format = { readonly version: number; readonly shape: readonly string[] }

/** Of both groups, each once. */
export const commands = [
  ...new Set(
    [customersCalls, ...Object.values(products)].flatMap((calls) => Object.values(calls as Calls)),
  ),
].filter((call) => 'type' in call)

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
    disk: founderDisk,
    configuration: firstConfiguration([{ id: memberId(1), host: 'db', port: 6080 }]),
  }),
}

/** By their columns in the table of docs/reference/releases.md. */
export const formats: Readonly<Record<string, Format>> = {
  databases: { version: stateVersion, shape: shapeOfDatabases() },
  Raft: binary(samples.raft, typesIn('replication/raft/hard-state.ts')),
  sequencer: binary(samples.sequencer, [
    ...typesIn('replication/sequencer/log/disk-format.ts'),
    ...typesIn('replication/sequencer/configuration.ts'),
  ]),
  identity: {
    version: identityVersion,
    shape: [
      Buffer.from(withIdentity({ identity: 7 as GroupIdentity, isSealed: true })).toString('hex'),
      ...typesIn('replication/identity/stamp.ts', /^Stored/),
    ],
  },
  log: binary(samples.log, []),
  backup: {
    version: backupVersion,
    shape: [
      ...typesIn('operations/backup/file.ts'),
      ...typesIn('operations/backup/lines.ts', /^Row$/),
    ].sort(),
  },
  sealed: {
    version: sealedVersion,
    shape: [JSON.stringify(z.toJSONSchema(manifestSchema))],
  },
  changes: {
    version: pieceVersion,
    shape: [
      JSON.stringify(z.toJSONSchema(pieceSchema)),
      ...typesIn('operations/backup/changes/piece.ts', /Line$/),
    ],
  },
  picture: { version: pictureVersion, shape: [JSON.stringify(z.toJSONSchema(pictureSchema))] },
  ledger: { version: ledgerVersion, shape: typesIn('payment-soap/records.ts', /^Line|Record$/) },
  till: {
    version: journalVersion,
    shape: [
      ...typesIn('seller/till/books.ts'),
      ...typesIn('seller/till/booked.ts'),
      ...typesIn('seller/till/notices.ts'),
      ...typesIn(
        'common/stores.ts',
        /^(Units|Part|Places|Report|ShelfUnits|Till(Answer|Update|Order|Shelf))$/,
      ),
    ],
  },
  logins: {
    version: sessionFileVersion,
    shape: typesIn('platform/terminal/session-file.ts', /^(Stored|ShownCart)/),
  },
  directory: {
    version: directoryVersion,
    shape: [
      ...typesIn('operations/cluster/directory.ts', /Record$/),
      ...typesIn('operations/cluster/directory/member-changes.ts'),
    ],
  },
}

function binary(sample: Uint8Array, types: readonly string[]): Format {
  return { version: sample[0] ?? 0, shape: [Buffer.from(sample).toString('hex'), ...types] }
}

/** Tables, the values in their JSON columns, stored results, and the fields of all commands. */
function shapeOfDatabases(): string[] {
  const files = ['db-customers', 'db-products']
    .flatMap((folder) =>
      readdirSync(assetPath(folder), { recursive: true }).map((name) => `${folder}/${name}`),
    )
    .sort()
  const named = (pattern: RegExp): string[] => files.filter((path) => pattern.test(path))
  const sql = [
    stateSchemaSql,
    feedSchemaSql,
    bindingSchemaSql,
    ...named(/\/schema\.sql$/).map(read),
  ]
  return [
    ...sql.map((text) => text.replace(/--.*|\s/g, '')),
    // Sorted, so that a type may move to another capability.
    ...named(/\/(tables|outcomes)\.ts$/)
      .flatMap((path) => (path.endsWith('tables.ts') ? tablesIn(path) : typesIn(path)))
      .sort(),
    ...typesIn('replication/state-machine/group-commands.ts', /Body$/),
    ...typesIn('replication/state-machine/application.ts', /^RequestContext$/),
    ...commands
      .flatMap((call) => shapeIn(shapeOf(call, { currency: 'USD' } as never), call.type))
      .sort(),
    ...detailNames,
  ]
}

/**
 * The fields of a request, as `addToCart.quantity`, and the code of each transform that makes a
 * command of them.
 */
function shapeIn(shape: z.core.$ZodType, path: string): string[] {
  const { def } = (shape as z.core.$ZodTypes)._zod
  if (def.type === 'transform') {
    const code = String(def.transform).replace(/\/\*[\s\S]*?\*\/|\/\/.*|__vi\w+/g, '')
    return [`${path}: ${code.match(/\w+/g)?.join(' ')}`]
  }
  if (def.type === 'object') {
    const fields = Object.entries(def.shape).map(
      ([name, inner]) => [`${path}.${name}`, inner] as const,
    )
    return fields.flatMap(([named, inner]) => [named, ...shapeIn(inner, named)])
  }
  // Pipes, arrays, unions and wrappers hold their parts in fields of their own.
  const parts = Object.values(def).flat()
  return parts.flatMap((part) => (part instanceof z.ZodType ? shapeIn(part, path) : []))
}

/** The declarations of the types with such names, without comments and layout. */
function typesIn(path: string, names = /./): string[] {
  const types = typesAmong(codeOf(path), names)
  assert(types.length > 0, `${path} declares what is stored`)
  return types
}

function typesAmong(code: string, names: RegExp): string[] {
  return [...code.matchAll(/^(?:export )?type (\w+)(.*(?:\n[ }>\]].*)*)/gm)]
    .filter(([, name = '']) => names.test(name))
    .map(([, name, rest = '']) => name + rest.replace(/readonly |[\s;,]/g, ''))
    .sort()
}

/** The same for the tables of a file, and for the types of what their columns hold. */
function tablesIn(path: string): string[] {
  const code = codeOf(path)
  const tables = code.match(/defineTable\(\{[\s\S]*?^\}\)/gm) ?? []
  assert(tables.length > 0, `${path} declares tables`)
  const columns = tables.map((table) => table.replace(/readonly |isReadOnce: true|[\s;,]/g, ''))
  return [...columns, ...typesAmong(code, /./).filter((type) => !type.includes('=RowOf<'))]
}

function codeOf(path: string): string {
  return read(path).replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')
}

function read(path: string): string {
  return readFileSync(assetPath(path), 'utf8')
}
