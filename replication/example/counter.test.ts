import { assert, describe, expect, it, onTestFinished, vi } from 'vitest'
import { firstPort } from '../../platform/testing/ports.ts'
import { GrpcPeers } from '../transport/grpc/peers.ts'
import { increment, type ProtocolName, type Replica, read, startGroup } from './counter.ts'

async function start(name: ProtocolName, loss: string): Promise<Replica[]> {
  const group = await startGroup(name, { firstPort, loss })
  onTestFinished(async () => void (await Promise.all(group.map((replica) => replica.close()))))
  return group
}

/** Ten at each member, all at once. */
const incrementAll = (group: readonly Replica[]): Promise<number[]> =>
  Promise.all(group.flatMap((replica) => Array.from({ length: 10 }, () => increment(replica))))

describe.each(['raft', 'sequencer'] as const)('a counter with %s', (name) => {
  it.each(['0', '0.1'])('counts each request once, at a loss of %s', async (loss) => {
    const group = await start(name, loss)
    const results = await incrementAll(group)
    expect(results.toSorted((a, b) => a - b)).toEqual(results.map((_, place) => place + 1))
    for (const replica of group) expect(await increment(replica, 'repeated')).toBe(31)
    expect(await Promise.all(group.map(read))).toEqual([31, 31, 31])
  })
})

it('counts a command once that a Raft follower has forwarded twice', async () => {
  const group = await start('raft', '0')
  await Promise.all(group.map(read))
  const follower = group.find(({ log }) => log.status().protocolDetails.role === 'follower')
  assert(follower !== undefined)
  const applies = group.map(({ counter }) => vi.spyOn(counter, 'apply'))
  const isOrderedTwice = (): boolean =>
    applies.some(({ mock }) => mock.calls.flatMap(([batch]) => batch).length > 1)

  // Until then, each append that would show the follower its command is lost.
  const { send } = GrpcPeers.prototype
  const { self } = follower.log.status()
  const lossy = vi.spyOn(GrpcPeers.prototype, 'send')
  onTestFinished(() => lossy.mockRestore())
  lossy.mockImplementation(function (this: GrpcPeers, to, message) {
    const isLost = to === self && Buffer.from(message).includes('only-once') && !isOrderedTwice()
    if (!isLost) send.call(this, to, message)
  })

  const deadline = { atUnixMs: Date.now() + 60_000 }
  expect(await follower.log.submit({ requestId: 'only-once' }, deadline)).toBe(1)
  expect(await Promise.all(group.map(read))).toEqual([1, 1, 1])
  expect(isOrderedTwice()).toBe(true)
})
