/**
 * The duty that mails the operator. It connects a Notifier to the cluster and the mail server, and
 * keeps the record of what was sent: in a file for this machine, and in the audit log for all.
 */
import { accessSync, constants, existsSync } from 'node:fs'
import { uptime } from 'node:os'
import { join } from 'node:path'
import { z } from 'zod'
import { unlessOutage } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { jsonIn } from '../../../common/json.ts'
import { refuseNewer } from '../../../common/newer-data.ts'
import { automaticOperator, beginEntry } from '../../../office/work/audit-log.ts'
import { commandLineCall, type Office, type OfficeCall } from '../../../office/work/office.ts'
import { watchWaiting } from '../../../office/work/waiting.ts'
import { pause, unlessAborted } from '../../../platform/abort.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { hideSecrets } from '../../../platform/secrets/hide.ts'
import { readText, RefusedFile } from '../../../platform/text-file.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { isOnDuty } from '../duties.ts'
import { withOffice } from '../office/calls.ts'
import { warnedStatus } from '../status/warned.ts'
import { type LoggedMail, noMemory, QUIET_MS } from './decide.ts'
import { digestLetter } from './letter.ts'
import { type Kind, LASTING_LOOKS, type Sight, topics } from './notice.ts'
import { Notifier, type Ports, type Saved, type Turn } from './notifier.ts'
import { type Route, routeOf, senderOf } from './send.ts'
import { troublesIn } from './troubles.ts'

/** Runs the duty `notices`. With other settings, it begins again from what it has saved. */
export async function notifyOperator(cluster: () => Cluster, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    const present = cluster()
    const route = routeOf(present.config)
    if (typeof route === 'string') return
    await withOffice(present, async (office) => {
      const ports = portsOf(present, { office, route, signal })
      const place = { dataDir: present.directory.path, to: route.to }
      const notifier = new Notifier(ports, readSaved(place, ports.uptimeMs()))
      while (!signal.aborted && cluster().config === present.config) {
        await pause(await unlessAborted(notifier.round(), signal), signal)
      }
    })
  }
}

const FAILED_START_WAIT_MS = 30_000

/**
 * A service that cannot start is tried again for ever, and never gets to its duties. So each failed
 * start counts as a look that has found that alone. The quiet hour holds as for any mail.
 */
export async function tellOfFailedStart(cluster: Cluster, text: string): Promise<void> {
  const { config, directory } = cluster
  const route = routeOf(config)
  if (typeof route === 'string' || isOnDuty(directory.path, 'notices')) return
  const signal = AbortSignal.timeout(FAILED_START_WAIT_MS)
  const sight: Sight = {
    notices: [{ kind: 'start', key: 'up', text: hideSecrets(text) }],
    unread: Object.keys(topics) as Kind[],
  }
  await withOffice(cluster, async (office) => {
    const usual = portsOf(cluster, { office, route, signal })
    const place = { dataDir: folderOfMemory(directory.path), to: route.to }
    const ports: Ports = {
      ...usual,
      look: async () => sight,
      readLog: async () => undefined,
      save: (saved) => writeSaved(place, saved),
    }
    const notifier = new Notifier(ports, readSaved(place, ports.uptimeMs()))
    // Without the audit log, a notifier waits for so many looks.
    for (let look = 0; look < LASTING_LOOKS; look += 1) await notifier.round()
  })
}

/**
 * An email is sent only once it is recorded. If the data directory cannot be written, the
 * record goes into the folder that systemd keeps for the service between its attempts.
 */
function folderOfMemory(dataDir: string): string {
  try {
    accessSync(dataDir, constants.W_OK)
    return dataDir
  } catch {
    return process.env.RUNTIME_DIRECTORY ?? dataDir
  }
}

type Parts = { readonly office: Office; readonly route: Route; readonly signal: AbortSignal }

export function portsOf(cluster: Cluster, { office, route, signal }: Parts): Ports {
  const newCall = (): OfficeCall => {
    const call = commandLineCall(office)
    const withDeadline = () => ({ deadline: unlessOutage(call.withDeadline().deadline) })
    return { ...call, operator: automaticOperator, withDeadline }
  }
  const readWaiting = watchWaiting(newCall)
  const send = senderOf(route, office)
  const reported = new Set<string>()
  return {
    uptimeMs: () => Math.round(uptime() * 1_000),
    save: (saved) => writeSaved({ dataDir: cluster.directory.path, to: route.to }, saved),
    async look() {
      const [status, waiting] = await Promise.all([warnedStatus(cluster), readWaiting()])
      // What it has seen may be the stop of the cluster.
      signal.throwIfAborted()
      const { notices, unread } = troublesIn(status)
      return { notices: [...notices, ...waiting.things], unread: [...unread, ...waiting.unread] }
    },
    readLog: () => readLoggedMails(newCall()),
    takeTurn: (ids, serial) => takeTurn(newCall(), ids, serial),
    send: (digest) => send((head) => digestLetter(digest, head), signal),
    report(problem) {
      if (problem === undefined) return reported.clear()
      // It tries again each minute, and the details may differ each time.
      const [cause = ''] = problem.split(':', 1)
      if (!reported.has(cause)) say(`Mail to the operator: ${hideSecrets(problem)}`)
      reported.add(cause)
    },
  }
}

const version = 1

const quietMs = z.number().min(0).max(QUIET_MS)

/** `notices.json` in the data directory: what the operator has been told, and how long ago. */
const stored = z.object({
  /** The address that was told. */
  to: z.string(),
  told: z.array(z.string()),
  quietMs,
  serial: z.number(),
  begun: z.array(z.object({ serial: z.number(), quietMs })),
  uptimeMs: z.number(),
})

const pathIn = (dataDir: string): string => join(dataDir, 'notices.json')

type Place = { readonly dataDir: string; readonly to: string }

/** Another address has been told nothing. Throws NewerData. */
export function readSaved({ dataDir, to }: Place, uptimeMs: number): Saved {
  const path = pathIn(dataDir)
  if (!existsSync(path)) return { ...noMemory, uptimeMs }
  const content = contentOf(path)
  refuseNewer(path, { found: Number(content.version) || version, known: version })
  const { data } = stored.safeParse(content)
  // A damaged file may have recorded a mail a moment ago.
  if (data === undefined) return { ...noMemory, quietMs: QUIET_MS, uptimeMs }
  const { to: before, ...saved } = data
  return before === to ? saved : { ...saved, told: [] }
}

function contentOf(path: string): Record<string, unknown> {
  try {
    return Object(jsonIn(readText(path)))
  } catch (error) {
    if (error instanceof RefusedFile) return {}
    throw error
  }
}

export function writeSaved({ dataDir, to }: Place, saved: Saved): void {
  writeFileAtomically(pathIn(dataDir), `${JSON.stringify({ version, to, ...saved })}\n`)
}

/** Names a mail's entry in the audit log. */
const action = 'notify'
const subject = 'operator'
const separator = ', '
/** The limit of an entry's note. */
const NOTE_LENGTH_MAX = 1_000
/** Those of a day. */
const MAILS_MAX = 24

/** Newest first. Undefined: the customers group does not answer. */
async function readLoggedMails(call: OfficeCall): Promise<LoggedMail[] | undefined> {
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
 * Machines agree through the audit log on who sends the next mail. Each that wants to adds an
 * entry. The log orders them, and all but the first withdraw.
 *
 * `serial`: of the newest mail that the caller knows. `taken`: there is a newer one. Undefined: the
 * group takes no writes.
 */
async function takeTurn(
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

function unlessFailing(error: unknown): undefined {
  if (error instanceof AppError) return undefined
  throw error
}
