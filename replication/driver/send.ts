/** Hands a core's messages to the transport. One that goes to several members is encoded once. */
import type { Outgoing } from '../protocol.ts'
import type { DriverOptions } from './options.ts'

export function sendAll<M>(
  messages: readonly Outgoing<M>[],
  { codec, transport }: Pick<DriverOptions<unknown, unknown, M>, 'codec' | 'transport'>,
): void {
  const encoded = new Map<M, Uint8Array>()
  for (const { to, message } of messages) {
    const bytes = encoded.get(message) ?? codec.encode(message)
    encoded.set(message, bytes)
    if (to === 'others') transport.broadcast(bytes)
    else transport.send(to, bytes)
  }
}
