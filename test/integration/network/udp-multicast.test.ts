/** IP multicast between members on this machine, over loopback. */
import { createSocket } from 'node:dgram'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, describe, expect, it } from 'vitest'
import { need, needs } from '../../../platform/testing/needs.ts'
import { until } from '../../../platform/until.ts'
import {
  at,
  boundSocket,
  closed,
  closeStations,
  freePorts,
  group,
  knowsAll,
  type Station,
  station,
} from './udp-stations.ts'

/** Test runs at the same time use different ports, so they do not hear each other. */
const address = '239.255.77.1'

afterEach(closeStations)

/** Whether the system delivers multicast on loopback. Uses none of Agora's code. */
async function hasMulticast(): Promise<boolean> {
  const [port = 0] = await freePorts(1)
  const receiver = createSocket({ type: 'udp4', reuseAddr: true })
  const sender = await boundSocket()
  try {
    await new Promise<void>((resolve, reject) => {
      receiver.once('error', reject)
      receiver.bind(port, address, resolve)
    })
    receiver.addMembership(address, '127.0.0.1')
    sender.setMulticastInterface('127.0.0.1')
    let arrived = false
    receiver.on('message', () => {
      arrived = true
    })
    for (let attempt = 0; attempt < 50 && !arrived; attempt += 1) {
      sender.send('does this arrive?', port, address, () => undefined)
      await sleep(100)
    }
    return arrived
  } catch {
    return false
  } finally {
    await Promise.all([closed(receiver), closed(sender)])
  }
}

async function multicastGroup(size: number): Promise<Station[]> {
  const [port = 0] = await freePorts(1)
  return group(size, { multicast: { host: address, port } })
}

/** Broadcasts until multicast is known to arrive at all others. */
async function untilReached(from: Station, others: readonly Station[]): Promise<void> {
  await until(() => {
    from.transport.broadcast(Buffer.from('are you there?'))
    return others.every(({ id }) => from.transport.isMulticastTo(id))
  })
}

const texts = ({ inbox }: Station): string[] => inbox.map(({ bytes }) => bytes.toString())

const multicastOnLoopback = need('multicast on loopback', await hasMulticast())

describe('a multicast group', needs(multicastOnLoopback), () => {
  it('gets one datagram for all members, and each receives it once', async () => {
    const stations = await multicastGroup(4)
    const [sender, ...others] = stations as [Station, ...Station[]]
    await untilReached(sender, others)
    const before = { ...sender.transport.counters }
    for (let turn = 0; turn < 10; turn += 1) {
      sender.transport.broadcast(Buffer.from(`to all ${turn}`))
      await Promise.resolve()
    }
    const { sent, sentMulticast } = sender.transport.counters
    // One more may ask whether multicast still arrives.
    expect(sent - before.sent).toBeLessThanOrEqual(11)
    expect(sentMulticast - before.sentMulticast).toBe(sent - before.sent)
    const wanted = Array.from({ length: 10 }, (_, turn) => `to all ${turn}`)
    const isToAll = (text: string): boolean => text.startsWith('to all')
    await until(() => others.every((one) => texts(one).includes('to all 9')))
    for (const one of others) expect(texts(one).filter(isToAll)).toEqual(wanted)
    expect(sender.inbox).toEqual([])
    expect(stations.flatMap(({ warnings }) => warnings)).toEqual([])
  })

  it('also reaches a member that has not joined it', async () => {
    const ports = await freePorts(3)
    const [port = 0] = await freePorts(1)
    const multicast = { host: address, port }
    const sender = await station(0, ports, { multicast })
    const joined = await station(1, ports, { multicast })
    const alone = await station(2, ports)
    const all = [sender, joined, alone]
    await until(() => all.every((one) => knowsAll(one, all)))
    await untilReached(sender, [joined])
    expect(sender.transport.isMulticastTo(alone.id)).toBe(false)
    sender.transport.broadcast(Buffer.from('by two ways'))
    await until(() => texts(joined).includes('by two ways'))
    await until(() => texts(alone).includes('by two ways'))
  })

  it('also reaches a member that returns without joining it', async () => {
    const ports = await freePorts(2)
    const [port = 0] = await freePorts(1)
    const multicast = { host: address, port }
    const sender = await station(0, ports, { multicast })
    const joined = await station(1, ports, { multicast })
    await until(() => knowsAll(sender, [sender, joined]))
    await untilReached(sender, [joined])
    await joined.transport.close()
    const again = await station(1, ports) // Without multicast.
    await until(() => sender.transport.counters.sessionsConfirmed === 2)
    expect(sender.transport.isMulticastTo(again.id)).toBe(false)
    sender.transport.broadcast(Buffer.from('welcome'))
    await until(() => texts(again).includes('welcome'))
  })
})

it('a multicast group that cannot be joined is reported, and unicast is used', async () => {
  const ports = await freePorts(2)
  // This is no multicast address, so the system refuses it.
  const multicast = { host: '127.0.0.1', port: ports[1] as number }
  const stations = [await station(0, ports, { multicast }), await station(1, ports)]
  await until(() => stations.every((one) => knowsAll(one, stations)))
  expect(at(stations, 0).warnings).toEqual([expect.stringMatching(/works without multicast/)])
  at(stations, 0).transport.broadcast(Buffer.from('to all'))
  await until(() => texts(at(stations, 1)).length === 1)
})
