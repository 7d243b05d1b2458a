/**
 * Hands mails to the mail server, and says whose fault a failure is. It uses nodemailer's
 * connection, not its pool, whose errors do not tell a server that hangs from a recipient.
 */
import MailComposer from 'nodemailer/lib/mail-composer'
import SMTPConnection from 'nodemailer/lib/smtp-connection'
import { unlessAborted } from '../../platform/abort.ts'
import { closing } from '../../platform/closing.ts'
import type { SmtpServer } from './config.ts'
import { verdictOn } from './refusals.ts'
import type { Delivery, Letter } from './sender/ports.ts'

export type Message = Letter & {
  readonly from: string
  readonly messageId: string
  readonly date: Date
}

export type SmtpTimeouts = {
  /** Up to the end of the greeting and of STARTTLS. */
  readonly connectMs: number
  /** For each answer after that. A shorter one would repeat mails that a slow server has taken. */
  readonly answerMs: number
}

const usualTimeouts: SmtpTimeouts = { connectMs: 15_000, answerMs: 60_000 }
const IDLE_MS = 5_000

type SmtpError = SMTPConnection.SMTPError
type Idle = { readonly connection: SMTPConnection; readonly timer: NodeJS.Timeout }

export class Smtp {
  readonly #server: SmtpServer
  readonly #timeouts: SmtpTimeouts
  readonly #idle = new Set<Idle>()

  constructor(server: SmtpServer, timeouts = usualTimeouts) {
    this.#server = server
    this.#timeouts = timeouts
  }

  /** Each call at a time has a connection of its own. `signal` cuts it, and rejects. */
  async send(message: Message, signal: AbortSignal): Promise<Delivery> {
    const bytes = await bytesOf(message)
    const used = this.#takeIdle()
    const first = used && (await this.#sendOn(used, message, bytes, signal))
    // Servers end connections that have been idle, or have carried enough mails.
    if (first && first.kind !== 'trouble' && first.kind !== 'doubtful') return first
    return await this.#sendOn(this.#newConnection(), message, bytes, signal)
  }

  /** Connects and logs in, but sends nothing. False: the server offers no login. */
  async logIn(): Promise<boolean> {
    using connection = closing(this.#newConnection())
    await this.#greet(connection)
    return connection.allowsAuth
  }

  /** Ends the connections that are idle. */
  close(): void {
    for (let one = this.#takeIdle(); one !== undefined; one = this.#takeIdle()) one.close()
  }

  async #sendOn(
    connection: SMTPConnection,
    { from, to }: Message,
    bytes: Buffer,
    signal: AbortSignal,
  ): Promise<Delivery> {
    let isGreeted = false
    try {
      signal.throwIfAborted()
      if (connection.stage === 'init') await unlessAborted(this.#greet(connection), signal)
      isGreeted = true
      connection.lastServerResponse = false
      const sent = step(connection, (done) => connection.send({ from, to }, bytes, done))
      await unlessAborted(sent, signal)
      this.#keepIdle(connection)
      return { kind: 'sent' }
    } catch (error) {
      const hasAnswered = isGreeted && connection.lastServerResponse !== false
      connection.close()
      signal.throwIfAborted()
      return hasAnswered ? failureOf(error as SmtpError, to) : troubleOf(error as SmtpError)
    }
  }

  #newConnection(): SMTPConnection {
    const { host, port, tls, name } = this.#server
    const connection = new SMTPConnection({
      host,
      port,
      name,
      secure: tls === 'implicit',
      requireTLS: tls === 'required',
      ignoreTLS: tls === 'never',
      connectionTimeout: this.#timeouts.connectMs,
      greetingTimeout: this.#timeouts.connectMs,
      socketTimeout: this.#timeouts.answerMs,
      socketCloseTimeout: 0,
      // Otherwise a machine without a network would not find `localhost`.
      allowInternalNetworkInterfaces: true,
    })
    // One that fails while it is idle is `destroyed`, and is not used again.
    return connection.on('error', () => undefined)
  }

  async #greet(connection: SMTPConnection): Promise<void> {
    await step(connection, (done) => connection.connect(done))
    const { login } = this.#server
    if (login === undefined || !connection.allowsAuth) return
    await step(connection, (done) => connection.login({ ...login }, done))
  }

  #keepIdle(connection: SMTPConnection): void {
    const quit = (): void => {
      this.#idle.delete(idle)
      if (!connection.destroyed) connection.quit()
    }
    const idle: Idle = { connection, timer: setTimeout(quit, IDLE_MS) }
    this.#idle.add(idle)
  }

  #takeIdle(): SMTPConnection | undefined {
    for (const idle of this.#idle) {
      this.#idle.delete(idle)
      clearTimeout(idle.timer)
      if (!idle.connection.destroyed) return idle.connection
    }
    return undefined
  }
}

/** A connection reports a failure to the callback, as an event, or only by ending. */
function step(
  connection: SMTPConnection,
  begin: (done: (error?: Error | null) => void) => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const done = (error?: Error | null): void => {
      connection.off('error', done).off('end', ended)
      if (error) reject(error)
      else resolve()
    }
    // A callback with the server's last words may still follow.
    const ended = (): void => void setImmediate(done, new Error('Connection closed'))
    connection.once('error', done).once('end', ended)
    begin(done)
  })
}

function bytesOf(message: Message): Promise<Buffer> {
  const { from, fromName, to, replyTo, subject, text, html, messageId, date } = message
  const composer = new MailComposer({
    from: { name: inHeader(fromName), address: from },
    to: { name: '', address: to },
    ...(replyTo && { replyTo: { ...replyTo, name: inHeader(replyTo.name) } }),
    subject: inHeader(subject),
    text,
    html,
    messageId,
    date,
    // RFC 3834, and the same for Exchange: no holiday notes in return.
    headers: { 'Auto-Submitted': 'auto-generated', 'X-Auto-Response-Suppress': 'OOF, AutoReply' },
    disableFileAccess: true,
    disableUrlAccess: true,
  })
  return composer.compile().build()
}

/** nodemailer passes on what looks like an encoded word (RFC 2047), and readers would decode it. */
const inHeader = (text: string): string => text.replaceAll('=?', '= ?')

/** For a failure after the server has answered MAIL FROM. */
function failureOf(error: SmtpError, to: string): Delivery {
  const { command, response = '', responseCode: code } = error
  if (code === undefined) {
    const problem = `The mail server has not answered: ${error.message}`
    return { kind: 'deferred', problem, isUnanswered: true }
  }
  if (command === 'MAIL FROM') return troubleOf(error)
  return verdictOn({ command: command === 'RCPT TO' ? command : 'DATA', code, response, to })
}

function troubleOf({ code, responseCode, message }: SmtpError): Delivery {
  // Not with the server's words, which may quote the login.
  const login = `it refuses the login of SMTP_URL (${responseCode ?? 'no code'})`
  return {
    kind: 'trouble',
    problem: `The mail server fails: ${code === 'EAUTH' ? login : message}`,
  }
}
