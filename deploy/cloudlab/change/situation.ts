/** Works out where the processes are, from what the groups report and what the machines have. */
import type { ClusterConfig } from '../../../operations/cluster/config.ts'
import type { Group } from '../../../operations/cluster/plan.ts'
import type { MemberAnswer, MemberReport } from '../../../replication/operator/report.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { addressesReadBy } from '../cluster-settings.ts'
import type { MachineState, Situation } from '../plan.ts'
import type { GroupState, Seat } from './members.ts'
import { groupOf, kindOf, numberOf, type Placement, placementWhere } from './placement.ts'
import type { Machine } from './survey.ts'

const ledger = 'payment/ledger.jsonl'

export type Findings = {
  readonly machines: readonly Machine[]
  /** For each group of replicas in the hosts file. */
  readonly answers: ReadonlyMap<string, readonly MemberAnswer[]>
  readonly engines: ClusterConfig['engines']
  /** These two are those of the hosts file. */
  readonly wanted: Placement
  readonly settings: Readonly<Record<string, string>>
}

/** Throws UsageError if going on could begin with empty data in place of the marketplace's. */
export function situationOf(findings: Findings): Situation {
  const { machines, answers, engines, wanted, settings } = findings
  const hasMembers = (group: string): boolean =>
    engines[group === 'customers' ? group : 'products'] === 'replicas'
  const groups = [...answers.keys()].filter(hasMembers).map(
    (name): GroupState => ({
      name,
      seats: reportedSeats(name, findings) ?? storedSeats(name, findings),
    }),
  )
  for (const group of groups) refuseSameDisk(group, findings)
  const members = groups.flatMap(({ name, seats }) =>
    seats.flatMap(({ id, host }) => (host === undefined ? [] : [[`${name}-${id}`, host] as const])),
  )
  const kinds = new Set([...wanted.keys(), ...machines.flatMap(runsOn)].map(kindOf))
  const servers = [...kinds]
    .filter((kind) => kind !== 'payment' && !groups.some(({ name }) => name === kind))
    .flatMap((kind) => [...presentServers(kind, findings)])
  const { paymentHost, ...ofLedger } = findLedger(machines, wanted.get('payment') ?? '')
  return {
    machines: machines.map((machine): MachineState => {
      const { host, isReached, records, up } = machine
      const processes = records.flatMap((record) => record.processes)
      const outdated = records.flatMap(({ environment, processes: [first] }): Group[] => {
        const differs = (name: string): boolean => environment[name] !== settings[name]
        return first && addressesReadBy(first.group, settings).some(differs) ? [first.group] : []
      })
      const heldDown = processes.filter(({ state }) => state === 'down').map(({ name }) => name)
      return { host, isReached, runs: runsOn(machine), heldDown, outdated, hasUp: up !== undefined }
    }),
    present: new Map([...members, ...servers, ['payment', paymentHost]]),
    groups,
    isWritable: [...answers.values()].every((some) => some.some(({ report }) => report?.writable)),
    ...ofLedger,
  }
}

function runsOn({ records }: Machine): string[] {
  return records.flatMap(({ processes }) => processes.map(({ name }) => name))
}

type Ledger = Pick<Situation, 'ledgerFrom' | 'ledgerLeftOn'> & { readonly paymentHost: string }

/**
 * Finds the ledger of the payment service, which belongs where that is. See move_ledger in
 * change.sh. `target`: where the service should run. Throws UsageError if an old copy could pass
 * for it.
 */
function findLedger(machines: readonly Machine[], target: string): Ledger {
  const withLedger = machines.filter(({ files }) => files.includes(ledger))
  const withCopy = machines.filter(({ files }) => files.includes(`${ledger}.leaving`))
  const isTold = ({ host, placement }: Machine): boolean => placement.get('payment') === host
  const isOnTarget = withLedger.some(({ host }) => host === target)
  const lost = machines.find(
    ({ host, isReached }) =>
      !isReached && machines.some(({ placement }) => placement.get('payment') === host),
  )
  if (lost !== undefined && !(lost.isGivenUp && isOnTarget)) {
    throw new UsageError(
      `The payment service cannot move, because ${lost.host} has its ledger and is not reached. If ` +
        `that machine is lost for good, put the newest copy of data/${ledger} on ${target}, and ` +
        `run this again with AGORA_LOST=${lost.login}.`,
    )
  }
  const told = withLedger.find(isTold)
  const leaving = withCopy.find(isTold) ?? withCopy[0]
  const holder = told ?? withLedger[0] ?? leaving
  // A move that was interrupted has left a ledger nowhere but on its target.
  const rivals =
    leaving !== undefined && isTold(leaving) && !isOnTarget ? [...withLedger, leaving] : withLedger
  if (new Set(rivals).size > 1 && told?.host !== target) {
    const hosts = rivals.map(({ host }) => host).join(' and ')
    throw new UsageError(`${hosts} have a ledger in data/payment. Move the older one away.`)
  }
  const ledgerFrom = isOnTarget ? undefined : holder?.host
  return { paymentHost: holder?.host ?? target, ledgerFrom, ledgerLeftOn: leaving?.host }
}

function hasData({ files }: Machine, name: string): boolean {
  return files.some((file) => file.startsWith(`${name}/`))
}

/** Raft gives a seat to another disk, but no other address to the same one. */
function refuseSameDisk({ name: group, seats }: GroupState, { machines, wanted }: Findings): void {
  if (group === 'customers') return
  for (const { id, host } of seats) {
    const name = `${group}-${id}`
    const target = machines.find((one) => one.host === wanted.get(name))
    if (target === undefined || machines.some((one) => one.host === host && one.isReached)) continue
    // If it was told of this member, the data is that of a move which was interrupted.
    if (!hasData(target, name) || target.placement.get(name) === target.host) continue
    throw new UsageError(
      `${name} cannot take its data to a new address. On ${target.host}, run bootstrap.sh stop and ` +
        `move data/${name} away. Then run this again: it gets the data from the other members.`,
    )
  }
}

/** Undefined: no member that takes writes answers. */
function reportedSeats(group: string, findings: Findings): Seat[] | undefined {
  const { machines, answers } = findings
  const renamed = (host: string): string =>
    machines.find(({ aliases }) => aliases.includes(host))?.host ?? host
  const heard = (answers.get(group) ?? []).map((one) => ({ ...one, host: renamed(one.host) }))
  const age = ({ protocolDetails: details }: MemberReport): number =>
    details.configurationIndex ?? details.epoch ?? 0
  const [latest] = heard
    .flatMap(({ report }) => (report?.writable ? report : []))
    .sort((a, b) => age(b) - age(a))
  const configuration = latest?.protocolDetails.configuration
  if (configuration === undefined) return undefined
  const isMachine = (host: string | undefined): boolean => machines.some((one) => one.host === host)
  const seats = configuration.map((one) => ({ ...one, host: renamed(one.host) }))
  return seats.map(({ id, host, role }) => {
    const own = heard.filter(({ report }) => report?.self === id)
    const inside = own.filter(({ report }) => report?.protocolDetails.outside === undefined)
    // After `./agora up`, a seat may have an address at which the member no longer listens.
    const answer =
      inside.find((one) => one.host === host) ??
      inside.find((one) => isMachine(one.host) && one.report?.writable)
    const told = machines.find(
      (machine) =>
        machine.placement.get(`${group}-${id}`) === machine.host &&
        !own.some((one) => one.host === machine.host && !inside.includes(one)),
    )
    const found = answer?.host ?? (isMachine(host) ? host : told?.host)
    return { id, host: found, isJoining: role === 'joining', works: answer !== undefined }
  })
}

/** Where the members of a group that does not run are to be started. */
function storedSeats(group: string, { machines, wanted }: Findings): Seat[] {
  const names = new Set(machines.flatMap(namesKnownTo).filter((name) => kindOf(name) === group))
  const placed = [...names].flatMap((name) => {
    const machine = keeperOf(name, machines, wanted)
    return machine === undefined ? [] : [{ name, machine }]
  })
  const seat = (name: string, host: string, works: boolean): Seat => ({
    id: numberOf(name),
    host,
    isJoining: false,
    works,
  })
  if (placed.some(({ name, machine }) => hasData(machine, name))) {
    return placed.map(({ name, machine }) => seat(name, machine.host, machine.isReached))
  }
  const holder =
    placed.find(({ machine }) => !machine.isReached)?.machine ??
    machines.find(({ files }) => files.some((file) => file.startsWith(`${group}-`)))
  if (holder !== undefined) {
    throw new UsageError(
      `No member of ${group} works, and ${holder.host} may have its data. New members would begin ` +
        'empty, so nothing is changed. Start that machine with its members, and run this again.',
    )
  }
  const founders = placementWhere(wanted, (name) => kindOf(name) === group)
  return [...founders].map(([name, host]) => seat(name, host, true))
}

function namesKnownTo({ placement, up }: Machine): string[] {
  return [...placement.keys(), ...(up?.processes ?? []).map(({ name }) => name)]
}

/** Undefined: the machine that had this replica has given it up. */
function keeperOf(
  name: string,
  machines: readonly Machine[],
  wanted: Placement,
): Machine | undefined {
  const isTold = (machine: Machine): boolean =>
    machine.placement.get(name) === machine.host ||
    (machine.up?.processes.some((process) => process.name === name) ?? false)
  const target = machines.find((one) => one.host === wanted.get(name) && hasData(one, name))
  // Somebody has copied the data to a new machine.
  if (target?.placement.size === 0) return target
  return (
    machines.find(isTold) ??
    target ??
    machines.find(
      ({ host, isReached }) =>
        !isReached && machines.some(({ placement }) => placement.get(name) === host),
    )
  )
}

/** Those that run. Servers are known by their place in a list, so it must have no gaps. */
function presentServers(kind: string, { machines, wanted }: Findings): Placement {
  const isOfKind = (name: string): boolean => kindOf(name) === kind
  const running = new Map<string, string>()
  for (const machine of machines) {
    for (const name of runsOn(machine).filter(isOfKind)) {
      if (!running.has(name) || wanted.get(name) === machine.host) running.set(name, machine.host)
    }
  }
  if (running.size === 0) {
    return placementWhere(wanted, (name) => isOfKind(name) && groupOf(name) !== 'partners')
  }
  if (/^(customers|products)/.test(kind)) return running
  const present = new Map<string, string>()
  for (let number = 0; number <= Math.max(...[...running.keys()].map(numberOf)); number += 1) {
    const name = `${kind}-${number}`
    const host = running.get(name) ?? wanted.get(name)
    if (host === undefined) break
    present.set(name, host)
  }
  return present
}
