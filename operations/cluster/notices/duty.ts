/** The duty that mails the operator. It connects a Notifier to the cluster and the mail server. */
import { accessSync, constants } from 'node:fs'
import { uptime } from 'node:os'
import { unlessOutage } from '../../../common/deadline.ts'
import { automaticOperator } from '../../../office/work/audit-log.ts'
import { commandLineCall, type Office, type OfficeCall } from '../../../office/work/office.ts'
import { watchWaiting } from '../../../office/work/waiting.ts'
import { pause, unlessAborted } from '../../../platform/abort.ts'
import { hideSecrets } from '../../../platform/secrets/hide.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { isOnDuty } from '../duties.ts'
import { withOffice } from '../office/calls.ts'
import { warnedStatus } from '../status/warned.ts'
import { digestLetter } from './letter.ts'
import { readLoggedMails, takeTurn } from './logged-mails.ts'
import { readSaved, writeSaved } from './memory-file.ts'
import { type Kind, LASTING_LOOKS, type Sight, topics } from './notice.ts'
import { Notifier, type Ports } from './notifier.ts'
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
