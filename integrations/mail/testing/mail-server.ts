/** A real SMTP server on loopback, which keeps what it receives and answers as a test says. */
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import PostalMime, { type Email } from 'postal-mime'
import { SMTPServer, type SMTPServerOptions } from 'smtp-server'
import { until } from '../../../platform/until.ts'
import type { KeptMail } from '../outbox.ts'

/** `to` is that of the envelope. */
export type ReceivedMail = KeptMail & {
  readonly messageId: string
  readonly parsed: Email
}

export type SmtpStep = 'greeting' | 'sender' | 'recipient' | 'message'

/** A code refuses, also with its words on one or several lines, and undefined accepts. */
type Reply = number | string | undefined

export const unknownUser = '550 5.1.1 User unknown'

/** `to` is empty before the step `recipient`. */
export type Answer = (step: SmtpStep, to: string) => Reply | Promise<Reply>

export type Mailbox = {
  readonly url: string
  /** SMTP_URL and MAIL_FROM, for the environment of a cluster. */
  readonly settings: Readonly<Record<string, string>>
  /** All that it has accepted, oldest first. */
  readonly mails: readonly ReceivedMail[]
  answer: Answer
  /** The oldest such mail that no earlier call has returned. A text may be part of the subject. */
  waitFor(to: string, subject?: string | RegExp): Promise<ReceivedMail>
  linkIn(mail: Pick<KeptMail, 'text'>): string
  /** Ends all connections, and takes no more. */
  close(): Promise<void>
  /** At the same port. */
  reopen(): Promise<void>
}

export async function openMailbox(options: SMTPServerOptions = {}): Promise<Mailbox> {
  const mails: ReceivedMail[] = []
  const returned = new Set<string>()
  const refusal = async (step: SmtpStep, to = ''): Promise<Error | null> => {
    const reply = await mailbox.answer(step, to)
    if (reply === undefined) return null
    const text = typeof reply === 'string' ? reply : `${reply} <${to}>: not wanted at the ${step}`
    const lines = text.split('\n').map((line) => line.slice(4))
    // smtp-server writes a message that is an array as a reply of several lines.
    const message = lines.length > 1 ? lines : lines[0]
    return Object.assign(new Error(), { message, responseCode: Number(text.slice(0, 3)) })
  }
  const all: SMTPServerOptions = {
    closeTimeout: 1,
    authOptional: true,
    allowInsecureAuth: true,
    disabledCommands: ['STARTTLS'],
    disableReverseLookup: true,
    onConnect: (_, done) => void refusal('greeting').then(done),
    onMailFrom: (_, __, done) => void refusal('sender').then(done),
    onRcptTo: ({ address }, _, done) => void refusal('recipient', address).then(done),
    onData(stream, { envelope }, done) {
      const to = envelope.rcptTo.map(({ address }) => address).join()
      const receive = async (): Promise<Error | null> => {
        const parsed = await PostalMime.parse(await buffer(stream))
        const refused = await refusal('message', to)
        const { subject = '', text = '', html = '', messageId = '' } = parsed
        if (refused === null) mails.push({ to, subject, text, html, messageId, parsed })
        return refused
      }
      receive().then(done, done)
    },
    ...options,
  }
  let smtp = await listen(all, 0)
  const { port } = smtp.server.address() as AddressInfo
  const url = `smtp://127.0.0.1:${port}`
  const mailbox: Mailbox = {
    url,
    settings: { SMTP_URL: url, MAIL_FROM: 'shop@market.example' },
    mails,
    answer: () => undefined,
    waitFor: (to, subject = '') => nextMail(() => mails, returned, { to, subject }),
    linkIn,
    close: () => new Promise((resolve) => smtp.close(resolve)),
    async reopen() {
      smtp = await listen(all, port)
    },
  }
  return mailbox
}

async function listen(options: SMTPServerOptions, port: number): Promise<SMTPServer> {
  // A sender that is killed resets its connections.
  const smtp = new SMTPServer(options).on('error', () => undefined)
  await once(smtp.listen(port, '127.0.0.1'), 'listening')
  return smtp
}

/** Waits for such a mail whose id is not in `returned`, and adds it there. */
export async function nextMail<Mail extends KeptMail & { readonly messageId: string }>(
  read: () => readonly Mail[] | Promise<readonly Mail[]>,
  returned: Set<string>,
  { to, subject }: { readonly to: string; readonly subject: string | RegExp },
): Promise<Mail> {
  const fits = (mail: Mail): boolean =>
    mail.to === to &&
    !returned.has(mail.messageId) &&
    (typeof subject === 'string' ? mail.subject.includes(subject) : subject.test(mail.subject))
  let found: Mail | undefined
  await until(async () => {
    found = (await read()).find(fits)
    if (found !== undefined) returned.add(found.messageId)
    return found !== undefined
  }, `${to} has a mail about "${subject}"`)
  return found as Mail
}

/** The link that the mail's button has. */
export function linkIn({ text }: Pick<KeptMail, 'text'>): string {
  const link = text.match(/^https?:\/\/\S+$/gm)?.at(-1)
  if (link === undefined) throw new Error(`This mail has no link:\n${text}`)
  return link
}
