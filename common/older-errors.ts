/**
 * Up to 0.4.0, servers, portals and replicas stated some facts only in the message of an error.
 * This is the one place that reads them from there. A field that was sent always comes first.
 */
import {
  AWAITS_UPGRADE,
  errorTable,
  isErrorCode,
  MAY_TAKE_EFFECT,
  NO_MEMBER,
  NOT_SERVED,
  PAUSED,
  TRY_AGAIN,
} from './errors.ts'

type Fact = 'mayTakeEffect' | 'awaitsUpgrade' | 'outage' | 'notServed' | 'mayPass' | 'unknownMember'

/** The facts that `message` states, under the names of their fields. */
export function factsInMessage(message: string, code: string): Partial<Record<Fact, true>> {
  // The message of a business outcome may quote anything, such as the name of an item.
  const isFailure = isErrorCode(code) && errorTable[code].http >= 500
  const isAboutMembers = code === 'MEMBERSHIP_REFUSED'
  return {
    ...(isFailure && message.endsWith(MAY_TAKE_EFFECT) && { mayTakeEffect: true }),
    ...(isFailure && message.startsWith(AWAITS_UPGRADE) && { awaitsUpgrade: true }),
    ...(isFailure && message.startsWith(PAUSED) && { outage: true }),
    ...(isFailure && message.startsWith(NOT_SERVED) && { notServed: true }),
    ...(isAboutMembers && message.endsWith(TRY_AGAIN) && { mayPass: true }),
    ...(isAboutMembers && message.startsWith(NO_MEMBER) && { unknownMember: true }),
  }
}
