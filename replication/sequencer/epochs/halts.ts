/**
 * Which members have halted. A halted member takes part in its view as before, and only a flag in
 * the header of its datagrams tells.
 */
import { type MemberId, quorumOf } from '../../../common/member.ts'
import { haltObstacle } from '../../halted-voters.ts'
import type { Node } from '../node.ts'
import { higher, noneGlobal, type View } from '../view.ts'
import type { Header } from '../wire/message.ts'

/** Datagrams overtake each other, so only one that reports a later entry ends a halt. */
export function noteHalt({ halted }: Node, { isHalted, metadata, sender }: Header): void {
  const known = halted.get(sender)
  if (isHalted) halted.set(sender, higher(known ?? noneGlobal, metadata.deliveredUpTo))
  else if (known !== undefined && metadata.deliveredUpTo > known) halted.delete(sender)
}

/** Why halted members keep this voter from losing its vote; undefined if they do not. */
export function haltObstacleIn(node: Node, view: View, leaving: MemberId): string | undefined {
  const { delivery, halted, self, voters } = node
  if (!voters.includes(leaving)) return undefined
  const ids = delivery.isHalted ? [...halted.keys(), self] : [...halted.keys()]
  return haltObstacle({
    leaving,
    live: view.members.map(({ id }) => id),
    needed: quorumOf(voters.length - 1),
    halts: new Map(ids.map((id) => [id, 0])),
  })
}

/** The same order, but halted members last: their state is old. */
export function haltedLast({ halted }: Node, ids: readonly MemberId[]): MemberId[] {
  return ids.toSorted((a, b) => Number(halted.has(a)) - Number(halted.has(b)))
}
