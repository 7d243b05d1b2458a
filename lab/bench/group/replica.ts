/**
 * The program of a member of a measured group: a replica with a real database and a durable log,
 * and the smallest possible application. For example:
 *
 *     node dist/lab/bench/group/replica.js --protocol raft --id 0 --apply none
 */
import process from 'node:process'
import { parseArgs } from 'node:util'
import { customersReplicaConfig } from '../../../db-customers/config.ts'
import { productsReplicaConfig } from '../../../db-products/config.ts'
import { loadConfigOrExit } from '../../../platform/config.ts'
import type { ReplicaPlan } from '../../../replication/replica/plan.ts'
import { memberFromArguments, runReplica } from '../../../replication/replica/run.ts'
import { openRaft } from '../../../replication/transport/grpc-raft.ts'
import { openSequencer } from '../../../replication/transport/udp-sequencer.ts'
import { commandCodec, type WriteBody } from './command.ts'
import { MemoryLog } from './memory-log.ts'
import { memberService } from './member-service.ts'
import {
  type ApplyMode,
  type MeasuredStateMachine,
  openStateMachine,
  rowApplication,
} from './state-machines.ts'

const { values } = parseArgs({
  options: {
    protocol: { type: 'string' },
    id: { type: 'string', default: '' },
    apply: { type: 'string', default: 'none' },
    'no-durability': { type: 'boolean', default: false },
  },
})

// Standard input ends with the process that started this one, even if that was killed.
process.stdin.resume()
process.stdin.once('end', () => process.kill(process.pid, 'SIGTERM'))

if (values.protocol === 'raft') {
  const group = 'products'
  const config = loadConfigOrExit(productsReplicaConfig)
  await run({
    group,
    protocolName: 'raft',
    config,
    members: config.productDbs,
    openProtocol: (seat) => openRaft(group, seat, config),
  })
} else {
  const group = 'customers'
  const config = loadConfigOrExit(customersReplicaConfig)
  await run({
    group,
    protocolName: 'sequencer',
    config,
    members: config.customerDbs,
    openProtocol: (seat) => openSequencer(group, seat, config),
  })
}

type ProtocolOf<M> = Pick<
  ReplicaPlan<WriteBody, M>,
  'group' | 'protocolName' | 'config' | 'members' | 'openProtocol'
>

async function run<M>(protocol: ProtocolOf<M>): Promise<void> {
  let machine: MeasuredStateMachine | undefined
  await runReplica<WriteBody, M>({
    ...protocol,
    self: memberFromArguments(protocol.members, ['--id', values.id]),
    madeWith: {},
    application: rowApplication,
    openStateMachine: async (client) => {
      machine = await openStateMachine(values.apply as ApplyMode, client)
      return machine
    },
    ...(values['no-durability'] ? { openStorage: () => new MemoryLog() } : {}),
    commands: commandCodec,
    service: (parts) => memberService(parts, () => machine?.appliedIndex ?? 0),
    protoFiles: [],
  })
}
