import { expect, it } from 'vitest'
import type { MailCause } from '../../common/office/mail.ts'
import { causeOf, sealKeptMail } from '../../integrations/mail/outbox.ts'
import { silent } from '../../platform/testing/log.ts'
import { fakeRecord } from './audit-log.fixture.ts'
import { resendMail } from './mails.ts'
import { commandLineCall, type Office } from './office.ts'

/** It does not compile if a cause gets another field. */
const cause = {
  kind: 'cancellation',
  about: '12',
  number: 1,
  lines: [{ itemId: '3-1', quantity: 2 }],
  by: 'seller',
  text: 'Sold out.',
  amount: 1_250,
} satisfies Required<MailCause>

it('an email that is sent again has every field of its cause [Z3]', async () => {
  const config = { clusterSecret: 'a secret of this test, which is long enough' }
  const times = { causedAtMs: 1, dueAtMs: 2, attempts: 3, problem: '550' }
  const due = { id: 5, role: 'buyer', accountId: 4, ...times, ...cause }
  const letter = { to: 'ada@buyers.example', subject: '', text: '', html: '', cause: causeOf(due) }
  const messageId = '<1@market.example>'
  const kept = { messageId, isGivenUp: true, sealed: sealKeptMail(letter, config.clusterSecret) }
  const requests: { cause: unknown }[] = []
  const customers = {
    ...fakeRecord(),
    listOutbox: async () => ({ mails: [kept], nextCursor: '' }),
    resendMail: async (request: { cause: unknown }) => requests.push(request),
  }
  const office = { config, customers, logger: silent } as unknown as Office
  await resendMail.perform(commandLineCall(office), { messageId })
  expect(requests.map((request) => request.cause)).toEqual([cause])
})
