/**
 * Runs a simulated protocol inside IdentifiedCore, as replicas do. The checks go on seeing the
 * protocol's own core, messages and bytes: the stamps travel beside them.
 */
import type { MemberId } from '../../../common/member.ts'
import type { IdentifiableCore } from '../../../replication/identity/belonging.ts'
import type { IdentifiedCore } from '../../../replication/identity/identified-core.ts'
import {
  identityIn,
  identityMax,
  type Stamp,
  type Stamped,
  type StoredIdentity,
  stampedCodec,
  withoutIdentity,
} from '../../../replication/identity/stamp.ts'
import type { GroupIdentity, Outgoing, ProtocolCore, Ready } from '../../../replication/protocol.ts'
import type { SimulatedCoreOptions, SimulatedProtocol, SimulationCheck } from '../types.ts'

/** A notice has nothing but these. */
type Carried<M> = M & { stamp?: Stamp | undefined; isNotice?: boolean; isOfStranger?: boolean }

/** The simulator puts it before each message that a disk of another group sends. */
export const strangerMark = Uint8Array.of(0xfe, 0xfe)

export function isOfStranger(bytes: Uint8Array): boolean {
  return bytes[0] === strangerMark[0] && bytes[1] === strangerMark[1]
}

export function unmarked(bytes: Uint8Array): Uint8Array {
  return isOfStranger(bytes) ? bytes.subarray(strangerMark.length) : bytes
}

/** By the protocol's own bytes: what is really on the disk. */
const stored = new WeakMap<Uint8Array, Uint8Array>()

function whole(bytes: Uint8Array | undefined): Uint8Array | undefined {
  return bytes && (stored.get(bytes) ?? bytes)
}

function own<Bytes extends Uint8Array | undefined>(bytes: Bytes): Bytes {
  const rest = withoutIdentity(bytes)
  if (rest !== undefined && bytes !== undefined && rest !== bytes) stored.set(rest, bytes)
  return rest as Bytes
}

/** Of a hard state or a context on a simulated disk. */
export function identityOn(bytes: Uint8Array | undefined): StoredIdentity | undefined {
  return identityIn(whole(bytes))
}

/** Told when an empty disk has taken data in a message of a stranger. */
type OnCaptured = (member: MemberId) => void

export function identified<M, Core extends ProtocolCore<M>>(
  protocol: SimulatedProtocol<M, Core>,
  onCaptured: OnCaptured,
): SimulatedProtocol<M, Core> {
  const codec = stampedCodec(protocol.codec)
  const Identified = protocol.identifiedCore as typeof IdentifiedCore
  return {
    ...protocol,
    codec: {
      encode: (message) => codec.encode(split(message as Carried<M>)),
      decode: (bytes) => ({
        ...join(codec.decode(unmarked(bytes))),
        isOfStranger: isOfStranger(bytes),
      }),
    },
    createCore(options) {
      const { durable, addresses, random } = options
      const applied = { ...durable.applied, context: whole(durable.applied.context) }
      const outer = new Identified<M, IdentifiableCore<M>>({
        ...options,
        members: addresses,
        durable: { ...durable, meta: whole(durable.meta), applied },
        drawn: random.integer(1, identityMax) as GroupIdentity,
        createCore: (ofCore) => protocol.createCore({ ...options, durable: ofCore }) as never,
      })
      return seenThrough(outer, options, onCaptured) as Core
    },
    createChecks: () => protocol.createChecks().map(ofOwnMessages),
  }
}

function seenThrough<M>(
  outer: IdentifiedCore<M>,
  { self }: SimulatedCoreOptions,
  onCaptured: OnCaptured,
): ProtocolCore<M> {
  const { inner } = outer
  const changed: Partial<ProtocolCore<M>> = {
    receive(from, message) {
      const mayBeCaptured = (message as Carried<M>).isOfStranger && inner.isEmpty()
      outer.receive(from, split(message as Carried<M>))
      if (mayBeCaptured && !inner.isEmpty()) onCaptured(self)
    },
    advance(done) {
      if (done.kind !== 'fetched') return outer.advance(done)
      const position = { ...done.position, context: whole(done.position.context) }
      outer.advance({ kind: 'fetched', position })
    },
    takeReady(nowMs) {
      const ready = outer.takeReady(nowMs)
      return ready && ownReady(ready)
    },
  }
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(outer)).map((name) => [
    name,
    Reflect.get(outer, name).bind(outer),
  ])
  const forChecks = { state: Reflect.get(inner, 'state'), node: Reflect.get(inner, 'node') }
  return { ...Object.fromEntries(methods), ...changed, ...forChecks }
}

function ownReady<M>(ready: Ready<Stamped<M>>): Ready<M> {
  const { persist, install } = ready
  const joinAll = (all: readonly Outgoing<Stamped<M>>[]): Outgoing<M>[] =>
    all.map(({ to, message }) => ({ to, message: join(message) }))
  return {
    ...ready,
    send: joinAll(ready.send),
    sendAfterPersist: joinAll(ready.sendAfterPersist),
    persist: persist && { ...persist, meta: own(persist.meta) },
    install: install && { ...install, meta: own(install.meta) },
    deliver: ready.deliver.map((one) => ({ ...one, context: own(one.context) })),
  }
}

function join<M>({ stamp, body }: Stamped<M>): Carried<M> {
  return { ...body, stamp, isNotice: body === undefined } as Carried<M>
}

function split<M>(message: Carried<M>): Stamped<M> {
  return { stamp: message.stamp, body: message.isNotice ? undefined : message }
}

/** The protocol's checks know neither notices nor strangers. */
function ofOwnMessages<M, Core>(check: SimulationCheck<M, Core>): SimulationCheck<M, Core> {
  const isOwn = (message: M): boolean =>
    !(message as Carried<M>).isNotice && !(message as Carried<M>).isOfStranger
  return {
    ...check,
    onSend: (world, sent) => isOwn(sent.message) && check.onSend?.(world, sent),
    onReceive: (world, heard) => isOwn(heard.message) && check.onReceive?.(world, heard),
  }
}
