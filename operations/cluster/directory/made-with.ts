/**
 * What the data of a directory was made with. `./agora up` continues with the same groups and the
 * same currency.
 */
import { existsSync, lstatSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { type MemberId, memberId } from '../../../common/member.ts'
import { groupNumbers, productGroupName, SLOTS } from '../../../common/product-groups.ts'
import type { ClusterDirectory } from '../directory.ts'
import { applyMemberChanges, parseMembers, readMemberChanges } from './member-changes.ts'
import { type ClusterShape, localAddresses, membersVariable, type ReplicaGroup } from '../plan.ts'

export type MadeWith = {
  /** What `up` starts if it is not told anything else. */
  readonly shape: Partial<ClusterShape>
  readonly members: Readonly<Partial<Record<ReplicaGroup['name'], readonly MemberId[]>>>
  /** Undefined: an older version has not recorded it, or cluster.json was deleted. */
  readonly currency: string | undefined
  readonly secretDigest: string | undefined
}

/** Undefined: there is no data. */
export function madeWith(directory: ClusterDirectory): MadeWith | undefined {
  const folders = existsSync(directory.path) ? readdirSync(directory.path) : []
  // The folder of a replica may be a disk of its own, which is there before and after the data.
  const hasData = (name: string): boolean =>
    lstatSync(join(directory.path, name, 'postgres'), { throwIfNoEntry: false }) !== undefined
  const idsIn = (group: string): number[] =>
    folders
      .filter((name) => name.startsWith(`${group}-`) && hasData(name))
      .flatMap((name) => new RegExp(`^${group}-(\\d+)$`).exec(name)?.[1] ?? [])
      .map(Number)
  if (idsIn('customers').length + idsIn('products').length === 0) return undefined
  const record = directory.readRecord()
  const recorded = record?.environment ?? {}
  const membersOf = (group: ReplicaGroup['name']): MemberId[] => {
    const listed = parseMembers(recorded[membersVariable(group)])
    const changes = readMemberChanges(directory, group)
    // Without a record, the folders tell who the members are.
    const folders = idsIn(group)
      .map(memberId)
      .filter((id) => !changes.has(id))
    const found = group === 'customers' ? foundersAmong(folders) : folders
    const members = listed.length > 0 ? listed : found.map((id) => ({ id, host: '', port: 0 }))
    return applyMemberChanges(members, changes).map(({ id }) => id)
  }
  const productsIn = (group: number): MemberId[] => membersOf(productGroupName(group))
  const first = { customers: membersOf('customers'), products: productsIn(1) }
  const others = groupNumbers(SLOTS).filter((group) => group > 1 && productsIn(group).length > 0)
  const groups = others.length > 0 && {
    productGroups: Math.max(...others),
    otherProducts: Object.fromEntries(others.map((group) => [group, productsIn(group)])),
  }
  return {
    shape: { ...serversIn(recorded), ...first, ...groups },
    members: {
      ...first,
      ...Object.fromEntries(others.map((group) => [productGroupName(group), productsIn(group)])),
    },
    currency: recorded.CURRENCY,
    secretDigest: record?.secretDigest,
  }
}

/** If both groups are in a PostgreSQL of the operator's, only the record tells what has run. */
export function shapeOfSharing(directory: ClusterDirectory): Partial<ClusterShape> {
  const recorded = directory.readRecord()?.environment ?? {}
  const count = (variable: string): number => recorded[variable]?.split(',').length ?? 0
  const servers = serversIn(recorded)
  if (servers.basePort === undefined) return {}
  return { ...servers, customers: count('CUSTOMER_DBS'), products: count('PRODUCT_DBS') }
}

/** The folder of a lost disk may be missing, but `up` founds a group of odd size. */
function foundersAmong(folders: readonly number[]): MemberId[] {
  const size = Math.max(...folders, 0) + 1
  return Array.from({ length: size + ((size + 1) % 2) }, (_, id) => memberId(id))
}

/** Empty if `up` has not chosen the addresses itself. */
function serversIn(recorded: Readonly<Record<string, string>>): Partial<ClusterShape> {
  const { SELLER_SERVERS = '', BUYER_SERVERS = '', ADMIN_PORTALS = '' } = recorded
  const [sellers, buyers] = [SELLER_SERVERS, BUYER_SERVERS].map((list) => list.split(',').length)
  const firstPort = Number(/^127\.0\.0\.1:(\d+)/.exec(SELLER_SERVERS)?.[1])
  if (sellers === undefined || buyers === undefined || Number.isNaN(firstPort)) return {}
  const portals = ADMIN_PORTALS === '' ? {} : { portals: ADMIN_PORTALS.split(',').length }
  // If browsers refuse the base port, the first server has the next one.
  const shapes = [firstPort, firstPort - 5].map((basePort) => ({
    sellers,
    buyers,
    basePort,
    ...portals,
  }))
  const found = shapes.find((shape) => {
    const chosen = localAddresses({ ...shape, customers: 1, products: 1 })
    return chosen.SELLER_SERVERS === SELLER_SERVERS && chosen.BUYER_SERVERS === BUYER_SERVERS
  })
  return found ?? {}
}
