/** Who may use a portal: whoever shows a key. If there are no keys, programs on this machine. */
import type { Metadata } from '@grpc/grpc-js'
import { AppError } from '../common/errors.ts'
import { isLoopback } from '../common/host-port.ts'
import { equalSecrets } from '../platform/cluster-key.ts'
import { KEY_METADATA } from './protos.ts'

/** `address`: the caller's IP address. */
export type Caller = { readonly address: string; readonly key: string | undefined }

/** Throws UNAUTHENTICATED. */
export type Admit = (caller: Caller) => void

/**
 * `variable` is where the operator sets `keys`. Once there are keys, this machine needs one, too: a
 * proxy on it would otherwise let everybody in.
 */
export function admitting(keys: readonly string[], variable: string): Admit {
  return ({ address, key }) => {
    if (keys.length === 0) {
      if (isLoopback(address.replace(/^::ffff:/, ''))) return
      throw refusal(`This portal serves only its own machine, until its operator sets ${variable}`)
    }
    if (key === undefined) throw refusal(`Send your key as the metadata ${KEY_METADATA}`)
    if (!keys.some((known) => equalSecrets(key, known))) throw refusal('This key is not valid')
  }
}

function refusal(message: string): AppError {
  return new AppError('UNAUTHENTICATED', { message })
}

export function callerOf(call: { readonly metadata: Metadata; getPeer(): string }): Caller {
  const address = call.getPeer().replace(/:\d+$/, '')
  return { address, key: call.metadata.get(KEY_METADATA)[0]?.toString() }
}
