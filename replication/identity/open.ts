/** What a replica's protocol needs to run with an identity (replica/plan.ts). */
import { randomInt } from 'node:crypto'
import type { GroupIdentity, MessageCodec } from '../protocol.ts'
import type { Gist } from '../recording/events.ts'
import type { Protocol } from '../replica/plan.ts'
import type { IdentifiableCore } from './belonging.ts'
import { IdentifiedCore, type IdentifiedCoreOptions } from './identified-core.ts'
import { identityMax, type Stamped, stampedCodec } from './stamp.ts'

export function withGroupIdentity<M, Core extends IdentifiableCore<M>>(
  options: Omit<IdentifiedCoreOptions<Core>, 'drawn'>,
): IdentifiedCore<M, Core> {
  return new IdentifiedCore({ ...options, drawn: randomInt(1, identityMax) as GroupIdentity })
}

export function stampedMessages<M>(
  codec: MessageCodec<M>,
  gistOf: (message: M) => readonly Gist[],
): Pick<Protocol<Stamped<M>>, 'codec' | 'gistOf'> {
  return {
    codec: stampedCodec(codec),
    gistOf: ({ body }) => (body === undefined ? [] : gistOf(body)),
  }
}
