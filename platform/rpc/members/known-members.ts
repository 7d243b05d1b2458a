/**
 * What a machine has learnt about the members of the groups: DATA_DIR/known-members.json. It is a
 * cache that all its processes share. If it cannot be read or written, the configured lists remain.
 */
import { createHash } from 'node:crypto'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Logger } from 'pino'
import { z } from 'zod'
import { formatMember, type Member, parseMember } from '../../../common/host-port.ts'
import { writeFileAtomically } from '../../atomic-file.ts'
import { passageMode, refuseForeign } from '../../private-folder.ts'
import { reasonsKeyOf } from '../../secrets/cluster-secret.ts'
import { readJson } from '../../text-file.ts'
import { type PinnedGroup, readPin } from './pin.ts'

export type GroupOnMachine = PinnedGroup & {
  /** CUSTOMER_DBS, or the PRODUCT_DBS of this group. */
  readonly configured: readonly Member[]
  /** CLUSTER_SECRET, or a part of it. */
  readonly secret: string
}

const version = 1
/** Of each group, the latest ones are kept. */
const SEEN_MAX = 128

const memberList = z.array(z.string().refine((text) => parseMember(text) !== undefined))
const entrySchema = z.object({
  cluster: z.string(),
  members: memberList.min(1),
  /** All that were members or were configured. A list that names another one is newer than this. */
  seen: memberList,
})
const fileSchema = z.object({
  version: z.literal(version),
  groups: z.record(z.string(), entrySchema),
})
type Entry = z.infer<typeof entrySchema>

export function knownMembersPath(dataDir: string): string {
  return join(dataDir, 'known-members.json')
}

/** Of the group that this machine calls, whatever its list and its secret are. See pin.ts. */
export function pinnedIdentity(group: PinnedGroup): string | undefined {
  return readPin(group)?.identity ?? undefined
}

/**
 * The members as this machine has last heard of them, joining ones included. Undefined: it knows no
 * more than the configured list, or what it knows is of another cluster or older than the list.
 */
export function knownMembers(group: GroupOnMachine): Member[] | undefined {
  const entry = entryFor(group)
  return entry?.cluster === clusterOf(group.secret) ? membersIn(entry) : undefined
}

/**
 * The configured members, and then the other known ones. An id may come twice. The secret may have
 * been changed, so they may be of another cluster: then no connection to them succeeds.
 */
export function membersToAsk(group: GroupOnMachine): Member[] {
  const entry = entryFor(group)
  const all = [...group.configured, ...(entry === undefined ? [] : membersIn(entry))]
  return [...new Map(all.map((member) => [formatMember(member), member])).values()]
}

/**
 * Writes only what is new, and nothing for a group that has never differed from its list. Of two
 * processes that write at once, one may undo the other's update, so callers repeat this from time
 * to time. Throws the error of the file system.
 */
export function rememberMembers(group: GroupOnMachine, learnt: readonly Member[]): void {
  const { dataDir, groupName } = group
  const groups = readGroups(dataDir)
  const before = groups[groupName]
  const members = learnt.map(formatMember)
  const configured = group.configured.map(formatMember)
  if (before === undefined && String(members) === String(configured)) return
  const isSameGroup =
    before !== undefined &&
    (isNotOlder(before, group) || before.members.some((one) => members.includes(one)))
  const seen = [...new Set([...(isSameGroup ? before.seen : []), ...configured, ...members])]
  const entry: Entry = { cluster: clusterOf(group.secret), members, seen: seen.slice(-SEEN_MAX) }
  if (JSON.stringify(entry) === JSON.stringify(before)) return
  const text = JSON.stringify({ version, groups: { ...groups, [groupName]: entry } }, undefined, 2)
  mkdirSync(dataDir, { recursive: true, mode: passageMode })
  writeFileAtomically(knownMembersPath(dataDir), `${text}\n`)
}

/** Calls rememberMembers() for a process that goes on if that fails. Warns once. */
export class Reminder {
  readonly #group: GroupOnMachine
  readonly #logger: Logger
  #hasWarned = false

  constructor(group: GroupOnMachine, logger: Logger) {
    this.#group = group
    this.#logger = logger
  }

  remember(members: readonly Member[]): void {
    try {
      rememberMembers(this.#group, members)
    } catch (err) {
      if (!this.#hasWarned) this.#logger.warn({ err }, 'cannot store the members of a group')
      this.#hasWarned = true
    }
  }
}

function entryFor(group: GroupOnMachine): Entry | undefined {
  const entry = readGroups(group.dataDir)[group.groupName]
  return entry !== undefined && isNotOlder(entry, group) ? entry : undefined
}

function isNotOlder({ seen }: Entry, { configured }: GroupOnMachine): boolean {
  return configured.every((member) => seen.includes(formatMember(member)))
}

function membersIn({ members }: Entry): Member[] {
  return members.flatMap((text) => parseMember(text) ?? [])
}

function readGroups(dataDir: string): Readonly<Record<string, Entry>> {
  const path = knownMembersPath(dataDir)
  try {
    refuseForeign(path)
    return fileSchema.parse(readJson(path)).groups
  } catch {
    // Missing, damaged, or of another version. The next update replaces it.
    return {}
  }
}

/** The same for all parts of a secret. */
function clusterOf(secret: string): string {
  return createHash('sha256').update(reasonsKeyOf(secret)).digest('hex').slice(0, 16)
}
