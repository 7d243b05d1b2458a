/** Writes a plan as the lines that change.sh reads, and says its steps in words. */
import { groupName } from '../../../operations/cluster/plan.ts'
import { unreachable } from '../../../common/assert.ts'
import { formatHostPort } from '../../../common/host-port.ts'
import { absentIn, type Change, isUrgent, type Situation, type Step } from '../plan.ts'
import { groupOf, namesAt, type Placement } from './placement.ts'
import type { Machine } from './survey.ts'

export type Plan = {
  readonly machines: readonly Machine[]
  readonly situation: Situation
  readonly wanted: Placement
  readonly steps: readonly Step[]
  /** Of a replica, when it is in its wanted place. */
  readonly portOf: (name: string) => number
}

/**
 *   step TEXT                 each step
 *   do COMMAND LOGIN WORDS    what the first one takes
 *   first urgent              if that comes before an upgrade
 *   absent NAME               each process for which a restart of the others does not wait
 *   present LINE, next LINE   lines of a hosts file: for now, and for the first step or the end
 *   machine LOGIN PROCESSES   each machine that is reached, with what it has and what it gets
 *   gone HOST                 each that is not
 */
export function scriptOf(plan: Plan): string {
  const { machines, situation, wanted, steps } = plan
  const [first] = steps
  const hostsLines = (placement: Placement): string[] =>
    machines.flatMap(({ host, login }) => {
      const names = namesAt(placement, host)
      const address = host.includes(':') ? `[${host}]` : host
      return (names.length > 0 ? names : ['client']).map((name) => `${address} ${name} ${login}`)
    })
  const processes = (host: string): string =>
    [...new Set([situation.present, wanted].flatMap((one) => namesAt(one, host)))].join(' ')
  return [
    ...steps.map((step) => `step ${describe(step)}`),
    ...(first === undefined ? [] : commandsOf(first, plan)).map((command) => `do ${command}`),
    ...(first !== undefined && isUrgent(first, situation) ? ['first urgent'] : []),
    ...absentIn(situation).map((name) => `absent ${name}`),
    ...hostsLines(situation.present).map((line) => `present ${line}`),
    ...hostsLines(first?.placement ?? wanted).map((line) => `next ${line}`),
    ...machines.map(({ host, login, isReached }) =>
      isReached ? `machine ${login} ${processes(host) || 'client'}` : `gone ${host}`,
    ),
    '',
  ].join('\n')
}

export function describe(change: Change): string {
  switch (change.kind) {
    case 'open':
      return 'start the marketplace with its present members, at the addresses of their machines'
    case 'add':
      return `add ${change.group}-${change.id} on ${change.host}`
    case 'move':
      return `move ${change.group}-${change.id}${change.from ? ` from ${change.from}` : ''} to ${change.host}`
    case 'await':
      return `wait until ${change.group}-${change.id} on ${change.host} has caught up`
    case 'remove':
      return `remove ${change.group}-${change.id} from its group`
    case 'retire':
      return `stop ${change.name} on ${change.host}`
    case 'ledger':
      return `stop payment on ${change.from}, and move its ledger to ${change.host}; purchases wait`
    case 'forget':
      return `delete the ledger's old copy on ${change.host}`
    case 'start':
      return `start ${change.names.join(', ')} on ${change.host}`
    case 'restart':
      return `restart ${change.names.join(', ')} on ${change.host}, for the new addresses`
    case 'stop':
      return change.names.length === 0
        ? `stop the ${groupName(change.group)} on ${change.host}`
        : `restart ${change.names.join(', ')} on ${change.host}, without those that have left`
    default:
      return unreachable(change)
  }
}

function commandsOf(step: Step, { machines, situation, wanted, portOf }: Plan): string[] {
  const reached = machines.filter(({ isReached }) => isReached)
  const at = (host: string | undefined, command: string, words: string): string[] =>
    reached.filter((one) => one.host === host).map(({ login }) => `${command} ${login} ${words}`)
  switch (step.kind) {
    case 'open': {
      const down = reached.flatMap(({ host, up }) => (up ? at(host, 'bootstrap', 'down') : []))
      return [...down, 'open']
    }
    case 'add':
    case 'move':
    case 'await': {
      const { kind, group, id, host } = step
      const name = `${group}-${id}`
      const start = at(host, 'bootstrap', `services:${groupOf(name)} answers:${name}`)
      const address = formatHostPort({ host, port: portOf(name) })
      const members = (words: string): string[] => at(host, 'agora', `members ${group} ${words}`)
      if (kind === 'await') return [...start, ...at(host, 'bootstrap', `votes:${name}`)]
      if (kind === 'add') return [...start, ...members(`add ${id}-${address}`)]
      const stop = at(step.from, 'bootstrap', `retire:${name}`)
      return [...stop, ...start, ...members(`replace ${id} --address ${address}`)]
    }
    case 'remove': {
      const hosts = situation.groups.find(({ name }) => name === step.group)?.seats ?? []
      const member = reached.find(({ host }) => hosts.some((seat) => seat.host === host))
      return at((member ?? reached[0])?.host, 'agora', `members ${step.group} remove ${step.id}`)
    }
    case 'retire':
      return at(step.host, 'bootstrap', `retire:${step.name}`)
    case 'ledger':
      return at(step.from, 'ledger', reached.find(({ host }) => host === step.host)?.login ?? '')
    case 'forget':
      return at(step.host, 'bootstrap', 'forget')
    case 'start':
      return at(step.host, 'bootstrap', `services:${step.group} ready:${step.group}`)
    case 'restart':
    case 'stop': {
      const { group, host, names } = step
      // An interrupted run may not have waited for them.
      const others = situation.machines.filter(
        (one) =>
          one.host !== host &&
          one.runs.some((name) => groupOf(name) === group && wanted.get(name) === one.host),
      )
      return [
        ...others.flatMap((one) => at(one.host, 'bootstrap', `ready:${group}`)),
        ...at(host, 'bootstrap', `services:${group}${names.length > 0 ? ` ready:${group}` : ''}`),
      ]
    }
    default:
      return unreachable(step)
  }
}
