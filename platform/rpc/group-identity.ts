/**
 * Keeps calls from a replica of another group. A caller names the identity that it has pinned
 * (members/pin.ts) in the metadata of a call or a stream, and the replica refuses any other.
 */
import { Metadata } from '@grpc/grpc-js'
import { AppError } from '../../common/errors.ts'

const HEADER = 'agora-group'

export function metadataFor(identity: string | undefined): Metadata {
  const metadata = new Metadata()
  if (identity !== undefined) metadata.set(HEADER, identity)
  return metadata
}

/**
 * Undefined: the caller names no identity, or the replica's own. That never changes once the
 * replica has one, so a stream is checked only when it is opened.
 */
export function identityRefusal(
  metadata: Metadata,
  own: () => string | undefined,
): AppError | undefined {
  const [pinned] = metadata.get(HEADER)
  if (pinned === undefined) return undefined
  const identity = own()
  return pinned === identity ? undefined : notOfGroup(String(pinned), identity)
}

/** It is definite, so the caller tries another member. */
function notOfGroup(pinned: string, found: string | undefined): AppError {
  const message =
    found === undefined
      ? `This replica has no data of the pinned group ${pinned}. See ./agora status`
      : `This replica is of the group ${found}, not of the pinned ${pinned}. See ./agora status`
  return new AppError('UNAVAILABLE', { message, definite: true })
}
