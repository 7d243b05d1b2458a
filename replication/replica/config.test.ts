import { expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import { loadConfig } from '../../platform/config.ts'
import { sequencerConfig } from './config.ts'

it.each([
  [['127.0.0.1', 'localhost', '::1'], {}, 8_000],
  [['127.0.0.1', 'db-1.example'], {}, 1_400],
  [['127.0.0.1'], { SEQUENCER_DATAGRAM_MAX_BYTES: '600' }, 600],
])('members at %j, with %j, send datagrams of up to %i bytes', (hosts, environment, bytes) => {
  const members = hosts.map((host, id) => ({ id: memberId(id), host, port: 6_080 + 5 * id }))
  const config = loadConfig((read) => sequencerConfig(read, members, 'CUSTOMER_DBS'), environment)
  expect(config.sequencer.datagramMaxBytes).toBe(bytes)
})
