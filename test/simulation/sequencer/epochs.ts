/** The configurations of a simulated sequencer group, and the invariants of their changes. */
import { type MemberId, quorumOf } from '../../../common/member.ts'
import {
  type Configuration,
  firstConfiguration,
  seatOf,
  votersOf,
  withSeat,
} from '../../../replication/sequencer/configuration.ts'
import type { SequencerCore } from '../../../replication/sequencer/core.ts'
import {
  decodeContext,
  decodeEntry,
  isEmptyDisk,
} from '../../../replication/sequencer/log/disk-format.ts'
import { incarnationIn, type View, viewIdText } from '../../../replication/sequencer/view.ts'
import type { SequencerMessage } from '../../../replication/sequencer/wire/message.ts'
import { require } from '../failure.ts'
import { addressOf } from '../member/peers.ts'
import type { SimulationCheck, World } from '../types.ts'

type Check = SimulationCheck<SequencerMessage, SequencerCore>

export type Epochs = {
  /** By epoch: the configurations whose changes were delivered, and the index of each change. */
  readonly delivered: { readonly configuration: Configuration; readonly index: number }[]
  /** Those that were requested, or that a candidate's datagram may cause. */
  readonly possible: Set<Configuration>
}

const byWorld = new WeakMap<World<SequencerCore>, Epochs>()

export function epochsOf(world: World<SequencerCore>): Epochs {
  let epochs = byWorld.get(world)
  if (epochs === undefined) {
    const founders = Array.from({ length: world.options.members }, (_, id) => addressOf(id))
    const delivered = [{ configuration: firstConfiguration(founders), index: 0 }]
    epochs = { delivered, possible: new Set() }
    byWorld.set(world, epochs)
  }
  return epochs
}

export function votersOfEpoch(world: World<SequencerCore>, epoch: number): MemberId[] {
  const known = epochsOf(world).delivered[epoch]
  require(known !== undefined, 'one configuration', () => `epoch ${epoch} has not begun`)
  return votersOf(known.configuration.seats)
}

/** The epoch in which the entry at this index is ordered, once all before it are delivered. */
export function epochAt(world: World<SequencerCore>, index: number): number {
  return epochsOf(world).delivered.findLastIndex((one) => one.index < index)
}

/** Invariant 10: all members agree on each epoch's configuration. It also keeps epochsOf() current. */
export function oneConfiguration(): Check {
  const name = 'one configuration'
  const compared = new WeakSet<Configuration>()
  const compare = (world: World<SequencerCore>, id: MemberId, held: Configuration): void => {
    if (held.epoch === 0 || compared.has(held)) return
    compared.add(held)
    const agreed = epochsOf(world).delivered[held.epoch]?.configuration
    require(textOf(agreed) === textOf(held), name, () =>
      `member ${id} has ${textOf(held)} in epoch ${held.epoch}, delivered was ${textOf(agreed)}`)
  }
  return {
    name,
    onDeliver(world, member, { index, context }) {
      const { configuration } = decodeContext(context)
      const { delivered } = epochsOf(world)
      if (configuration?.epoch === delivered.length) delivered.push({ configuration, index })
      const epoch = configuration?.epoch ?? 0
      require(epoch === epochAt(world, index + 1), name, () =>
        `member ${member.id} delivers ${index} in epoch ${epoch}`)
      if (configuration !== undefined) compare(world, member.id, configuration)
    },
    afterStep(world, { member }) {
      const node = world.members[member]?.core?.node
      // An empty disk may have heard a stranger. It must forget that before it takes any data.
      if (node === undefined || (node.log.orderedUpTo < 0 && isEmptyDisk(node.hardState))) return
      compare(world, member, node.hardState.configuration)
      if (node.change !== undefined) epochsOf(world).possible.add(node.change.configuration)
    },
    onSend(world, { from, message }) {
      const { delivered, possible } = epochsOf(world)
      for (const part of message.parts) {
        if (part.kind !== 'candidate') continue
        const { epoch } = message.header
        const seats = delivered[epoch]?.configuration.seats ?? []
        const voter = { ...addressOf(from), role: 'voter', disk: part.disk } as const
        const isNew = ![...possible].some(
          (one) => one.epoch === epoch + 1 && seatOf(one.seats, from)?.disk === part.disk,
        )
        if (isNew) possible.add({ groupId: 0, epoch: epoch + 1, seats: withSeat(seats, voter) })
      }
    },
  }
}

function textOf(configuration: Configuration | undefined): string {
  return configuration?.seats.map(({ id, role, disk }) => `${id} ${role} ${disk}`).join() ?? 'none'
}

/** The rules of decision 65, whether or not breaking one does harm in this run. */
export function changes(): Check {
  const views = new Map<string, { readonly view: View; readonly epoch: number }>()
  /** By member and disk: the longest log that it has had. */
  const logEnds = new Map<string, number>()
  /** The views in which changes were checked, each with the configuration that it asks for. */
  const requested = new Set<string>()
  let checkedUpTo = 0
  return {
    name: 'changes',
    afterStep({ members }, { member }) {
      const node = members[member]?.core?.node
      if (node === undefined) return
      const { configuration, disk } = node.hardState
      const { change } = node
      if (change) requested.add(`${viewIdText(change.checkedIn)} ${textOf(change.configuration)}`)
      if (node.role === 'joining') {
        const key = `${member} ${disk}`
        logEnds.set(key, Math.max(logEnds.get(key) ?? 0, node.log.receivedUpTo + 1))
      }
      if (node.state.kind !== 'operational') return
      const { view } = node.state.viewState
      views.set(viewIdText(view.id), { view, epoch: configuration.epoch })
    },
    onDeliver(world, member, { index }) {
      const stored = member.disk.entries.find((entry) => entry.index === index)
      if (index <= checkedUpTo || stored === undefined) return
      checkedUpTo = index
      const epoch = epochAt(world, index)
      const issuer = views.get(viewIdText(decodeEntry(stored).sequence.viewId))
      require(issuer?.epoch === epoch, 'end of epoch', () =>
        `${index} was assigned in epoch ${issuer?.epoch}, and belongs to ${epoch}`)
      const [before, after] = epochsOf(world).delivered.slice(epoch)
      if (before === undefined || after?.index !== index) return
      const isChecked = requested.has(
        `${viewIdText(issuer.view.id)} ${textOf(after.configuration)}`,
      )
      require(isChecked, 'live majority', () =>
        `${index} is a change that its view has not checked`)
      const voters = votersOf(after.configuration.seats)
      const former = votersOf(before.configuration.seats)
      const added = after.configuration.seats.filter(
        ({ id, role }) => role === 'voter' && !former.includes(id),
      )
      const removed = former.filter((id) => !voters.includes(id))
      require(added.length + removed.length <= 1, 'one voter', () =>
        `${index} changes the voters from ${former} to ${voters}`)
      for (const { id, disk } of added) {
        require((logEnds.get(`${id} ${disk}`) ?? 0) >= before.index, 'caught up', () =>
          `${index} gives member ${id} a vote before it has the log up to ${before.index}`)
      }
      const live = voters.filter((id) => incarnationIn(issuer.view, id) !== undefined)
      require(live.length + added.length >= quorumOf(voters.length), 'live majority', () =>
        `${index} leaves the voters ${voters}, of which ${live} are in the view`)
    },
  }
}
