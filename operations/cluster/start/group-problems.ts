/**
 * Watches the database groups while a cluster starts. Reports why a group takes no writes, and
 * finds replicas that run but do not belong to their group.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { MemberId } from '../../../common/member.ts'
import { groupNumbers, productGroupName } from '../../../common/product-groups.ts'
import { describeHalt } from '../../../replication/halt/halt.ts'
import { wayOut } from '../../../replication/halted-voters.ts'
import type { Halt } from '../../../replication/replicated-log.ts'
import { aboutProducts, type Cluster } from '../cluster.ts'
import { connectToCustomers, connectToProducts, connectToSharing } from '../groups/connections.ts'
import { formatList } from '../format.ts'
import { serviceOf } from '../plan.ts'
import { haltedGroups, haltNote } from '../status/halts.ts'
import { groupsWithoutMajority, tooFewMembers } from '../status/lost-majority.ts'
import { misfitNotes } from '../status/misfits.ts'
import { otherGroupNotes } from '../status/other-group.ts'
import { type ProcessStatus, readStatus } from '../status/status.ts'

/** Most starts are over by then, and looking slows them down. */
const firstLookMs = 6_000
const lookEveryMs = 1_000
const waitEveryMs = 5_000
/** In every group, the members need a moment to find each other. */
const looksBeforeReport = 5

export type GroupWatch = {
  /** Why this replica does not belong to its group, and what to do; undefined if it does. */
  reasonOutside(name: string): string | undefined
  /** Says so if this replica has halted, while its group goes on without it. */
  loneHalt(name: string): string | undefined
  stop(): void
}

/** `timeoutMs`: how long the start may take. */
export function watchGroups(
  cluster: Cluster,
  say: (line: string) => void,
  timeoutMs: number,
): GroupWatch {
  const { engines } = cluster.config
  let isStopped = false
  const tell = async (name: string, problem: string): Promise<void> => {
    say(`${name}: ${problem}`)
    const isBroken = groupsWithoutMajority(await readStatus(cluster)).includes(name)
    if (isBroken && !isStopped) say(tooFewMembers(name))
  }
  const products = groupNumbers(cluster.config.productGroups.length).map((number) => {
    const name = productGroupName(number)
    const report = problemReporter((reason, missing) => {
      const who = missing.length === 0 ? '' : ` No answer from ${formatList('member', missing)}.`
      void tell(name, `${reason}${who}`)
    })
    return { name, report, ...connectToProducts(aboutProducts(cluster, number)) }
  })
  const customers =
    engines.customers === 'postgres'
      ? connectToSharing(cluster, 'customers')
      : connectToCustomers(cluster)
  const reportCustomers = problemReporter((reason) => void tell('customers', reason))
  const outside = new Map<string, string | undefined>()
  let halts = new Map<string, string>()
  const told = new Set<string>()
  const tellOfOtherGroups = async (): Promise<void> => {
    for (const [name, note] of await groupNotes([], cluster)) {
      if (!isStopped && !told.has(name)) say(note)
      told.add(name)
    }
  }
  let looks = 0
  const look = async (): Promise<void> => {
    const [customersState, productsStates] = await Promise.all([
      customers.look(),
      Promise.all(products.map(async (group) => ({ ...group, state: await group.look() }))),
    ])
    if (isStopped) return
    halts = new Map(
      [{ name: 'customers', state: customersState }, ...productsStates].flatMap(loneHalts),
    )
    outside.clear()
    reportCustomers(customersState)
    if (customersState.protocol === 'sequencer' && customersState.views.length > 0) {
      for (const member of customersState.members)
        outside.set(`customers-${member.id}`, member.outside)
    }
    for (const { name, report, state } of productsStates) {
      // Without a leader, the group is still being formed, and no member is outside it.
      const members = state.leader === undefined ? [] : state.members
      for (const member of members) outside.set(`${name}-${member.id}`, member.outside)
      report(state)
    }
    if (looks % looksBeforeReport === 0) void tellOfOtherGroups()
    looks += 1
    timer = setTimeout(look, lookEveryMs)
  }
  let timer = setTimeout(look, Math.min(firstLookMs, timeoutMs / 3))
  return {
    reasonOutside: (name) => outside.get(name),
    loneHalt: (name) => halts.get(name),
    stop: () => {
      isStopped = true
      clearTimeout(timer)
      for (const one of [...products, customers]) one.close()
    },
  }
}

function loneHalts(group: {
  readonly name: string
  readonly state: GroupState
}): [string, string][] {
  if (!group.state.writable) return []
  return group.state.members.flatMap(({ id, halt }) => {
    const name = `${group.name}-${id}`
    return halt?.error === undefined
      ? []
      : [[name, `${name} has ${describeHalt(halt)}.\n${wayOut}`]]
  })
}

/**
 * Only running replicas can be salvaged, settled or adopted, or refuse an entry. So a
 * start must not give up on them. Resolves when their groups work again, and with false if there
 * are none.
 */
export async function outwaitStuckGroups(
  cluster: Cluster,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<boolean> {
  let stuck = new Map<string, string>()
  // On a busy machine, a survivor may miss one look.
  for (let looks = 0; looks < 3 && stuck.size === 0; looks += 1) {
    stuck = await stuckGroups(cluster)
  }
  if (stuck.size === 0) return false
  for (const note of stuck.values()) say(note)
  say('Agora is not ready, but its processes go on running. Ctrl-C stops everything.')
  while (!signal.aborted) {
    await sleep(waitEveryMs, undefined, { ref: false })
    const status = await readStatus(cluster)
    const takesWrites = (group: string): boolean =>
      status.some((one) => serviceOf(one) === group && one.replication?.writable)
    const isWorking = [...stuck.keys()].every(takesWrites) && haltedGroups(status).length === 0
    if (isWorking && (await misfitNotes(cluster)).size === 0) break
  }
  return true
}

/** What the operator should know about each. */
async function stuckGroups(cluster: Cluster): Promise<Map<string, string>> {
  const status = await readStatus(cluster)
  return new Map([
    ...groupsWithoutMajority(status).map((group) => [group, tooFewMembers(group)] as const),
    ...haltedGroups(status).map((halted) => [halted.group, haltNote(halted)] as const),
    ...(await groupNotes(status, cluster)),
  ])
}

/** About the groups that work, but are not those that the servers may use. */
async function groupNotes(
  status: readonly ProcessStatus[],
  cluster: Cluster,
): Promise<Map<string, string>> {
  const notes = await Promise.all([misfitNotes(cluster), otherGroupNotes(status, cluster)])
  return new Map(notes.flatMap((some) => [...some]))
}

type GroupState = {
  readonly writable: boolean
  readonly reason: string
  readonly members: readonly {
    readonly id: MemberId
    readonly problem: string
    readonly halt?: Halt | undefined
  }[]
}

/**
 * Reports why a group takes no writes once this has lasted for a while, and again when other
 * members are missing. As long as no member answers, the group is just being started.
 */
export function problemReporter(
  report: (reason: string, missing: readonly MemberId[]) => void,
): (state: GroupState) => void {
  let looks = 0
  let missingBefore = ''
  return ({ writable, reason, members }) => {
    const missing = members.filter(({ problem }) => problem !== '').map(({ id }) => id)
    const isProblem = !writable && missing.length < members.length
    if (String(missing) !== missingBefore || !isProblem) looks = 0
    missingBefore = String(missing)
    if (!isProblem) return
    looks += 1
    if (looks === looksBeforeReport) report(reason, missing)
  }
}
