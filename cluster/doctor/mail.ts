/** Checks whether this machine reaches the mail server. It sends nothing, and does not log in. */
import { formatHostPort } from '../../common/host-port.ts'
import { mailWarnings } from '../../mail/config.ts'
import { connectionProblem } from '../../platform/connection.ts'
import type { ClusterConfig } from '../config.ts'
import { type Finding, ok, warning } from './finding.ts'

const subject = 'mail'

/** Only for a machine with a buyer server. People can buy without mail, so nothing is an error. */
export async function checkMail(config: ClusterConfig): Promise<Finding[]> {
  const { smtp } = config.mail
  if (smtp === undefined) return [ok(subject, 'SMTP_URL is not set, so mails stay in the outbox')]
  const problem = await connectionProblem(smtp)
  const server = `the mail server at ${formatHostPort(smtp)}`
  const page = 'see docs/operating/mail.md'
  return [
    problem === ''
      ? ok(subject, `${server} takes connections`)
      : warning(subject, `${server} does not answer: ${problem}`, `check SMTP_URL; ${page}`),
    ...mailWarnings(config).map((text) => warning(subject, text.replace(/\.$/, ''), page)),
  ]
}
