/**
 * Serves the unary methods of the other services over one stream per caller, because a gRPC stream
 * per call costs more than most calls do. docs/internals/decisions/0016 explains the design.
 */
import type { ServerDuplexStream, ServiceDefinition } from '@grpc/grpc-js'
import { AppError } from '../../common/errors.ts'
import { type Role, roles } from '../secrets/cluster-secret.ts'
import type { RequestLog } from '../observability/request-log.ts'
import { callerOf, type MayCall, refusalOf, type RpcService } from './authorization.ts'
import { MESSAGE_MAX_BYTES } from './channel.ts'
import { believedCut, hearOfCut, latestCut } from './cut-number.ts'
import { encodeError } from './errors.ts'
import type { Answer, Call__Output, CallsHandlers } from './gen/index.ts'
import { Packer } from './packing.ts'
import { callsDefinition } from './proto.ts'
import { pathAt } from './since.ts'
import { type Answered, isUnary, toRequestId, type UnaryCall, type UnaryMethod } from './unary.ts'

/** On one stream. The limit of callers is lower, see call-stream.ts. */
const OPEN_CALLS_MAX = 8_000

/** The fields of an Answer other than the reply. */
const ENVELOPE_BYTES = 64

type CallStream = ServerDuplexStream<Call__Output, Answer>
type ServedMethod = {
  readonly method: UnaryMethod<unknown, unknown>
  readonly definition: ServiceDefinition[string]
}

export type GroupFacts = {
  /** The id of the member that leads this replica's group. Each answer tells it to the caller. */
  readonly leader: () => number | undefined
  /** The group's data version. Calls that need a newer one are refused (since.ts). */
  readonly groupVersion: () => number
}

export type ServedCalls = RpcService & {
  /** Accepts no more calls, and ends each stream when its open calls are answered. Never rejects. */
  drain(): Promise<void>
}

export function serveCalls(
  services: readonly RpcService[],
  mayCall: MayCall,
  requestLog: RequestLog,
  { leader = () => undefined, groupVersion = () => 0 }: Partial<GroupFacts> = {},
): ServedCalls {
  const methods = methodsOf(services)
  const streams = new Set<OpenStream>()
  const serve = (stream: CallStream): void => {
    const open = new OpenStream(stream, { methods, mayCall, requestLog, leader, groupVersion })
    streams.add(open)
    stream.once('close', () => streams.delete(open))
  }
  const implementation: CallsHandlers = { Open: serve }
  return {
    definition: callsDefinition(),
    implementation,
    // Each call is checked by itself.
    callers: roles,
    async drain() {
      await Promise.all([...streams].map((stream) => stream.drain()))
    },
  }
}

function methodsOf(services: readonly RpcService[]): ReadonlyMap<string, ServedMethod> {
  const methods = new Map<string, ServedMethod>()
  for (const service of services) {
    for (const [name, definition] of Object.entries(service.definition)) {
      const method = service.implementation[name]
      if (isUnary(method)) methods.set(definition.path, { method, definition })
    }
  }
  return methods
}

type Served = GroupFacts & {
  readonly methods: ReadonlyMap<string, ServedMethod>
  readonly mayCall: MayCall
  readonly requestLog: RequestLog
}

class OpenStream {
  readonly #stream: CallStream
  readonly #caller: Role | undefined
  readonly #served: Served
  readonly #packer = new Packer<Answer>((answer, onWritten) => this.#write(answer, onWritten))
  readonly #drained = Promise.withResolvers<void>()
  #openCalls = 0
  #isDraining = false
  #isClosed = false

  constructor(stream: CallStream, served: Served) {
    this.#stream = stream
    this.#caller = callerOf(stream)
    this.#served = served
    stream.on('data', (call: Call__Output) => {
      for (const one of [call, ...call.more]) this.#receive(one)
    })
    stream.on('end', () => void this.drain())
    stream.on('drain', () => stream.resume())
    // Open calls still run to their end: a command may already be on its way through the group,
    // and the caller asks another replica for its result.
    const close = (): void => {
      this.#isClosed = true
    }
    stream.on('cancelled', close)
    stream.on('error', close)
  }

  /** Resolves when no call is open any more. */
  drain(): Promise<void> {
    this.#isDraining = true
    this.#endWhenIdle()
    return this.#drained.promise
  }

  #receive(call: Call__Output): void {
    const refusal = this.#refusal()
    if (refusal !== undefined) {
      this.#answer(call.id, { ok: false, error: refusal })
      return
    }
    hearOfCut(believedCut(call.cut, latestCut()))
    this.#openCalls += 1
    const { maxAgeMs } = call
    let ageMs = 0
    const onAge = (toldMs: number): void => {
      ageMs = Math.ceil(toldMs)
    }
    void this.#run(call, maxAgeMs > 0 ? { maxAgeMs, onAge } : undefined).then((answered) => {
      this.#openCalls -= 1
      this.#answer(call.id, answered, ageMs)
      if (this.#isDraining) this.#endWhenIdle()
    })
  }

  #refusal(): AppError | undefined {
    if (this.#isDraining) {
      return new AppError('UNAVAILABLE', { message: 'This replica is stopping' })
    }
    if (this.#openCalls < OPEN_CALLS_MAX) return undefined
    const message = `This caller already waits for ${this.#openCalls} answers`
    return new AppError('OVERLOADED', { message })
  }

  /** Never rejects. */
  async #run(call: Call__Output, older: UnaryCall['older']): Promise<Answered<Buffer>> {
    const requestId = toRequestId(call.requestId)
    try {
      return await this.#callMethod(call, requestId, older)
    } catch (error) {
      const line = { err: error, method: call.method }
      this.#served.requestLog
        .of(requestId)
        .error(line, 'a bug: a message cannot be encoded or decoded')
      return { ok: false, error: new AppError('INTERNAL', { definite: false }) }
    }
  }

  async #callMethod(
    call: Call__Output,
    requestId: string,
    older: UnaryCall['older'],
  ): Promise<Answered<Buffer>> {
    const { methods, mayCall, groupVersion } = this.#served
    const served = methods.get(call.method) ?? methods.get(pathAt(groupVersion(), call.method))
    if (served === undefined) {
      const message = `This replica does not serve ${call.method}`
      const details = { notServed: true }
      return { ok: false, error: new AppError('UNAVAILABLE', { message, details }) }
    }
    const { method, definition } = served
    if (!mayCall(this.#caller, definition.path)) {
      const message = refusalOf(this.#caller, definition.path)
      return { ok: false, error: new AppError('FORBIDDEN', { message }) }
    }
    const traceparent = call.traceparent || undefined
    const expects = call.expects || undefined
    const deadline = { atUnixMs: Date.now() + call.timeoutMs, requestId, traceparent, expects }
    const request: unknown = definition.requestDeserialize(call.request)
    const caller = () => this.#caller
    const answered = await method.answer(request, { deadline, caller, older }, definition.path)
    if (!answered.ok) return answered
    const reply = definition.responseSerialize(answered.reply)
    if (reply.length + ENVELOPE_BYTES <= MESSAGE_MAX_BYTES) return { ok: true, reply }
    // Sending it would end the stream, and with it all open calls.
    const message = `The reply of ${call.method} is too large: ${reply.length} bytes`
    return { ok: false, error: new AppError('BODY_TOO_LARGE', { message, definite: false }) }
  }

  #answer(id: number, answered: Answered<Buffer>, ageMs = 0): void {
    const answer: Answer = answered.ok
      ? { id, reply: answered.reply }
      : { id, error: encodeError(answered.error) }
    if (ageMs > 0) answer.ageMs = ageMs
    const sizeBytes = (answer.reply ?? answer.error)?.length ?? 0
    this.#packer.add(answer, sizeBytes + ENVELOPE_BYTES)
  }

  #write(answer: Answer, onWritten: () => void): void {
    if (this.#isClosed) return
    const leader = this.#served.leader()
    if (leader !== undefined) answer.leader = leader
    if (latestCut() > 0) answer.cut = latestCut()
    // Reads no further calls until the caller has read its answers.
    if (!this.#stream.write(answer, onWritten)) this.#stream.pause()
  }

  #endWhenIdle(): void {
    if (this.#openCalls > 0) return
    this.#drained.resolve()
    if (this.#isClosed) return
    this.#packer.flush()
    this.#isClosed = true
    this.#stream.end()
  }
}
