/**
 * The operator's mails in the audit log, through which machines agree on who sends the next one.
 * Each that wants to adds an entry. The log orders them, and all but the first withdraw.
 */
import { AppError } from '../../../common/errors.ts'
import { beginEntry } from '../../../office/work/audit-log.ts'
import type { OfficeCall } from '../../../office/work/office.ts'
import type { LoggedMail } from './decide.ts'
import type { Turn } from './notifier.ts'

const action = 'notify'
const subject = 'operator'
const separator = ', '
/** The limit of an entry's note. */
const NOTE_LENGTH_MAX = 1_000
/** Those of a day. */
const MAILS_MAX = 24

function unlessFailing(error: unknown): undefined {
  if (error instanceof AppError) return undefined
  throw error
}

/** Newest first. Undefined: the customers group does not answer. */
export async function readLoggedMails(call: OfficeCall): Promise<LoggedMail[] | undefined> {
  const request = { context: {}, action, subjectStart: subject, limit: MAILS_MAX }
  const page = await call.office.customers
    .listActions(request, call.withDeadline())
    .catch(unlessFailing)
  return page?.actions.map(({ serial, isDone, note }) => ({
    serial,
    isSent: isDone,
    ids: note.split(separator),
  }))
}

/**
 * `serial`: of the newest mail that the caller knows. `taken`: there is a newer one. Undefined: the
 * group takes no writes.
 */
export async function takeTurn(
  call: OfficeCall,
  ids: readonly string[],
  serial: number,
): Promise<Turn | 'taken' | undefined> {
  try {
    // An entry would count as data, and a restore needs a marketplace that has none.
    if (!(await hasData(call))) return { end: async () => undefined }
    const entry = await beginEntry(call, { action, subject, note: noteOf(ids) })
    const mails = await readLoggedMails(call)
    const isFirst = mails?.every((mail) => mail.serial <= serial || mail.serial >= entry.serial)
    if (isFirst) return entry
    await entry.end(false)
    return mails && 'taken'
  } catch (error) {
    return unlessFailing(error)
  }
}

async function hasData({ office: { customers }, withDeadline }: OfficeCall): Promise<boolean> {
  const first = { context: {}, limit: 1 }
  const [{ actions }, ...ofRoles] = await Promise.all([
    customers.listActions(first, withDeadline()),
    ...(['SELLER', 'BUYER'] as const).map((role) =>
      customers.findAccounts({ ...first, role, which: 'ALL_ACCOUNTS' }, withDeadline()),
    ),
  ])
  return actions.length > 0 || ofRoles.some(({ accounts }) => accounts.length > 0)
}

/** Another machine takes the ids that do not fit for new, and may name them once more. */
function noteOf(ids: readonly string[]): string {
  const all = ids.join(separator)
  if (all.length <= NOTE_LENGTH_MAX) return all
  return all.slice(0, all.lastIndexOf(separator, NOTE_LENGTH_MAX))
}
