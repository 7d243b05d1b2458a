/** The duty that mails the operator. It connects a Notifier to the cluster and the mail server. */
import { uptime } from 'node:os'
import { unlessOutage } from '../../common/deadline.ts'
import { commandLineCall, type Office, type OfficeCall } from '../../office/work/office.ts'
import { watchWaiting } from '../../office/work/waiting.ts'
import { pause, unlessAborted } from '../../platform/abort.ts'
import { hideSecrets } from '../../platform/secrets/hide.ts'
import { say } from '../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { withOffice } from '../office/calls.ts'
import { warnedStatus } from '../status/warned.ts'
import { digestLetter } from './letter.ts'
import { readLoggedMails, takeTurn } from './logged-mails.ts'
import { readSaved, writeSaved } from './memory-file.ts'
import { Notifier, type Ports } from './notifier.ts'
import { type Route, routeOf, senderOf } from './send.ts'
import { troublesIn } from './troubles.ts'

/** A Duty. With other settings, it begins again from what it has saved, or ends if it cannot mail. */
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

type Parts = { readonly office: Office; readonly route: Route; readonly signal: AbortSignal }

export function portsOf(cluster: Cluster, { office, route, signal }: Parts): Ports {
  const newCall = (): OfficeCall => {
    const call = commandLineCall(office)
    const withDeadline = () => ({ deadline: unlessOutage(call.withDeadline().deadline) })
    return { ...call, withDeadline }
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
