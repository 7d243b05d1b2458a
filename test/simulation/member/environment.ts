/** What the simulator gives a member: its protocol, its delays, and where it reports to. */
import type { Member } from '../../../common/host-port.ts'
import type { MemberId } from '../../../common/member.ts'
import type { Random } from '../../../common/random.ts'
import type { Delivered, ProtocolCore } from '../../../replication/protocol.ts'
import type { EventQueue } from '../event-queue.ts'
import type {
  AppliedEntry,
  EnvironmentBug,
  MemberView,
  ReceivedMessage,
  SentMessage,
  SimulatedProtocol,
  Step,
} from '../types.ts'
import type { ReadState } from './state-source.ts'

export type MemberEnvironment<M, Core extends ProtocolCore<M>> = {
  readonly protocol: SimulatedProtocol<M, Core>
  /** The configured members, if this member starts now. */
  readonly configured: () => readonly Member[]
  readonly random: Random
  readonly queue: EventQueue
  readonly environmentBug: EnvironmentBug | undefined
  readonly clockSpeed: number
  readonly diskMs: () => number
  readonly applyMs: () => number
  readonly fetchMs: () => number
  readonly fetchFails: () => boolean
  readonly readState: ReadState
  readonly send: (sent: SentMessage<M>, receivers: readonly MemberId[]) => void
  readonly received: (received: ReceivedMessage<M>) => void
  readonly deliver: (member: MemberView<Core>, delivered: Delivered) => AppliedEntry
  readonly stepped: (step: Step) => void
  readonly trace: ((line: string) => void) | undefined
}
