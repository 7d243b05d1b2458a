/** Gives clients addresses that stay while the servers move, as a TCP load balancer does. */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { pipeline } from 'node:stream'
import { formatHostPort, type HostPort } from '../../../common/host-port.ts'

/** Resolves with its `host:port`. `target` is asked for each connection. */
export async function startBalancer(
  host: string,
  target: () => HostPort | undefined,
): Promise<string> {
  const server = createServer({ noDelay: true }, (client) => {
    const to = target()
    if (to === undefined) return void client.destroy()
    const upstream = connect({ host: to.host, port: to.port, noDelay: true })
    pipeline(client, upstream, client, () => {
      for (const socket of [client, upstream]) socket.destroy()
    })
  })
  await once(server.listen(0, host).unref(), 'listening')
  return formatHostPort({ host, port: (server.address() as AddressInfo).port })
}
