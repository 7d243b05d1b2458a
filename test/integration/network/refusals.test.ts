/** Which ends of a connection give the hint that a process has died, for both transports. */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { Member } from '../../../common/host-port.ts'
import { memberId } from '../../../common/member.ts'
import { startGrpcServer } from '../../../platform/rpc/server.ts'
import { silent } from '../../../platform/testing/log.ts'
import { eventually } from '../../../platform/until.ts'
import { GrpcPeers } from '../../../replication/transport/grpc/peers.ts'
import { IdleConnections } from '../../../replication/transport/refusals.ts'

const host = '127.0.0.1'
const shared = { group: 'test', secret: 'a secret of the cluster', logger: silent }

/** The address of a member. It passes connections on to `target.port`. */
async function proxy(id: number) {
  const sockets = new Set<Socket>()
  const target = { port: 0 }
  const counts = { accepted: 0, answered: 0 }
  const server = createServer((outer) => {
    counts.accepted += 1
    const inner = connect(target.port, host)
    // After the handshake come HTTP/2's settings.
    inner.once('data', () => inner.once('data', () => (counts.answered += 1)))
    for (const [from, to] of [
      [outer, inner],
      [inner, outer],
    ] as const) {
      sockets.add(from)
      from.on('error', () => undefined).on('close', () => to.destroy())
      from.pipe(to)
    }
  })
  await once(server.listen(0, host), 'listening')
  const cut = (): void => {
    for (const socket of sockets) socket.resetAndDestroy()
    sockets.clear()
  }
  const close = (): void => {
    server.close()
    cut()
  }
  onTestFinished(close)
  const member: Member = { id: memberId(id), host, port: (server.address() as AddressInfo).port }
  return { member, target, counts, cut, close }
}

/** Member 0 watches member 1. `untilConnected` waits for a further connection between them. */
async function pair(kind: 'streams' | 'idle connections') {
  const proxies = [await proxy(0), await proxy(1)] as const
  const members = proxies.map(({ member }) => member)
  const suspected: number[] = []
  let heard = 0
  const peers = members.map(({ id }) =>
    kind === 'streams' ? new GrpcPeers({ ...shared, self: id, members }) : undefined,
  )
  for (const [id, { target }] of proxies.entries()) {
    const services = peers[id] ? [peers[id].service] : []
    const server = await startGrpcServer({ ...shared, host, port: 0, services })
    target.port = server.port
    onTestFinished(async () => {
      await peers[id]?.close()
      await server.close(0)
    })
  }
  const idle = new IdleConnections(shared)
  onTestFinished(() => idle.close())
  if (kind === 'idle connections') idle.setPeers(members.slice(1))
  ;(peers[0] ?? idle).onSuspect((id, hint) => hint === 'refused' && suspected.push(id))
  peers[0]?.onMessage((_from, message) => (heard = message[0] ?? 0))
  const count = () => (kind === 'streams' ? heard : proxies[1].counts.answered)
  const untilConnected = async (before = count()): Promise<void> => {
    await eventually(() => {
      // Each wait has its own number, because messages from before a cut may still arrive.
      peers[1]?.send(memberId(0), Uint8Array.of(before + 1))
      expect(count()).toBeGreaterThan(before)
    })
  }
  await untilConnected(0)
  return { proxies, peers, suspected, untilConnected }
}

describe.each(['streams', 'idle connections'] as const)('with %s', (kind) => {
  it('a member is suspected when its connection ends and its port refuses', async () => {
    const { proxies, peers, suspected } = await pair(kind)
    proxies[1].close()
    await peers[1]?.close()
    await eventually(() => expect(suspected).toContain(1))
  })

  it('nobody is suspected when a proxy cuts all connections', async () => {
    const { proxies, suspected, untilConnected } = await pair(kind)
    for (let cuts = 0; cuts < 3; cuts += 1) {
      const { accepted } = proxies[1].counts
      for (const one of proxies) one.cut()
      await untilConnected()
      // Four probes and the new connection.
      await eventually(() => expect(proxies[1].counts.accepted).toBeGreaterThan(accepted + 4))
    }
    expect(suspected).toEqual([])
  })
})
