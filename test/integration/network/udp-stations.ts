/** Members with real UDP sockets on this machine, and the messages that they received. */
import { createCipheriv } from 'node:crypto'
import { createSocket, type Socket } from 'node:dgram'
import { type MemberId, memberId } from '../../../common/member.ts'
import { UdpTransport, type UdpTransportOptions } from '../../../replication/transport/udp/udp.ts'
import { until } from '../../../platform/until.ts'

export const secret = 'a secret of the group'
export const cluster = 0x1234_5678

export type Station = {
  readonly id: MemberId
  readonly port: number
  readonly transport: UdpTransport
  readonly inbox: { from: number; bytes: Buffer }[]
  readonly warnings: string[]
}

/** `hosts`: of the members, in order. Default: 127.0.0.1. */
type StationOptions = Partial<UdpTransportOptions> & { readonly hosts?: readonly string[] }

const open: { close(): Promise<void> }[] = []

const keyStream = createCipheriv('aes-128-ctr', Buffer.alloc(16), Buffer.alloc(16))

/** Bytes that look random, and are the same in every run. */
export const noise = (sizeBytes: number): Buffer => keyStream.update(Buffer.alloc(sizeBytes))

export async function closeStations(): Promise<void> {
  await Promise.all(open.splice(0).map((one) => one.close()))
}

/** UDP ports that nobody uses at the moment. */
export async function freePorts(count: number): Promise<number[]> {
  const sockets = await Promise.all(Array.from({ length: count }, () => boundSocket()))
  const ports = sockets.map((socket) => socket.address().port)
  await Promise.all(sockets.map((socket) => closed(socket)))
  return ports
}

export function boundSocket(): Promise<Socket> {
  const socket = createSocket('udp4')
  return new Promise((resolve) => socket.bind(0, '127.0.0.1', () => resolve(socket)))
}

export function closed(socket: Socket): Promise<void> {
  return new Promise((resolve) => socket.close(() => resolve()))
}

export type Wiretap = {
  readonly port: number
  readonly recorded: Buffer[]
  /** Which datagrams it passes on. At first, all. */
  passes: (datagram: Buffer) => boolean
}

/** Others believe that this is the member at `targetPort`. It records what they send there. */
export async function wiretap(targetPort: number): Promise<Wiretap> {
  const socket = await boundSocket()
  const tap: Wiretap = { port: socket.address().port, recorded: [], passes: () => true }
  socket.on('message', (datagram) => {
    tap.recorded.push(Buffer.from(datagram))
    if (tap.passes(datagram)) socket.send(datagram, targetPort, '127.0.0.1')
  })
  open.push({ close: () => closed(socket) })
  return tap
}

export async function station(
  self: number,
  ports: readonly number[],
  { hosts = [], ...options }: StationOptions = {},
): Promise<Station> {
  const members = ports.map((port, id) => ({
    id: memberId(id),
    host: hosts[id] ?? '127.0.0.1',
    port,
  }))
  const warnings: string[] = []
  const warn = (_details: unknown, text: string): void => void warnings.push(text)
  const transport = await UdpTransport.open({
    self: memberId(self),
    members,
    cluster,
    secret,
    logger: { warn } as UdpTransportOptions['logger'],
    ...options,
  })
  open.push(transport)
  const inbox: Station['inbox'] = []
  transport.onMessage((from, bytes) => inbox.push({ from, bytes: Buffer.from(bytes) }))
  return { id: memberId(self), port: ports[self] ?? 0, transport, inbox, warnings }
}

/** Resolves when all members know that the others run. */
export async function group(size: number, options: StationOptions = {}): Promise<Station[]> {
  const ports = await freePorts(size)
  const stations: Station[] = []
  for (let self = 0; self < size; self += 1) stations.push(await station(self, ports, options))
  await until(() => stations.every((one) => knowsAll(one, stations)))
  return stations
}

export function knowsAll(one: Station, stations: readonly Station[]): boolean {
  return stations.every(({ id }) => id === one.id || one.transport.isConfirmed(id))
}

export function at(stations: readonly Station[], place: number): Station {
  return stations[place] as Station
}
