/**
 * Accepts connections for a gRPC server, from processes with a certificate of the cluster. Anybody
 * who reaches the port can connect, and each connection costs a file descriptor and 50 KB. So there
 * are bounds for those that have not shown a certificate yet.
 */
import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { createServer as createTlsServer } from 'node:tls'
import type { HostPort } from '../../common/host-port.ts'
import { credentialsOf } from '../secrets/cluster-secret.ts'

export type ListenOptions = {
  readonly secret: string
  /** Gets each authenticated connection. */
  readonly connected: (socket: Socket) => void
  /** More than the 511 that the system lets wait, because they may all arrive at once. */
  readonly newcomersMax?: number
  /** Handshakes take milliseconds. */
  readonly handshakeMaxMs?: number
}

export type Listening = { readonly port: number; readonly stop: () => void }

/** Rejects if the port is taken, or if no address of the host belongs to this machine. */
export async function listen(address: HostPort, options: ListenOptions): Promise<Listening> {
  const { secret, connected } = options
  const { newcomersMax = 1_000, handshakeMaxMs = 10_000 } = options
  const newcomers = new Newcomers(newcomersMax, handshakeMaxMs)
  const admit = (socket: Socket): void => {
    newcomers.forget(socket)
    socket.on('error', () => socket.destroy())
    connected(socket)
  }
  const { ca, certificate, key } = credentialsOf(secret)
  const identity = { ca, cert: certificate, key, requestCert: true, rejectUnauthorized: true }
  const encryption = createTlsServer({ ...identity, ALPNProtocols: ['h2'] }, admit)
  const listeners = await listenAt(address, (socket) => {
    newcomers.add(socket)
    encryption.emit('connection', socket)
  })
  return {
    port: portOf(listeners),
    stop: () => {
      for (const listener of listeners) listener.close()
      newcomers.refuseAll()
    },
  }
}

/** At all addresses of the host, because a caller may find any of them. */
async function listenAt({ host, port }: HostPort, accept: (socket: Socket) => void) {
  const listeners: Server[] = []
  const found = await lookup(host, { all: true })
  let problem: unknown
  for (const address of new Set(found.map((one) => one.address))) {
    const listener = createServer({ noDelay: true }, accept)
    listener.listen({ host: address, port: port || portOf(listeners) })
    try {
      await once(listener, 'listening')
      listeners.push(listener)
    } catch (error) {
      problem = error
      if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') break
    }
  }
  const isTaken = (problem as NodeJS.ErrnoException | undefined)?.code === 'EADDRINUSE'
  if (listeners.length > 0 && !isTaken) return listeners
  for (const listener of listeners) listener.close()
  throw problem
}

/** 0 if there is none. */
function portOf([first]: readonly Server[]): number {
  return (first?.address() as AddressInfo | undefined)?.port ?? 0
}

type Newcomer = { readonly socket: Socket; readonly giveUp: NodeJS.Timeout }

/** Connections that have not shown who they are. If there are too many, the oldest has to go. */
export class Newcomers {
  readonly #max: number
  readonly #timeoutMs: number
  /** By remote address and port: the encrypted socket is another object than the one below it. */
  readonly #newcomers = new Map<string, Newcomer>()

  constructor(max: number, timeoutMs: number) {
    this.#max = max
    this.#timeoutMs = timeoutMs
  }

  add(socket: Socket): void {
    const source = sourceOf(socket)
    const [oldest] = this.#newcomers.keys()
    if (oldest !== undefined && this.#newcomers.size >= this.#max) this.#refuse(oldest)
    const giveUp = setTimeout(() => this.#refuse(source), this.#timeoutMs)
    this.#newcomers.set(source, { socket, giveUp })
    socket.once('close', () => {
      if (this.#newcomers.get(source)?.socket === socket) this.#refuse(source)
    })
  }

  forget(socket: Socket): void {
    const source = sourceOf(socket)
    clearTimeout(this.#newcomers.get(source)?.giveUp)
    this.#newcomers.delete(source)
  }

  refuseAll(): void {
    for (const source of this.#newcomers.keys()) this.#refuse(source)
  }

  #refuse(source: string): void {
    const newcomer = this.#newcomers.get(source)
    clearTimeout(newcomer?.giveUp)
    this.#newcomers.delete(source)
    newcomer?.socket.destroy()
  }
}

function sourceOf({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress} ${remotePort}`
}
