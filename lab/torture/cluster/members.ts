/** Changes the members of the groups with `./agora members`, whatever fails meanwhile. */
import { setTimeout as sleep } from 'node:timers/promises'
import { formatHostPort, type HostPort } from '../../../common/host-port.ts'
import type { PlannedProcess } from '../../../operations/cluster/plan.ts'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import type { Finished } from './machine.ts'

/** Where somebody runs ./agora. */
export type Terminal = { agora(words: string): Promise<Finished> }

/** Each method takes a name such as `customers-3`, and resolves when the change is finished. */
export type Members = {
  add(name: string): Promise<void>
  /** To another machine, or to another port if there is only one. */
  move(name: string): Promise<void>
  remove(name: string): Promise<void>
}

/** Far more than it takes, so that a slow machine fails no test. */
const doneWithinMs = 600_000
/** So that under faults, commands also have to finish what an earlier one has begun. */
const briefly = '--timeout 30'

/**
 * Repeats the command like a person would: the machine needs a moment to boot, and at times the
 * group cannot spare or change a member. `isUnderWay` tells whether a command that has failed has
 * done its part all the same.
 */
export async function insist(
  terminal: Terminal,
  words: string,
  isUnderWay: (finished: Finished) => boolean = () => false,
): Promise<void> {
  for (const giveUpAtMs = performance.now() + doneWithinMs; ; await sleep(1_000)) {
    const finished = await terminal.agora(words)
    if (finished.code === 0 || isUnderWay(finished)) return
    if (performance.now() < giveUpAtMs) continue
    throw new Error(`./agora ${words} keeps failing: ${finished.said}`)
  }
}

/** Makes the replica a member at its planned address. */
export function admit(
  terminal: Terminal,
  how: 'add' | 'replace',
  plan: HostPort & { readonly name: string },
): Promise<void> {
  const [team, id] = plan.name.split('-')
  const member = [id, formatHostPort(plan)].join(how === 'add' ? '-' : ' --address ')
  const isMember = ({ code }: Finished): boolean => code === exitCodes.conflict
  return insist(terminal, `members ${team} ${how} ${member} ${briefly}`, isMember)
}

/** A second wipe would delete what the member has copied so far. */
export function wipeDisk(terminal: Terminal, name: string): Promise<void> {
  return insist(terminal, `wipe ${name}`, ({ said }) => said.includes('It continues by itself.'))
}

export function dismiss(terminal: Terminal, name: string): Promise<void> {
  const [team, id] = name.split('-')
  const isGone = ({ code }: Finished): boolean => code === exitCodes.notFound
  return insist(terminal, `members ${team} remove ${id} --purge ${briefly}`, isGone)
}

/** On one machine, the commands start and stop the processes. */
export function membersOnOneMachine(
  terminal: Terminal,
  processes: () => readonly PlannedProcess[],
): Members {
  const founders = processes()
  const usualPlace = (name: string): HostPort & { readonly name: string } => {
    const [team, id] = name.split('-')
    const first = founders.find((one) => one.name === `${team}-0`)
    if (first === undefined) throw new Error(`There is no group ${team}`)
    return { name, host: first.host, port: first.port + 5 * Number(id) }
  }
  return {
    add: (name) => admit(terminal, 'add', usualPlace(name)),
    async move(name) {
      // A products member cannot take its data along.
      if (name.startsWith('products')) await wipeDisk(terminal, name)
      const usual = usualPlace(name)
      const isThere = processes().some((one) => one.name === name && one.port === usual.port)
      // The usual ports are five apart, and a replica needs two.
      await admit(terminal, 'replace', isThere ? { ...usual, port: usual.port + 2 } : usual)
    },
    remove: (name) => dismiss(terminal, name),
  }
}
