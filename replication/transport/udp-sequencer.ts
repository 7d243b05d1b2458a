/** Runs the rotating sequencer over UDP, for replica/start.ts. */
import { randomInt } from 'node:crypto'
import { type Random, seededRandom } from '../../common/random.ts'
import { sequencerGist } from '../recording/gist.ts'
import { type SequencerSettings, udpAddress } from '../replica/config.ts'
import type { Protocol, ReplicaContext } from '../replica/plan.ts'
import { clusterIdOf, defaultSequencerConfig, type SequencerConfig } from '../sequencer/config.ts'
import { SequencerCore } from '../sequencer/core.ts'
import { type RepairCounters, zeroRepairCounters } from '../sequencer/repair/repair.ts'
import { sequencerCodec } from '../sequencer/wire/codec.ts'
import type { SequencerMessage } from '../sequencer/wire/message.ts'
import { packedFrameBytes } from './udp/frame.ts'
import { type CounterRow, showCounters, udpCounterRows } from './udp/reporting.ts'
import { UdpTransport } from './udp/udp.ts'

/** Not shorter, because each tick wakes the process, and one machine may run all members. */
const tickMs = 10

const repairCounterRows: readonly CounterRow<RepairCounters>[] = [
  ['asked_total', 'Entries and requests asked for, repetitions included', (c) => c.asked],
  ['answered_total', 'Parts sent again because a member asked for them', (c) => c.answered],
  ['suppressed_total', 'Parts not sent again: too soon, or too many', (c) => c.suppressed],
  ['unneeded_total', 'Parts asked for that arrived more than once', (c) => c.unneeded],
  [
    'probes_total',
    'Messages sent because own requests or entries made no progress',
    (c) => c.probes,
  ],
]

/** Binds the member's UDP socket, one port above its gRPC port. */
export async function openSequencer(
  group: string,
  context: ReplicaContext,
  { sequencer }: SequencerSettings,
): Promise<Protocol<SequencerMessage>> {
  const { self, members } = context
  const cluster = clusterIdOf(group)
  const random = seededRandom(randomInt(2 ** 32))
  const transport = await openTransport(cluster, context, sequencer, random)
  let core: SequencerCore | undefined
  const repairCounters = () => core?.node.repairCounters ?? zeroRepairCounters()
  return {
    codec: sequencerCodec,
    gistOf: sequencerGist,
    transport,
    showMetrics: (registry) => {
      showCounters(registry, 'agora_replica_udp', udpCounterRows, () => transport.counters)
      showCounters(registry, 'agora_replica_repair', repairCounterRows, repairCounters)
    },
    tickMs,
    heartbeats: { everyMs: sequencer.idleStatusMs, timeoutMs: sequencer.failureTimeoutMs },
    peerServices: [],
    createCore: (durable) => {
      core = new SequencerCore({
        self: self.id,
        members: members.map(({ id }) => id),
        cluster,
        durable,
        startedAtUnixMs: Date.now(),
        random,
        config: coreConfig(sequencer),
      })
      return core
    },
  }
}

function openTransport(
  cluster: number,
  { self, members, config, logger }: ReplicaContext,
  sequencer: SequencerSettings['sequencer'],
  random: Random,
): Promise<UdpTransport> {
  const { multicast, datagramMaxBytes } = sequencer
  const { datagramRepeat: repeatShare, datagramDelay: delayShare } = sequencer
  const { datagramLoss: lossShare } = config
  const hasFaults = lossShare + repeatShare + delayShare > 0
  return UdpTransport.open({
    self: self.id,
    members: members.map((member) => ({ ...member, ...udpAddress(member) })),
    cluster,
    secret: config.clusterSecret,
    logger,
    datagramMaxBytes,
    ...(multicast === undefined ? {} : { multicast }),
    ...(hasFaults ? { faults: { random, lossShare, repeatShare, delayShare } } : {}),
  })
}

function coreConfig(sequencer: SequencerSettings['sequencer']): SequencerConfig {
  return {
    ...defaultSequencerConfig,
    tickMs,
    failureTimeoutMs: sequencer.failureTimeoutMs,
    heartbeatMs: sequencer.idleStatusMs,
    repairMinMs: sequencer.repairMinMs,
    repairMaxMs: Math.max(sequencer.repairMinMs, defaultSequencerConfig.repairMaxMs),
    messageTargetBytes: sequencer.datagramMaxBytes - packedFrameBytes,
  }
}
