/**
 * Datagrams pass only between members that know each other's addresses. So a member of the sequencer
 * that misses a view, or a voter, also asks for the others' status. It may learn that it is new, that
 * it was removed, that the group has other members by now, or that one has moved with its disk.
 */
import type { Member } from '../../common/host-port.ts'
import { isSameAddress } from '../../common/host-port.ts'
import type { IdentifiedCore } from '../identity/identified-core.ts'
import { believedBy } from '../identity/reports.ts'
import { GroupAdmin, type GroupAdminOptions } from '../operator/client.ts'
import type { MemberAnswer, MemberReport } from '../operator/report.ts'
import type { Configuration, DiskId, Seat } from '../sequencer/configuration.ts'
import type { SequencerCore } from '../sequencer/core.ts'
import type { SequencerMessage } from '../sequencer/wire/message.ts'

const askEveryMs = 500

export function askForEpochs(
  identified: IdentifiedCore<SequencerMessage, SequencerCore>,
  listed: readonly Member[],
  client: Omit<GroupAdminOptions, 'members'>,
): { stop(): void } {
  const core = identified.inner
  let admin: GroupAdmin | undefined
  let isAsking = false
  const ask = async (): Promise<void> => {
    if (isAsking) return
    if (!hasQuestions(core, listed)) {
      admin?.close()
      admin = undefined
      return
    }
    isAsking = true
    const { seats, self } = core.node
    admin ??= new GroupAdmin({ ...client, members: [] })
    for (const member of [...listed, ...seats]) if (member.id !== self) admin.addAddress(member)
    const answers = await admin.askAnyGroup()
    learnFrom(core, believedBy(identified, answers))
    isAsking = false
  }
  const timer = setInterval(() => void ask(), askEveryMs).unref()
  return {
    stop() {
      clearInterval(timer)
      admin?.close()
    },
  }
}

/** A member of a view only looks for a missing voter for which its list has another address. */
function hasQuestions({ node }: SequencerCore, listed: readonly Member[]): boolean {
  const { seats, state } = node
  if (state.kind !== 'operational') return true
  const { members } = state.viewState.view
  return seats
    .filter(({ id, role }) => role === 'voter' && !members.some((member) => member.id === id))
    .some((seat) => listed.some((one) => one.id === seat.id && !isSameAddress(one, seat)))
}

export function learnFrom(core: SequencerCore, answers: readonly MemberAnswer[]): void {
  const told = answers.flatMap(({ report }) => configurationIn(report) ?? [])
  for (const configuration of told.sort((a, b) => b.epoch - a.epoch)) core.learn(configuration)
  const { hardState, seats, self } = core.node
  const { groupId, epoch, seats: stored } = hardState.configuration
  if (epoch === 0) return
  stored.forEach((seat, place) => {
    const own = answers.filter(({ report }) => report?.self === seat.id)
    const isThere = own.some((answer) => isSameAddress(answer, seats[place] as Seat))
    if (seat.id === self || seat.role !== 'voter' || isThere) return
    const moved = own.find(({ report }) => {
      const details = report?.protocolDetails
      return details?.groupId === groupId && details.disk === seat.disk && !details.outside
    })
    if (moved !== undefined) core.learnAddress(seat, { host: moved.host, port: moved.port })
  })
}

function configurationIn(report: MemberReport | undefined): Configuration | undefined {
  const { groupId, epoch, configuration } = report?.protocolDetails ?? {}
  if (groupId === undefined || epoch === undefined || configuration === undefined) return undefined
  const seats = configuration.map(({ id, host, port, role, disk }): Seat => {
    return { id, host, port, role: role === 'voter' ? role : 'joining', disk: disk as DiskId }
  })
  return { groupId, epoch, seats }
}
