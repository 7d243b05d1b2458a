import { expect, it } from 'vitest'
import { createMetrics } from '../../../platform/observability/metrics.ts'
import { showCounters, udpCounterRows, zeroCounters } from './reporting.ts'

it('the metrics show the present value of each counter, with refusals by reason', async () => {
  const registry = createMetrics({ process: 'customers-0', defaults: false })
  const counters = zeroCounters()
  showCounters(registry, 'agora_replica_udp', udpCounterRows, () => counters)
  counters.sent = 3
  counters.receivedBytes = 700
  Object.assign(counters.refused, { foreign: 1, unconfirmed: 6 })
  await registry.metrics()
  counters.sent = 5
  counters.sendQueueFull = 2
  const lines = (await registry.metrics()).split('\n').filter((line) => !line.startsWith('#'))
  const shown = lines.map((line) =>
    line.replace('agora_replica_udp_', '').replace(/,?process="customers-0"/, ''),
  )
  expect(shown).toEqual(
    expect.arrayContaining([
      'datagrams_sent_total{} 5',
      'bytes_received_total{} 700',
      'datagrams_unsent_total{reason="queue_full"} 2',
      'datagrams_refused_total{reason="foreign"} 1',
      'datagrams_refused_total{reason="unconfirmed"} 6',
    ]),
  )
})
