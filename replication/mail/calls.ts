/** How the sender reads the mails of a group and settles them. Each group declares these two. */
import { z } from 'zod'
import { type Outcome, succeed } from '../../common/errors.ts'
import { isPlainText } from '../../common/unicode.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { CommandDeclaration, QueryDeclaration } from '../replica/declarations.ts'
import { integer } from '../replica/requests.ts'
import { type MailRow, mails } from './rows.ts'

type Context = { groupTimeMs(): number }

const MAILS_MAX = 500
const COUNTED_MAX = 10_000
const DELAY_MAX_MS = 86_400_000

const mailPage = z.object({ limit: integer(1, MAILS_MAX), withPostponed: z.boolean() })

const mailId = integer(1, Number.MAX_SAFE_INTEGER)
const postponed = z.object({
  id: mailId,
  delayMs: integer(0, DELAY_MAX_MS),
  problem: z.string().max(300).refine(isPlainText, { error: 'must be plain text' }),
  isExcused: z.boolean(),
})
const outcomes = z.object({
  ended: z.array(mailId).max(MAILS_MAX),
  postponed: z.array(postponed).max(MAILS_MAX),
})
type MailOutcomes = z.output<typeof outcomes>

type MailList = { mails: ReturnType<typeof mailMessage>[]; count: number }

export const listMails: QueryDeclaration<z.output<typeof mailPage>, MailList, Context> = {
  callers: ['buyers'],
  shape: mailPage,
  answer: findMails,
}

export const settleMails: CommandDeclaration<MailOutcomes, object, object, Context> = {
  callers: ['buyers'],
  shape: outcomes,
  prefetch({ ended, postponed }, keys) {
    keys.add(mails, ...ended.map((id) => ({ id })), ...postponed.map(({ id }) => ({ id })))
  },
  apply: recordOutcomes,
  reply: () => ({}),
}

async function findMails(
  { limit, withPostponed }: z.output<typeof mailPage>,
  { pool }: ReadSource,
  { groupTimeMs }: Context,
): Promise<MailList> {
  const dueBy = withPostponed ? Number.MAX_SAFE_INTEGER : groupTimeMs()
  const due = 'FROM state.mails WHERE due_at_ms <= $1 ORDER BY due_at_ms, id LIMIT $2'
  const found = await selectRows<MailRow>(pool, 'mails', `SELECT * ${due}`, [dueBy, limit])
  if (found.length < limit) return { mails: found.map(mailMessage), count: found.length }
  const text = `SELECT count(*) FROM (SELECT ${due}) AS due`
  const [all] = await selectRows<{ count: number }>(pool, 'mail count', text, [dueBy, COUNTED_MAX])
  return { mails: found.map(mailMessage), count: all?.count ?? found.length }
}

async function recordOutcomes(
  { ended, postponed }: MailOutcomes,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  for (const id of ended) {
    if (await tables.get(mails, { id })) tables.remove(mails, { id })
  }
  for (const { id, delayMs, problem, isExcused } of postponed) {
    const mail = await tables.get(mails, { id })
    if (mail === undefined) continue
    const attempts = mail.attempts + (isExcused ? 0 : 1)
    tables.put(mails, { ...mail, attempts, due_at_ms: groupTimeMs + delayMs, problem })
  }
  return succeed({})
}

function mailMessage(mail: MailRow) {
  const { kind, about, number = 0, lines = [], by = '', text = '', ...others } = mail.cause
  return {
    id: mail.id,
    role: mail.role,
    accountId: mail.account_id,
    causedAtMs: mail.caused_at_ms,
    attempts: mail.attempts,
    dueAtMs: mail.due_at_ms,
    problem: mail.problem,
    kind,
    about,
    number,
    lines: [...lines],
    by,
    text,
    ...others,
  }
}
