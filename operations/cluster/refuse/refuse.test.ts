import { expect, it, onTestFinished, vi } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { RpcClient } from '../../../platform/rpc/client.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { nameOf } from '../../../replication/halt/halt.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import { newCluster } from '../cluster.ts'
import { refuseEntry } from './refuse.ts'

it.each([
  [8_000, 'refused already'],
  [60_000, 'No replica of products answers'],
])('with members that need %i ms to answer, refuse says "%s"', async (neededMs, expected) => {
  onTestFinished(() => void vi.restoreAllMocks())
  const promise = { attempt: 'a', index: 7 as LogIndex, place: 0, type: 'putUp', isRefused: true }
  const member = { protocol: 'raft', self: 0, writable: true, appliedIndex: 7, members: [] }
  vi.spyOn(Date, 'now').mockReturnValue(Date.now())
  vi.spyOn(RpcClient.prototype, 'call').mockImplementation(async (_method, _request, deadline) => {
    if (deadline.atUnixMs < Date.now() + neededMs) throw new AppError('DEADLINE_EXCEEDED')
    return { json: JSON.stringify({ ...member, protocolDetails: {}, promises: [promise] }) }
  })
  const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  const cluster = newCluster(temporaryFolder(), { products: 1, basePort: firstPort })
  await refuseEntry(cluster, { group: 'products', position: nameOf(promise), yes: false })
  expect(printed.mock.calls.join('')).toContain(expected)
})
