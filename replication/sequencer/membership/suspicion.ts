/**
 * When the process of a member seems to have died, the others do not wait for the failure timeout.
 * Each of them stops counting it as heard, and says so in its header. Once a quorum says so, they
 * leave the view.
 *
 * This only shortens a timeout, on which no invariant depends. A false hint at fewer than a quorum
 * changes no view, and the next datagram of the suspected member ends it.
 */
import type { MemberId } from '../../../common/member.ts'
import { maskOf } from '../configuration.ts'
import type { Node } from '../node.ts'
import type { Header } from '../wire/message.ts'
import type { ViewState } from './states.ts'

export function suspect({ joinTable, outbox, state }: Node, member: MemberId): void {
  if (joinTable.suspect(member) && state.kind === 'operational') outbox.broadcastStatus()
}

/** A member of the view that this one suspects, and that a quorum, with this one, does not hear. */
export function suspectedByQuorum(node: Node, { peers }: ViewState): MemberId | undefined {
  const { joinTable, quorum, voters } = node
  return peers.all.find(({ id }) => {
    if (!joinTable.isSuspected(id)) return false
    const bit = maskOf(voters, [id])
    // `hears` is 0 until the first datagram of this view.
    const agreeing = peers.all.filter(
      ({ id: other, metadata: { hears } }) => other !== id && hears !== 0 && (hears & bit) === 0,
    )
    return agreeing.length + 1 >= quorum
  })?.id
}

/** A member of the view that does not hear this one gets a datagram at once. */
export function refuteSuspicion(
  { outbox, self, voters }: Node,
  { metadata, sender }: Header,
): void {
  if ((metadata.hears & (1 << voters.indexOf(self))) === 0) outbox.send(sender, [])
}
