/** Raft over gRPC streams, as the products group runs it. */
import { randomInt } from 'node:crypto'
import { seededRandom } from '../../common/random.ts'
import { stampedMessages, withGroupIdentity } from '../identity/open.ts'
import type { Stamped } from '../identity/stamp.ts'
import type { DurableState } from '../protocol.ts'
import { raftCodec } from '../raft/codec.ts'
import { RaftCore } from '../raft/core.ts'
import { raftOptionsFrom } from '../raft/options.ts'
import { asDisk, asIncarnation, type RaftMessage } from '../raft/types.ts'
import { raftGist } from '../recording/gist.ts'
import type { RaftConfig } from '../replica/config.ts'
import type { Protocol, ReplicaContext } from '../replica/plan.ts'
import { askForIdentity } from './ask-for-identity.ts'
import { GrpcPeers } from './grpc/peers.ts'

/** Two ticks per heartbeat and twelve per minimum election timeout, with the default settings. */
const tickMs = 25

/** Opens streams to the peers at once. Their streams arrive through `peerServices`. */
export async function openRaft(
  group: string,
  { self, members, config, logger }: ReplicaContext,
  { raft }: RaftConfig,
): Promise<Protocol<Stamped<RaftMessage>>> {
  const random = seededRandom(randomInt(0x1_0000_0000))
  let asking: { stop(): void } | undefined
  const transport = new GrpcPeers({
    self: self.id,
    members,
    group,
    secret: config.clusterSecret,
    logger,
    loss: { share: config.datagramLoss, random },
  })
  const createCore = (durable: DurableState): RaftCore =>
    new RaftCore({
      self: self.id,
      members,
      newDisk: asDisk(randomInt(1, 2 ** 48 - 1)),
      // 48 random bits, so that an incarnation never repeats an earlier one.
      incarnation: asIncarnation(randomInt(1, 2 ** 48 - 1)),
      random,
      durable,
      options: raftOptionsFrom({ tickMs, ...raft }),
    })
  return {
    ...stampedMessages(raftCodec, raftGist),
    transport: {
      send: (to, message) => transport.send(to, message),
      broadcast: (message) => transport.broadcast(message),
      setPeers: (peers) => transport.setPeers(peers),
      onMessage: (receive) => transport.onMessage(receive),
      onSuspect: (suspect) => transport.onSuspect(suspect),
      close: () => {
        asking?.stop()
        return transport.close()
      },
    },
    tickMs,
    heartbeats: { everyMs: raft.heartbeatMs, timeoutMs: raft.electionMinMs },
    createCore: (durable) => {
      const identified = withGroupIdentity<RaftMessage, RaftCore>({
        self: self.id,
        members,
        durable,
        tickMs,
        createCore,
      })
      const others = members.filter(({ id }) => id !== self.id)
      asking = askForIdentity(identified, { group, secret: config.clusterSecret, members: others })
      return identified
    },
    peerServices: [transport.service],
  }
}
