/**
 * The drills of both groups. They kill, pause or wipe members while clients write, and measure how
 * long writes stop. The tests in test/ show that no write is lost and no read is stale.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../../common/errors.ts'
import { quorumOf } from '../../../common/member.ts'
import { administer, admitMember, removeMember } from '../group/changes.ts'
import { commandMaker, keyBytes } from '../group/command.ts'
import type { GroupMember } from '../group/member.ts'
import { datagrams } from './datagrams.ts'
import type { Drill, DrillRun, Figures } from './drill.ts'
import { farBehind, memory } from './soak.ts'
import { writeGapMs } from './writers.ts'

/** Names of figures that several drills have. */
const gap = 'write gap, ms'
const gapAtOthers = 'write gap at other members, ms'
const gapOnReturn = 'write gap when it returns, ms'
const caughtUpAfter = 'from start to caught up, ms'

/** How long the clients are still watched after writes succeed again. */
const watchMs = 1_500

/**
 * Measures how long writes stop because of a fault: for all clients, and for the clients of members
 * that are not in `affected`.
 */
async function writeGaps(
  { group, writers, signal }: DrillRun,
  causeFault: () => Promise<unknown>,
  affected: readonly GroupMember[] = [],
): Promise<{ readonly all: number; readonly atOthers: number }> {
  const fromMs = performance.now()
  await causeFault()
  await writers.acknowledgeAgain(performance.now())
  await sleep(watchMs, undefined, { signal })
  const span = { fromMs, toMs: performance.now() }
  const others = writers.acknowledged.filter(({ home }) => {
    return !affected.some((member) => member === group.members[home])
  })
  return { all: writeGapMs(writers.acknowledged, span), atOthers: writeGapMs(others, span) }
}

type KillOptions = {
  /** The disk is lost as well. */
  readonly wipes?: boolean
  /** What a restarted member needs before it can return. */
  readonly afterStart?: (member: GroupMember) => Promise<void>
}

/** Kills members one after another, then starts them again one after another. */
async function killAndRestart(
  run: DrillRun,
  victims: readonly GroupMember[],
  { wipes = false, afterStart = async () => undefined }: KillOptions = {},
): Promise<Figures> {
  const figures: Record<string, number> = {}
  for (const [place, victim] of victims.entries()) {
    const kill = () => victim.killWithDatabase()
    const { all, atOthers } = await writeGaps(run, kill, victims.slice(0, place + 1))
    const which = place === 0 ? '' : `kill ${place + 1}: `
    figures[`${which}${gap}`] = all
    figures[`${which}${gapAtOthers}`] = atOthers
  }
  const returns = { gapsMs: [] as number[], timesMs: [] as number[] }
  for (const victim of victims) {
    if (wipes) await victim.wipe()
    const startedMs = performance.now()
    const restart = async (): Promise<void> => {
      victim.start()
      await afterStart(victim)
      await run.group.serves(victim)
      returns.timesMs.push(performance.now() - startedMs)
    }
    returns.gapsMs.push((await writeGaps(run, restart, victims)).atOthers)
  }
  figures[gapOnReturn] = Math.max(...returns.gapsMs)
  figures[caughtUpAfter] = Math.max(...returns.timesMs)
  return figures
}

async function pauseAndResume(run: DrillRun, member: GroupMember): Promise<Figures> {
  const paused = await writeGaps(run, async () => {
    member.pause()
    await sleep(run.pauseMs, undefined, { signal: run.signal })
  })
  const resumed = await writeGaps(run, async () => {
    member.resume()
    await run.group.serves(member)
  })
  return { [gap]: paused.all, [gapOnReturn]: resumed.all }
}

/** All members, in a different order each round. */
function membersInTurn({ group: { members } }: DrillRun, round: number): GroupMember[] {
  return members.flatMap((_, place) => members[(round + 2 * place) % members.length] ?? [])
}

/** How many members the group can do without. */
function spare({ group: { members } }: DrillRun): number {
  return members.length - quorumOf(members.length)
}

const changeGaps = {
  remove: 'write gap of remove, ms',
  add: 'write gap of add, ms',
  replace: 'write gap of replace, ms',
} as const

const changeMembers: Drill = {
  name: 'change-members',
  about: 'a member is removed, added again with an empty disk, and replaced by another empty one',
  rounds: 5,
  clients: 10,
  bars: Object.fromEntries(Object.values(changeGaps).map((name) => [name, { most: 1_000 }])),
  round: async (run, number) => {
    const { group } = run
    const member = group.members[number % group.members.length] as GroupMember
    const admitEmpty = async (how: 'add' | 'replace'): Promise<void> => {
      await member.stop()
      await member.wipe()
      member.start()
      await admitMember(group, member, how)
    }
    return {
      [changeGaps.remove]: (await writeGaps(run, () => removeMember(group, member))).all,
      [changeGaps.add]: (await writeGaps(run, () => admitEmpty('add'))).all,
      [changeGaps.replace]: (await writeGaps(run, () => admitEmpty('replace'))).all,
    }
  },
}

const killAll: Drill = {
  name: 'kill-all',
  about: 'kill -9 of all members and their PostgreSQL at once; all are started again',
  rounds: 20,
  clients: 10,
  bars: {},
  round: async (run) => {
    const { members } = run.group
    const { all } = await writeGaps(run, async () => {
      await Promise.all(members.map((member) => member.killWithDatabase()))
      for (const member of members) member.start()
    })
    await Promise.all(members.map((member) => run.group.serves(member)))
    return { [gap]: all }
  },
}

const leaderKill: Drill = {
  name: 'leader-kill',
  about: 'kill -9 of the leader and its PostgreSQL',
  rounds: 20,
  clients: 10,
  bars: { [gap]: { median: 1_000, most: 2_000 } },
  round: async (run) => await killAndRestart(run, [await run.group.leader()]),
}

const followerKill: Drill = {
  name: 'follower-kill',
  about: 'kill -9 of a follower and its PostgreSQL',
  rounds: 20,
  clients: 10,
  bars: { [gapAtOthers]: { most: 100 } },
  round: async (run) => await killAndRestart(run, [await run.group.follower()]),
}

const leaderPause: Drill = {
  name: 'leader-pause',
  about: 'SIGSTOP of the leader, SIGCONT later',
  rounds: 1,
  clients: 10,
  bars: { [gapOnReturn]: { most: 1_000 } },
  round: async (run) => await pauseAndResume(run, await run.group.leader()),
}

const transfer: Drill = {
  name: 'transfer',
  about: 'leadership is transferred on request; then the leader is stopped with SIGTERM',
  rounds: 10,
  clients: 10,
  bars: { 'attempts that failed during the transfer': { most: 0 } },
  round: async (run) => {
    const { group, writers } = run
    const failedBefore = writers.failedAttempts
    const { all } = await writeGaps(run, () =>
      administer(group, { kind: 'transfer', to: undefined }),
    )
    const failed = writers.failedAttempts - failedBefore
    const leader = await group.leader()
    const stopped = await writeGaps(run, () => leader.stop())
    leader.start()
    await group.serves(leader)
    return {
      [gap]: all,
      'attempts that failed during the transfer': failed,
      'write gap of an orderly stop, ms': stopped.all,
    }
  },
}

const wipeReplace: Drill = {
  name: 'wipe-replace',
  about: 'a follower is killed, its data deleted; it starts blank and is let in again by replace',
  rounds: 1,
  clients: 10,
  bars: { [gapAtOthers]: { most: 2_000 }, [gapOnReturn]: { most: 2_000 } },
  round: async (run) =>
    await killAndRestart(run, [await run.group.follower()], {
      wipes: true,
      afterStart: ({ address: { id } }) =>
        administer(run.group, { kind: 'replace', id, address: undefined }),
    }),
}

export const raftDrills: readonly Drill[] = [
  leaderKill,
  followerKill,
  leaderPause,
  killAll,
  transfer,
  wipeReplace,
  changeMembers,
  farBehind,
  memory,
]

const memberKill: Drill = {
  name: 'member-kill',
  about:
    'kill -9 of one member after another, as many as the group can do without; then each returns',
  rounds: 20,
  clients: 10,
  bars: {
    [gap]: { median: 1_000 },
    [`kill 2: ${gap}`]: { median: 1_000 },
    [gapOnReturn]: { most: 300 },
  },
  round: async (run, number) =>
    await killAndRestart(run, membersInTurn(run, number).slice(0, spare(run))),
}

const refusedAfter = 'until a write is refused, ms'
const servedAfter = 'until a write is served again, ms'

const noQuorum: Drill = {
  name: 'no-quorum',
  about: 'one member more is killed than the group can do without; then each returns',
  rounds: 5,
  clients: 10,
  bars: { [refusedAfter]: { most: 2_000 }, [servedAfter]: { most: 2_000 } },
  round: async (run, number) => {
    const { group, writers } = run
    const inTurn = membersInTurn(run, number)
    const victims = inTurn.slice(0, spare(run) + 1)
    for (const victim of victims) await victim.killWithDatabase()
    const left = inTurn.slice(victims.length)
    const refusals = await Promise.all(left.map(msUntilRefusal))
    const [first, ...others] = victims.reverse()
    if (first === undefined) throw new Error('a group has members')
    first.start()
    await group.until('the member listens', () => group.status(first))
    const listensMs = performance.now()
    await writers.acknowledgeAgain(listensMs)
    const servedMs = performance.now() - listensMs
    for (const member of others) member.start()
    await Promise.all(group.members.map((member) => group.serves(member)))
    return { [refusedAfter]: Math.max(...refusals), [servedAfter]: servedMs }
  },
}

async function msUntilRefusal({ client, address }: GroupMember): Promise<number> {
  const startedMs = performance.now()
  const outcome = await client.submit(commandMaker(keyBytes)()).catch((error: unknown) => error)
  if (outcome instanceof AppError && outcome.code === 'UNAVAILABLE') {
    return performance.now() - startedMs
  }
  throw new Error(`Member ${address.id} did not refuse a write without a quorum: ${outcome}`)
}

const memberPause: Drill = {
  name: 'member-pause',
  about: 'SIGSTOP of a member, SIGCONT later',
  rounds: 1,
  clients: 10,
  bars: { [gap]: { most: 1_000 }, [gapOnReturn]: { most: 300 } },
  round: async (run, number) => {
    const [member] = membersInTurn(run, number)
    return await pauseAndResume(run, member as GroupMember)
  },
}

const wipeReturn: Drill = {
  name: 'wipe-return',
  about: 'a member is killed, its data deleted; it starts blank and returns by itself',
  rounds: 3,
  clients: 10,
  bars: { [gapAtOthers]: { most: 1_000 }, [gapOnReturn]: { most: 300 } },
  round: async (run, number) =>
    await killAndRestart(run, membersInTurn(run, number).slice(0, 1), { wipes: true }),
}

export const sequencerDrills: readonly Drill[] = [
  memberKill,
  noQuorum,
  memberPause,
  wipeReturn,
  changeMembers,
  killAll,
  datagrams,
  farBehind,
  memory,
]
