/**
 * A replica of the customers group: its state machine, its protocol (the sequencer), its service.
 */
import type { Member } from '../common/host-port.ts'
import type { Stamped } from '../replication/identity/stamp.ts'
import type { ReplicaPlan } from '../replication/replica/plan.ts'
import type { SequencerMessage } from '../replication/sequencer/wire/message.ts'
import { openSequencer } from '../replication/transport/udp-sequencer.ts'
import { customersProto } from './api.ts'
import { customersApplication } from './application.ts'
import type { CustomersCommand } from './calls.ts'
import type { CustomersReplicaConfig } from './config.ts'
import { readBackupStatus } from './office/backups.ts'
import { customersService } from './service.ts'

export function customersReplica(
  config: CustomersReplicaConfig,
  self: Member,
): ReplicaPlan<CustomersCommand, Stamped<SequencerMessage>> {
  const group = 'customers'
  const { currency, currencyDecimals } = config
  return {
    group,
    protocolName: 'sequencer',
    self,
    members: config.customerDbs,
    config,
    madeWith: { members: config.customerDbs.map(({ id }) => id), currency, currencyDecimals },
    prices: { config },
    application: customersApplication(),
    openProtocol: (seat) => openSequencer(group, seat, config),
    service: customersService,
    // Otherwise the backups are those of PostgreSQL, of which Agora does not hear.
    ...(Object.values(config.engines).every((one) => one === 'replicas') && { readBackupStatus }),
    protoFiles: [customersProto],
  }
}
