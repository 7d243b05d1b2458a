/** Runs the rotating sequencer over UDP, for replica/start.ts. */
import { randomInt } from 'node:crypto'
import { type Random, seededRandom } from '../../common/random.ts'
import { stampedMessages, withGroupIdentity } from '../identity/open.ts'
import { type Stamped, stampBytes } from '../identity/stamp.ts'
import type { DurableState } from '../protocol.ts'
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
import type { Member } from '../../common/host-port.ts'
import { askForEpochs } from './ask-for-epochs.ts'
import { IdleConnections } from './refusals.ts'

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
): Promise<Protocol<Stamped<SequencerMessage>>> {
  const { self, members } = context
  const cluster = clusterIdOf(group)
  const random = seededRandom(randomInt(2 ** 32))
  const transport = await openTransport(cluster, context, sequencer, random)
  const connections = new IdleConnections({ group, secret: context.config.clusterSecret })
  let core: SequencerCore | undefined
  let asking: { stop(): void } | undefined
  const repairCounters = () => core?.node.repairCounters ?? zeroRepairCounters()
  return {
    ...stampedMessages(sequencerCodec, sequencerGist),
    transport: {
      send: (to, message) => transport.send(to, message),
      broadcast: (message) => transport.broadcast(message),
      setPeers: (peers) => {
        transport.setPeers(peers.map(withUdpAddress))
        connections.setPeers(peers)
      },
      onMessage: (receive) => transport.onMessage(receive),
      onSuspect: (suspect) => connections.onSuspect(suspect),
      close: () => {
        connections.close()
        asking?.stop()
        return transport.close()
      },
    },
    showMetrics: (registry) => {
      showCounters(registry, 'agora_replica_udp', udpCounterRows, () => transport.counters)
      showCounters(registry, 'agora_replica_repair', repairCounterRows, repairCounters)
    },
    tickMs,
    heartbeats: { everyMs: sequencer.idleStatusMs, timeoutMs: sequencer.failureTimeoutMs },
    peerServices: [],
    createCore: (durable, data) => {
      const createCore = (ofCore: DurableState): SequencerCore =>
        new SequencerCore({
          self: self.id,
          members,
          founders: data.founders,
          cluster,
          durable: ofCore,
          startedAtUnixMs: Date.now(),
          random,
          config: coreConfig(sequencer),
        })
      const identified = withGroupIdentity<SequencerMessage, SequencerCore>({
        self: self.id,
        members,
        durable,
        tickMs,
        createCore,
      })
      core = identified.inner
      asking = askForEpochs(identified, members, { group, secret: context.config.clusterSecret })
      return identified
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
    members: members.map(withUdpAddress),
    cluster,
    secret: config.clusterSecret,
    logger,
    datagramMaxBytes,
    ...(multicast === undefined ? {} : { multicast }),
    ...(hasFaults ? { faults: { random, lossShare, repeatShare, delayShare } } : {}),
  })
}

function withUdpAddress(member: Member): Member {
  return { id: member.id, ...udpAddress(member) }
}

function coreConfig(sequencer: SequencerSettings['sequencer']): SequencerConfig {
  return {
    ...defaultSequencerConfig,
    tickMs,
    failureTimeoutMs: sequencer.failureTimeoutMs,
    heartbeatMs: sequencer.idleStatusMs,
    repairMinMs: sequencer.repairMinMs,
    repairMaxMs: Math.max(sequencer.repairMinMs, defaultSequencerConfig.repairMaxMs),
    messageTargetBytes: sequencer.datagramMaxBytes - packedFrameBytes - stampBytes,
  }
}
