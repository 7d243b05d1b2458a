import { expect, it } from 'vitest'
import { AppError } from '../common/errors.ts'
import { memberId } from '../common/member.ts'
import { notNow, refusal, unknownMember } from './refused-change.ts'

it.each([
  ['It is busy. Try again in a moment.', notNow('It is busy.'), { mayPass: true }],
  ['There is no member 7 in this group.', unknownMember(memberId(7)), { unknownMember: true }],
  ['Member 7 is the only voter.', 'Member 7 is the only voter.', {}],
])('"%s" says in its details what a caller can do', (message, why, details) => {
  const sent = new AppError('MEMBERSHIP_REFUSED', refusal(why))
  expect([sent.message, sent.details]).toEqual([message, details])
})
