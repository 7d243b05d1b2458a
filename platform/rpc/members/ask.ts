/** Asks the replicas of one group who its members are, over connections that stay open. */
import type { Client, MethodDefinition } from '@grpc/grpc-js'
import { formatHostPort, type HostPort, type Member } from '../../../common/host-port.ts'
import { memberId } from '../../../common/member.ts'
import { CallStream } from '../call-stream.ts'
import { createClient, type RpcClientOptions } from '../channel.ts'
import { availabilityDefinition } from '../outage/ask.ts'
import type { MembersReport__Output } from '../outage/gen/index.ts'

export type Seat = Member & { readonly isJoining: boolean }

/** `MembersReport` of availability.proto. */
export type Told = Omit<MembersReport__Output, 'seats' | 'identity'> & {
  readonly identity: string | undefined
  readonly seats: readonly Seat[]
  readonly from: HostPort
}

/** How long a replica holds a question back while nothing changes. */
export const HOLD_MS = 5_000
const TIMEOUT_MS = 2_000

type Options = RpcClientOptions & { readonly groupName: string }

export class MemberAsker {
  readonly #options: Options
  readonly #connections = new Map<string, { client: Client; stream: CallStream }>()
  #isClosed = false

  constructor(options: Options) {
    this.#options = options
  }

  /** `silent` also stands for a replica of a group with another name. Never rejects. */
  async ask(at: HostPort, knownTag = ''): Promise<Told | 'silent'> {
    if (this.#isClosed) return 'silent'
    const stream = this.#streamTo(at)
    const method = availabilityDefinition().GetMembers as MethodDefinition<unknown, unknown>
    const startedAtMs = performance.now()
    const atUnixMs = Date.now() + TIMEOUT_MS + (knownTag === '' ? 0 : HOLD_MS)
    const outcome = await stream.call(method, { knownTag }, { atUnixMs })
    if (outcome.kind === 'timeout') stream.closeIfSilent(startedAtMs)
    if (outcome.kind !== 'reply') return 'silent'
    const report = outcome.reply as MembersReport__Output
    if (report.group !== this.#options.groupName) return 'silent'
    const seats = report.seats.map((seat) => ({ ...seat, id: memberId(seat.id) }))
    return { ...report, seats, identity: report.identity || undefined, from: at }
  }

  /** Closes all other connections. */
  keepOnly(kept: HostPort | undefined): void {
    for (const [address, { client, stream }] of this.#connections) {
      if (kept !== undefined && address === formatHostPort(kept)) continue
      this.#connections.delete(address)
      stream.close()
      client.close()
    }
  }

  close(): void {
    this.#isClosed = true
    this.keepOnly(undefined)
  }

  #streamTo(at: HostPort): CallStream {
    const known = this.#connections.get(formatHostPort(at))
    if (known !== undefined) return known.stream
    const client = createClient(at, this.#options)
    const stream = new CallStream(client)
    this.#connections.set(formatHostPort(at), { client, stream })
    return stream
  }
}
