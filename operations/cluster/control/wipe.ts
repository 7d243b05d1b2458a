/**
 * `./agora wipe REPLICA`: deletes all data of a database replica and starts it again, as if its
 * disk had been replaced. Refused if the group cannot spare this disk.
 */
import { existsSync, lstatSync } from 'node:fs'
import { join } from 'node:path'
import { isSameAddress } from '../../../common/host-port.ts'
import { type MemberId, memberId, quorumOf } from '../../../common/member.ts'
import { productGroupOf } from '../../../common/product-groups.ts'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { describeHalt } from '../../../replication/halt/halt.ts'
import { wayOut } from '../../../replication/halted-voters.ts'
import { groupAmong, type KnownGroup } from '../../../replication/identity/reports.ts'
import { identityIn, identityText } from '../../../replication/identity/stamp.ts'
import {
  belongsToGroup,
  memberOf,
  type RaftGroupStatus,
} from '../../../replication/operator/raft-status.ts'
import type { SequencerGroupStatus } from '../../../replication/operator/sequencer-status.ts'
import { ownDatabaseUrl } from '../../../replication/replica/config.ts'
import type { Halt } from '../../../replication/replicated-log.ts'
import { say } from '../../../roles/cli/output.ts'
import { aboutProducts, type Cluster, customersOf, productsOf } from '../cluster.ts'
import { fail } from '../fail.ts'
import {
  connectToCustomers,
  connectToProducts,
  type GroupConnection,
} from '../groups/connections.ts'
import { askGroup, pinnedOn, rememberPresentMembers } from '../groups/present.ts'
import type { GroupStatus } from '../members/changeable.ts'
import { whyHaltsNeed, whyLagsNeed } from '../members/halted.ts'
import { deleteReplicaData, setReplicaDataAside } from '../members/member-process.ts'
import { isDatabaseGroup } from '../plan.ts'
import { isRunning, type RecordedProcess, signalProcess, terminate } from '../processes/running.ts'
import { checkSettingsFor, handSettingsTo } from '../settings/apply.ts'
import { findRecorded, restartProcess } from './control.ts'

const killAfterMs = 10_000
const killedAfterMs = 5_000
const returnWait = { timeoutMs: 60_000, pollMs: 200 }

const onlyCopy = 'it is the only voting member of its group, and there is no other copy of its data'

/** Resolves with the exit code. `restart` also starts a replica that `./agora kill` holds down. */
export async function wipe(
  whole: Cluster,
  name: string,
  { restart }: { readonly restart: boolean },
): Promise<ExitCode> {
  const { directory } = whole
  const found = findRecorded(directory, name)
  if (typeof found === 'number') return found
  const cluster = aboutProducts(whole, productGroupOf(name))
  const { group } = found.process
  if (!isDatabaseGroup(group)) {
    return fail(`${name} has no database. Only replicas of customers and products can be wiped.`)
  }
  if (cluster.config.engines[group] === 'postgres') {
    return fail(`${name} has no data of its own. It uses the PostgreSQL that DATABASE_URL names.`)
  }
  if (hasDataElsewhere(cluster, name)) {
    say(`${name} has no data on this machine. Agora does not empty a database of DATABASE_URL.`)
    say('To do that, stop the replica, and drop the schemas state and replica there.')
    return exitCodes.error
  }
  const refuse = (reason: string): ExitCode => fail(`${name} is not wiped: ${reason}`)
  const ofSettings = await checkSettingsFor([found])
  if (ofSettings !== undefined) return refuse(ofSettings)
  const id = memberId(Number(name.split('-')[1]))
  const need = await (group === 'products'
    ? whyNeeded(id, () => connectToProducts(cluster), whyProductsNeed)
    : whyNeeded(id, () => connectToCustomers(cluster), whyCustomersNeed))
  if (need !== undefined) return refuse(need)
  // An empty disk that knows of no other member would found a new group.
  const replicas = group === 'products' ? productsOf(cluster) : customersOf(cluster)
  await rememberPresentMembers(cluster.config, replicas)
  const staysDown = directory.isHeldDown(name) && !restart
  const refusal = staysDown ? undefined : await handSettingsTo(found)
  if (refusal !== undefined) return refuse(refusal)
  const answers = await askGroup(cluster.config, replicas)
  if (!(await stopAndHoldDown(found))) {
    return fail(
      `${name} does not stop. Nothing was deleted. To start it again: ./agora restart ${name}`,
    )
  }
  const own = answers.find((one) => isSameAddress(one, found.process))
  const known = groupAmong(answers, pinnedOn(cluster.config, replicas))
  const isKept =
    own?.isStranger ||
    (own?.report === undefined && (await mayHoldOtherGroup(cluster, name, known)))
  say(`${isKept ? 'Setting aside' : 'Deleting'} all data of ${name} ...`)
  if (!isKept) await deleteReplicaData(cluster, name)
  else
    say(`It may be of another group, so it is kept in ${await setReplicaDataAside(cluster, name)}.`)
  if (staysDown) {
    say(`Its disk is empty. It stays down. To start it: ./agora restart ${name}`)
    return exitCodes.ok
  }
  const code = await restartProcess(found)
  if (code !== exitCodes.ok) return code
  return await (group === 'products' ? isOutside(cluster, id) : hasReturned(cluster, id))
}

/** This terminal need not have the replica's DATABASE_URL. One that is down may have been wiped. */
function hasDataElsewhere({ config, directory }: Cluster, name: string): boolean {
  const entry = lstatSync(join(directory.path, name, 'postgres'), { throwIfNoEntry: false })
  if (entry !== undefined) return false
  return ownDatabaseUrl(config) !== undefined || !directory.isHeldDown(name)
}

async function whyNeeded<View>(
  id: MemberId,
  connect: () => GroupConnection<View>,
  why: (id: MemberId, view: View, first: View) => string | undefined,
): Promise<string | undefined> {
  using group = connect()
  let first: View | undefined
  return await whyStillNeeded(async () => {
    const view = await group.look()
    first ??= view
    return why(id, view, first)
  })
}

/**
 * Why a disk must still not be wiped after 10 s; undefined as soon as it can be. Many reasons pass
 * by themselves: the group is electing a leader, forming a view, or admitting a restarted member.
 */
export async function whyStillNeeded(
  whyNow: () => Promise<string | undefined>,
  { timeoutMs = 10_000, pollMs = 200 } = {},
): Promise<string | undefined> {
  let need = await whyNow()
  if (need === undefined || need === onlyCopy) return need
  say(`The group needs this disk now. Waiting up to ${timeoutMs / 1_000} s for that to change ...`)
  const isSpare = async () => {
    need = await whyNow()
    return need === undefined
  }
  await waitFor(isSpare, { timeoutMs, pollMs })
  return need
}

/** Why this disk must not be wiped; undefined if it can be. */
export function whyProductsNeed(
  id: MemberId,
  view: RaftGroupStatus,
  first = view,
): string | undefined {
  if (view.leader === undefined) return whyUnknown('leader', view)
  const voters = view.members.filter(({ role }) => role === 'voter' || role === 'leader')
  if (!voters.some((voter) => voter.id === id)) return undefined
  if (voters.length === 1) return onlyCopy
  const healthy = voters.filter(
    ({ id: other, state }) => other !== id && (state === 'replicate' || state === 'probe'),
  ).length
  const quorum = quorumOf(voters.length)
  return (
    whyTooFew({ healthy, members: voters.length, quorum }) ?? whyBehind(id, quorum, first, view)
  )
}

/**
 * Why this disk must not be wiped; undefined if it can be. A majority of the voters must be in
 * the view without this one: together they have every acknowledged write, or are about to have it.
 */
export function whyCustomersNeed(
  id: MemberId,
  view: SequencerGroupStatus,
  first = view,
): string | undefined {
  const { configured: members, quorum, views } = view
  const [main] = views
  const hasVote = view.members.some(
    (one) => one.id === id && ['voter', 'member'].includes(one.role),
  )
  if (main !== undefined && !hasVote) return undefined
  if (members === 1 && hasVote) return onlyCopy
  if (main === undefined) return whyUnknown('view', view)
  const healthy = main.entered.filter((other) => other !== id).length
  return whyTooFew({ healthy, members, quorum }) ?? whyBehind(id, quorum, first, view)
}

/** The others must also apply the log, as far as this member had when the command began. */
function whyBehind(
  id: MemberId,
  quorum: number,
  first: GroupStatus,
  now: GroupStatus,
): string | undefined {
  return whyHaltsNeed(id, quorum, now) ?? whyLagsNeed(id, quorum, { first, now })
}

/** A group accepts writes for a short time without a leader or a view. Then `reason` is empty. */
function whyUnknown(missing: 'leader' | 'view', { reason }: { readonly reason: string }): string {
  const why = reason === '' ? '' : ` (${reason})`
  return `its group has no ${missing}, so it is not known what the other members have${why}`
}

type Count = { readonly healthy: number; readonly members: number; readonly quorum: number }

function whyTooFew({ healthy, members, quorum }: Count): string | undefined {
  if (healthy >= quorum) return undefined
  return (
    `without it only ${healthy} of ${members} members would be healthy, and ${quorum} are needed. ` +
    'Bring the others back first.'
  )
}

/** False if it does not stop. */
async function stopAndHoldDown({ part, process: { name } }: RecordedProcess): Promise<boolean> {
  part.holdDown(name)
  const running = part.findProcess(name)
  if (running !== undefined) terminate(part, running)
  const hasStopped = (): boolean =>
    part.findProcess(name)?.state === 'down' && (running === undefined || !isRunning(part, running))
  if (await waitFor(hasStopped, { timeoutMs: killAfterMs })) return true
  if (running !== undefined) signalProcess(part, running, 'SIGKILL')
  return await waitFor(hasStopped, { timeoutMs: killedAfterMs })
}

/**
 * Opens the database of a stopped replica, to see which group its data belongs to. Also resolves
 * with true if the data does not open, because the cause may be only a full disk.
 */
async function mayHoldOtherGroup(
  { directory }: Cluster,
  name: string,
  group: KnownGroup | undefined,
): Promise<boolean> {
  const dataDir = join(directory.path, name)
  if (!group?.isSealed || !existsSync(join(dataDir, 'postgres', 'PG_VERSION'))) return false
  const postgres = await startPostgres({ dataDir, runtimeName: name }).catch(() => undefined)
  if (postgres === undefined) return true
  try {
    const client = await postgres.connect('identity')
    const { rows } = await client.query('SELECT applied, context FROM replica.position')
    const stored = identityIn(rows[0].context ?? undefined)
    return rows[0].applied > 0 && (stored && identityText(stored.identity)) !== group.identity
  } catch {
    return true
  } finally {
    await postgres.stop()
  }
}

/** Waits until a products replica knows that the group must admit it again. */
async function isOutside(cluster: Cluster, id: MemberId): Promise<ExitCode> {
  const { name } = productsOf(cluster)
  using group = connectToProducts(cluster)
  const knowsIt = async (): Promise<boolean> =>
    memberOf(await group.look(), id)?.outside !== undefined
  if (!(await waitFor(knowsIt, returnWait))) {
    return fail(`It does not answer yet. Its log: ${cluster.directory.logPath(`${name}-${id}`)}`)
  }
  say('Its disk is empty. It does not count as a member until you confirm that its data is lost:')
  say(`  ./agora members ${name} replace ${id}`)
  return exitCodes.ok
}

/** A customers replica fetches the data from the others, and returns by itself. */
async function hasReturned(cluster: Cluster, id: MemberId): Promise<ExitCode> {
  using group = connectToCustomers(cluster)
  const view = await group.look()
  if (!belongsToGroup(view, id)) {
    say('Its disk is empty. It is no member of its group.')
    return exitCodes.ok
  }
  say(
    'Its disk is empty. It copies the data from the other members, and counts as a member after that.',
  )
  const startedAtMs = performance.now()
  const furthest = Math.max(...view.members.map(({ appliedUpTo = -1 }) => appliedUpTo))
  let halt: Halt | undefined
  const isDone = await waitFor(async () => {
    const now = await group.look()
    const own = memberOf(now, id)
    halt = own?.halt
    const hasApplied = (own?.appliedUpTo ?? -1) >= furthest
    return halt?.error !== undefined || (hasApplied && now.views[0]?.entered.includes(id) === true)
  }, returnWait)
  if (halt?.error !== undefined) {
    return fail(`customers-${id} has ${describeHalt(halt)}.\n${wayOut}`, exitCodes.unavailable)
  }
  const seconds = ((performance.now() - startedAtMs) / 1_000).toFixed(1)
  if (isDone) {
    say(`customers-${id} has returned to its group after ${seconds} s.`)
    return exitCodes.ok
  }
  say(`It has not returned after ${seconds} s. It continues by itself.`)
  say('To see how far it is: ./agora members customers')
  return exitCodes.unavailable
}
