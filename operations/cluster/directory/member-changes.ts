/**
 * The changes that `./agora members` has made to the configured members of the groups. It
 * writes them to members.json in the data directory, where `./agora up` reads them.
 */
import { existsSync } from 'node:fs'
import { z } from 'zod'
import { formatMember, type Member, parseHostPort, parseMember } from '../../../common/host-port.ts'
import { type MemberId, memberId } from '../../../common/member.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { refuseForeign } from '../../../platform/private-folder.ts'
import { readJson } from '../../../platform/text-file.ts'
import type { ClusterDirectory } from '../directory.ts'
import type { ReplicaGroup } from '../plan.ts'

/** The new address of a member, or null if it was removed. */
export type MemberChange = string | null
export type MemberChanges = ReadonlyMap<MemberId, MemberChange>

export class MemberChangesError extends Error {
  override readonly name = 'MemberChangesError'
}

/** By the name of the group, and then by id. */
const fileSchema = z.record(
  z.string(),
  z.record(z.string().regex(/^\d{1,9}$/), z.string().nullable()),
)

/** Empty if nothing was ever changed. Throws MemberChangesError if the file cannot be read. */
export function readMemberChanges(
  directory: ClusterDirectory,
  group: ReplicaGroup['name'] = 'products',
): MemberChanges {
  const changes = Object.entries(readChangesFile(directory)[group] ?? {})
  return new Map(changes.map(([id, change]) => [memberId(Number(id)), change]))
}

/** Throws MemberChangesError. */
export function readChangesFile({ memberChanges: path }: ClusterDirectory) {
  if (!existsSync(path)) return {}
  refuseForeign(path)
  try {
    return fileSchema.parse(readJson(path))
  } catch (cause) {
    throw new MemberChangesError(
      `${path} cannot be read. It lists the members of the groups that were added, moved ` +
        'or removed. Repair it, or delete it to return to the configured members.',
      { cause },
    )
  }
}

/** `undefined` returns to the configured address, or to none. */
export function writeMemberChange(
  directory: ClusterDirectory,
  id: MemberId,
  change: MemberChange | undefined,
  group: ReplicaGroup['name'] = 'products',
): void {
  const changes = new Map(readMemberChanges(directory, group))
  if (change === undefined) changes.delete(id)
  else changes.set(id, change)
  const all = {
    ...readChangesFile(directory),
    [group]: Object.fromEntries(changes),
  }
  directory.create()
  writeFileAtomically(directory.memberChanges, `${JSON.stringify(all, undefined, 2)}\n`)
}

/** The members after the changes, by id. */
export function applyMemberChanges(
  configured: readonly Member[],
  changes: MemberChanges,
): Member[] {
  const members = configured.filter(({ id }) => !changes.has(id))
  for (const [id, change] of changes) {
    const address = change === null ? undefined : parseHostPort(change)
    if (address !== undefined) members.push({ id, ...address })
  }
  return members.sort((a, b) => a.id - b.id)
}

/** In the format of CUSTOMER_DBS and PRODUCT_DBS. */
export function formatMembers(members: readonly Member[]): string {
  return members.map(formatMember).join(',')
}

/** Leaves out what is not a member. */
export function parseMembers(list = ''): Member[] {
  return list.split(',').flatMap((text) => parseMember(text) ?? [])
}
