/** Who may use a portal: whoever shows a key. If there are no keys, programs on this machine. */
import type { Metadata } from '@grpc/grpc-js'
import { AppError } from '../common/errors.ts'
import { isLoopback } from '../common/host-port.ts'
import { equalSecrets } from '../platform/secrets/cluster-key.ts'
import type { PortalsConfig } from './config.ts'
import { KEY_METADATA } from './protos.ts'

/** `address`: the caller's IP address. */
export type Caller = { readonly address: string; readonly key: string | undefined }

/** Returns the name of the caller's business, or '' if it has none. Throws UNAUTHENTICATED. */
export type Admit = (caller: Caller) => string

type KeyKind = 'portalKeys' | 'feedKeys'

/**
 * Admits those who show one of the `wanted` keys. Once there are keys of any kind, this machine
 * needs one, too: a proxy on it would otherwise let everybody in.
 */
export function admitting(config: Pick<PortalsConfig, KeyKind>, wanted: KeyKind): Admit {
  const keys = config[wanted]
  const hasNoKeys = config.portalKeys.length + config.feedKeys.length === 0
  return ({ address, key }) => {
    if (hasNoKeys && isLoopback(address.replace(/^::ffff:/, ''))) return ''
    if (keys.length === 0) throw refusal('This needs a key, and the operator has set none for it')
    if (key === undefined) throw refusal(`This portal needs a key (metadata ${KEY_METADATA})`)
    const found = keys.find((known) => equalSecrets(key, known.key))
    if (found === undefined) throw refusal('This key is not valid')
    return found.business
  }
}

function refusal(message: string): AppError {
  return new AppError('UNAUTHENTICATED', { message })
}

export function callerOf(call: { readonly metadata: Metadata; getPeer(): string }): Caller {
  const address = call.getPeer().replace(/:\d+$/, '')
  return { address, key: call.metadata.get(KEY_METADATA)[0]?.toString() }
}
