/** Tells the operator how mail is doing: in the log, the metrics and `./agora status`. */
import { Counter, Gauge } from 'prom-client'
import type { Logger } from '../../platform/observability/log.ts'
import { addGauge, type Metrics } from '../../platform/observability/metrics.ts'
import { Warnings } from '../../platform/observability/warnings.ts'
import type { Events, Disposition } from './sender/ports.ts'

/** While trouble lasts, some server meets it more often. So this one's news is then out of date. */
const TROUBLE_SHOWN_MS = 90_000

const dispositions: readonly Disposition['kind'][] = [
  'sent',
  'kept',
  'postponed',
  'given_up',
  'dropped',
]

export type MailWatch = {
  readonly events: Events
  /** For /readyz. */
  trouble(): string | undefined
}

export function watchMail(logger: Logger, metrics: Metrics): MailWatch {
  const warnings = new Warnings(logger)
  const registers = [metrics]
  const decided = new Counter({
    name: 'agora_mails_total',
    help: 'What has become of mails at this server. A mail can be postponed many times',
    labelNames: ['outcome'],
    registers,
  })
  for (const outcome of dispositions) decided.inc({ outcome }, 0)
  const due = new Gauge({
    name: 'agora_mails_due',
    help: 'Mails that were due when this server last looked, up to 10,000',
    labelNames: ['source'],
    registers,
  })
  let latest: { readonly problem: string; readonly atMs: number } | undefined
  const trouble = (): string | undefined =>
    latest && performance.now() - latest.atMs < TROUBLE_SHOWN_MS ? latest.problem : undefined
  addGauge(metrics, 'agora_mail_server_failing', '1 while the mail server takes no mails', () =>
    Number(trouble() !== undefined),
  )
  const events: Events = {
    due: (source, count) => due.set({ source }, count),
    decided: (outcome) => decided.inc({ outcome }),
    givenUp({ group, mail: { id, kind, role, accountId } }, problem) {
      const details = { group, id, kind, role, accountId, problem }
      warnings.warn('given up', details, 'a mail was given up; the outbox in the office has it')
    },
    failed: (what, err) => warnings.warn(what, { err }, what),
    trouble(problem) {
      if (problem !== undefined) {
        warnings.warn('trouble', { problem }, 'the mail server takes no mails; they wait for it')
      } else if (trouble() !== undefined) logger.info('the mail server takes mails again')
      latest = problem === undefined ? undefined : { problem, atMs: performance.now() }
    },
  }
  return { events, trouble }
}
