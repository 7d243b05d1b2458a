/** Checks before a start which addresses belong to this machine, and whether their ports are free. */
import { lookup } from 'node:dns/promises'
import { createServer } from 'node:net'
import { networkInterfaces } from 'node:os'
import { isLoopback } from '../../../common/host-port.ts'
import { hostsToBind } from '../../../platform/http/listen.ts'
import { Sockets } from '../../../replication/transport/udp/sockets.ts'
import type { PlannedProcess } from '../plan.ts'

type Close = () => unknown

type Listener = Pick<PlannedProcess, 'name' | 'host' | 'port' | 'alsoAt' | 'udpPort' | 'morePorts'>

/** One sentence for each port that cannot be used. */
export async function portProblems(plans: readonly Listener[]): Promise<string[]> {
  const closes: Close[] = []
  const check = async (port: string, attempt: Promise<Close>): Promise<string[]> => {
    try {
      closes.push(await attempt)
      return []
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      const isUsed = code === 'EADDRINUSE'
      return [`${port} ${isUsed ? 'is used by another program' : `cannot be used: ${message}`}.`]
    }
  }
  const checks = plans.flatMap(({ name, host, port, alsoAt, udpPort, morePorts = [] }) => [
    ...hostsToBind({ host, alsoAt }).flatMap((bound) =>
      [port, ...morePorts].map((one) =>
        check(`TCP port ${one} on ${bound}, for ${name},`, listen(bound, one)),
      ),
    ),
    ...(udpPort === undefined
      ? []
      : [check(`UDP port ${udpPort} on ${host}, for ${name},`, bind(host, udpPort))]),
  ])
  const problems = (await Promise.all(checks)).flat()
  // Closed last, so that two spellings of one address are noticed: `localhost` and `127.0.0.1`.
  await Promise.all(closes.map((close) => close()))
  return problems
}

function listen(host: string, port: number): Promise<Close> {
  return new Promise((resolve, reject) => {
    const server = createServer().once('error', reject)
    const close = () => new Promise((closed) => server.close(closed))
    server.listen({ host, port, exclusive: true }, () => resolve(close))
  })
}

async function bind(host: string, port: number): Promise<Close> {
  const sockets = await Sockets.open({ host, port })
  return () => sockets.close()
}

/** Whether `host` is an address of this machine, or a name of one. */
export async function isThisMachine(host: string): Promise<boolean> {
  const own = Object.values(networkInterfaces()).flatMap((addresses = []) =>
    addresses.map(({ address }) => address),
  )
  // A name that is unknown here belongs to another machine.
  const addresses = await lookup(host, { all: true }).catch(() => [])
  return addresses.some(
    ({ address }) => isLoopback(address) || isAnyAddress(address) || own.includes(address),
  )
}

/** Servers can listen on all addresses of their machine. */
function isAnyAddress(address: string): boolean {
  return address === '0.0.0.0' || address === '::'
}

/** The processes whose addresses belong to this machine. */
export async function onThisMachine(plans: readonly PlannedProcess[]): Promise<PlannedProcess[]> {
  const areHere = await Promise.all(plans.map(({ host }) => isThisMachine(host)))
  return plans.filter((_, index) => areHere[index])
}
