/** The refusals of a change of members that a command line acts on. Both protocols give them. */
import type { MemberId } from '../common/member.ts'
import type { Administered } from './protocol.ts'

type WithDetails = {
  readonly message: string
  readonly details: { readonly mayPass: true } | { readonly unknownMember: true }
}

/** Why a change is refused. A plain message is enough where only people need the reason. */
export type Refusal = string | WithDetails

export const isRefusal = (checked: string | object): checked is Refusal =>
  typeof checked === 'string' || 'message' in checked

/** The same change may be accepted in a moment. */
export function notNow(why: string): Refusal {
  return { message: `${why} Try again in a moment.`, details: { mayPass: true } }
}

export function unknownMember(id: MemberId): Refusal {
  return { message: `There is no member ${id} in this group.`, details: { unknownMember: true } }
}

export function refusal(why: Refusal): Administered['error'] {
  const reason = typeof why === 'string' ? { message: why } : why
  return { code: 'MEMBERSHIP_REFUSED', definite: true, ...reason }
}
