/**
 * The REST operation that downloads all that is kept about an account: one JSON object, to which each
 * role adds its parts.
 */
import { z, type ZodType } from 'zod'
import { alreadySent } from '../../platform/http/operation.ts'
import { type AccountDataBody, email, formerEmails } from '../api/account-bodies.ts'
import { listedSession, time } from '../api/bodies.ts'
import { readContact, readEmail } from '../server/accounts/contact.ts'
import { listPart, pagedEntries, type Parts, valuePart } from '../server/accounts/download.ts'
import { FileSender, type Reader } from '../server/accounts/file-sender.ts'
import type { RoleServer } from '../server/add-operations.ts'
import { listedSessionBody } from '../server/wire.ts'
import { ACCOUNTS_TAG, operationsOf } from './define.ts'

const define = operationsOf<RoleServer>(ACCOUNTS_TAG)

export const downloadData = define.perServer((options) => {
  const parts = { ...commonParts(options), ...options.dataParts }
  const fields = Object.entries(parts).map(([name, { schema }]) => [name, schema] as const)
  const sender = new FileSender(options.sessions, 'Your data')
  const schema = z.object(Object.fromEntries(fields)) as unknown as ZodType<AccountDataBody>
  return define({
    route: 'GET /v1/me/data',
    summary: 'Download all that the marketplace keeps about you',
    description:
      'One at a time. Its lists are read one after the other, not at one moment. If that fails ' +
      'midway, the connection is closed before the JSON ends.',
    session: true,
    replies: {
      200: {
        description: 'A JSON file',
        schema,
        headers: { 'Content-Disposition': 'An attachment, with a name for the file' },
      },
    },
    async run(call) {
      await sender.send(call, (reader) => ({
        name: `${options.sessions.role.toLowerCase()}-${reader.account.id}.json`,
        text: jsonOf(parts, reader),
      }))
      return alreadySent
    },
  })
})

function commonParts(options: RoleServer): Parts {
  const { view } = options
  const { customers } = options.groups
  const { role } = options.sessions
  return {
    exportedAt: valuePart(time, () => new Date().toISOString()),
    account: valuePart(view.schema, ({ account }) => view.body(account)),
    email: valuePart(email, ({ account, withDeadline }) =>
      readEmail(account.id, options, withDeadline().deadline),
    ),
    formerEmails: valuePart(formerEmails, async ({ account, withDeadline }) => {
      const contact = await readContact(account.id, options, withDeadline().deadline)
      return contact?.formerEmails.map(({ address }) => address) ?? []
    }),
    sessions: listPart(listedSession, ({ account: { id: accountId }, tokenHash, withDeadline }) =>
      pagedEntries(
        (page) => customers.listSessions({ ...page, role, accountId, tokenHash }, withDeadline()),
        ({ sessions }) => sessions.map(listedSessionBody),
      ),
    ),
  }
}

async function* jsonOf(parts: Parts, reader: Reader): AsyncGenerator<string> {
  let before = '{'
  for (const [name, part] of Object.entries(parts)) {
    yield `${before}\n${JSON.stringify(name)}: `
    before = ','
    yield* part.json(reader)
  }
  yield '\n}\n'
}
