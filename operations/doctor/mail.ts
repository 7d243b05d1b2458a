/** Logs in at the mail server, and checks that the operator can be mailed. It sends no mail. */
import { once } from 'node:events'
import { isIP } from 'node:net'
import { connect } from 'node:tls'
import { mailServerProblem } from '../../buyer/config.ts'
import { messageOf } from '../../common/errors.ts'
import { formatHostPort } from '../../common/host-port.ts'
import { mailWarnings, type SmtpServer } from '../../integrations/mail/config.ts'
import { Smtp } from '../../integrations/mail/smtp.ts'
import { connectionProblem } from '../../platform/connection.ts'
import { parsePart } from '../../platform/secrets/cluster-key.ts'
import type { ClusterConfig } from '../cluster/config.ts'
import { error, type Finding, ok, warning } from '../cluster/preflight/finding.ts'

const subject = 'mail'
const page = 'see docs/operating/mail.md'

/** Some servers delay their greeting by several seconds, to put off spammers. */
const WAIT_MS = 10_000

/**
 * For a machine with a buyer server or OPERATOR_EMAIL. People can buy without mail, so only real
 * money without a mail server is an error.
 */
export async function checkMail(config: ClusterConfig, waitMs = WAIT_MS): Promise<Finding[]> {
  const { smtp } = config.mail
  const server = smtp && (await checkServer(smtp, waitMs))
  return [
    server ?? withoutServer(config),
    ...checkOperator(config, server),
    ...mailWarnings(config).map((text) => warning(subject, text.replace(/\.$/, ''), page)),
  ]
}

function withoutServer(config: ClusterConfig): Finding {
  const problem = mailServerProblem(config)
  if (problem === undefined) return ok(subject, 'SMTP_URL is not set, so emails stay in the outbox')
  return error(subject, 'Agora does not start without a mail server', problem)
}

/** `server`: the finding about the mail server, if there is one. */
function checkOperator(config: ClusterConfig, server: Finding | undefined): Finding[] {
  const { operatorEmail: to, clusterSecret } = config
  if (to === undefined) return []
  const unsent = (why: string, advice: string): Finding[] => [
    warning(subject, `OPERATOR_EMAIL is set, but no email goes out from here: ${why}`, advice),
  ]
  if (server === undefined) return unsent('SMTP_URL is not set', `set it and MAIL_FROM; ${page}`)
  if (parsePart(clusterSecret) !== undefined) {
    const advice = 'set it on a machine that has the whole secret, and unset it here'
    return unsent('this machine has only a part of CLUSTER_SECRET', advice)
  }
  if (server.level !== 'ok') {
    const found = `OPERATOR_EMAIL is set, but email to ${to} may fail for the same reason`
    return [warning(subject, found, 'to try it: ./agora mail test')]
  }
  return [ok(subject, `the operator is told at ${to}; to try it: ./agora mail test`)]
}

async function checkServer(smtp: SmtpServer, waitMs: number): Promise<Finding> {
  const server = `the mail server at ${formatHostPort(smtp)}`
  const warn = (found: string, advice = 'check SMTP_URL'): Finding =>
    warning(subject, `${server} ${found}`, `${advice}; ${page}`)
  const problem = await connectionProblem(smtp)
  if (problem !== '') return warn(`does not answer: ${problem}`)
  try {
    const offersLogin = await logIn(smtp, waitMs)
    if (smtp.login === undefined) return ok(subject, `${server} answers; SMTP_URL has no login`)
    if (offersLogin) return ok(subject, `${server} accepts the login`)
    return warn('offers no login, so that of SMTP_URL is not used', 'check its port and its TLS')
  } catch (error) {
    const { code, responseCode } = error as { code?: string; responseCode?: number }
    // Not with the server's words, which may quote the login.
    if (code === 'EAUTH') return warn(`refuses the login (${responseCode ?? 'no code'})`)
    if (smtp.tls === 'implicit' && (await greetsWithoutTls(smtp, waitMs))) {
      return warn('does not begin with TLS, but SMTP_URL says smtps://', 'write smtp:// instead')
    }
    if (smtp.tls !== 'implicit' && responseCode === undefined && (await beginsWithTls(smtp))) {
      return warn('begins with TLS, but SMTP_URL says smtp://', 'write smtps:// instead')
    }
    return warn(`fails: ${messageOf(error).trim()}`)
  }
}

const logIn = (smtp: SmtpServer, waitMs: number): Promise<boolean> =>
  new Smtp(smtp, { connectMs: waitMs, answerMs: waitMs }).logIn()

const greetsWithoutTls = (smtp: SmtpServer, waitMs: number): Promise<boolean> =>
  logIn({ ...smtp, tls: 'never', login: undefined }, waitMs).then(
    () => true,
    () => false,
  )

/** Any certificate will do, because nothing is sent after the handshake. */
async function beginsWithTls({ host, port }: SmtpServer): Promise<boolean> {
  const name = isIP(host) ? {} : { servername: host }
  const socket = connect({ host, port, ...name, rejectUnauthorized: false })
  try {
    await once(socket, 'secureConnect', { signal: AbortSignal.timeout(WAIT_MS) })
    return true
  } catch {
    return false
  } finally {
    socket.destroy()
  }
}
