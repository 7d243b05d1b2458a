/** The cases that both groups have. */
import { mails } from '../../../replication/mail/rows.ts'
import type { Group } from './group.ts'
import { plainText, times } from './values.ts'

const MAILS_MAX = 500

/** The group must have a mail that is due. */
export async function checkSettleMails(group: Group<string>): Promise<void> {
  const first = 1_000
  await group.copyRow(mails, 2 * MAILS_MAX, { id: `${first} + n` })
  const ended = times(MAILS_MAX, (n) => first + MAILS_MAX + n)
  const delay = { delayMs: 1_000, problem: plainText(300), isExcused: false }
  const postponed = times(MAILS_MAX, (n) => ({ id: first + n, ...delay }))
  await group.check('medium', 'settleMails', { ended, postponed })
  await group.alter(`DELETE FROM state.mails WHERE id > ${first}`)
}

export async function checkBind(group: Group<string>): Promise<void> {
  const reached = times(9, (n) => ({ part: `products${n}`, progress: 2 ** 52 }))
  await group.check('small', 'bind', { marketplace: '0123456789ab', reached, settles: false })
}

/** For a command that goes on from a cursor. */
export function checkToTheEnd(group: Group<string>, type: string, request: object): Promise<void> {
  return group.checkSteps<{ nextCursor: string }>(
    'large',
    type,
    { ...request, cursor: '' },
    ({ nextCursor: cursor }) => (cursor === '' ? undefined : { ...request, cursor }),
  )
}
