import { describe, expect, it, onTestFinished } from 'vitest'
import { issueCertificate } from '../../platform/secrets/certificates.ts'
import { emailAddress } from '../../roles/api/email-address.ts'
import type { SmtpServer } from './config.ts'
import { type Message, Smtp } from './smtp.ts'
import { openMailbox, type SmtpStep } from './testing/mail-server.ts'

const message: Message = {
  from: 'shop@market.example',
  fromName: 'Agora',
  to: 'ada@buyers.example',
  subject: 'Hello',
  text: 'One\n.\nTwo\n',
  html: '<p>One</p>',
  messageId: '<1@market.example>',
  date: new Date('2026-01-02T03:04:05Z'),
}
const never = new Promise<undefined>(() => undefined)
const login = { user: 'me', pass: 'hunter2' }

async function connect(
  server: Partial<SmtpServer> = {},
  options: Parameters<typeof openMailbox>[0] = {},
  waitMs = 60_000,
) {
  const mailbox = await openMailbox(options)
  const address = { host: '127.0.0.1', port: Number(new URL(mailbox.url).port) }
  const plain = { tls: 'never', login: undefined, name: undefined } as const
  const smtp = new Smtp(
    { ...address, ...plain, ...server },
    { connectMs: waitMs, answerMs: waitMs },
  )
  onTestFinished(async () => {
    smtp.close()
    await mailbox.close()
  })
  const send = (changed: Partial<Message> = {}, signal = new AbortController().signal) =>
    smtp.send({ ...message, ...changed }, signal)
  return { mailbox, send }
}

it('delivers to an international domain, also where the server has no SMTPUTF8', async () => {
  const { mailbox, send } = await connect({}, { hideSMTPUTF8: true })
  expect(await send({ to: emailAddress.parse('anna@müller.de') })).toEqual({ kind: 'sent' })
  // The server decodes the domain of the envelope.
  expect(mailbox.mails).toMatchObject([{ to: 'anna@müller.de' }])
  const header = mailbox.mails[0]?.parsed.headers.find(({ key }) => key === 'to')
  expect(header?.value).toBe('anna@xn--mller-kva.de')
})

it('sends several mails over one connection, and opens another when that is gone', async () => {
  const { mailbox, send } = await connect()
  let greetings = 0
  mailbox.answer = (step) => {
    if (step === 'greeting') greetings += 1
    return undefined
  }
  expect([await send(), await send(), greetings]).toEqual([{ kind: 'sent' }, { kind: 'sent' }, 1])
  await mailbox.close()
  await mailbox.reopen()
  expect([await send(), greetings]).toEqual([{ kind: 'sent' }, 2])
  expect(mailbox.mails[2]?.parsed).toMatchObject({
    messageId: message.messageId,
    date: message.date.toISOString(),
    text: message.text,
    from: { name: 'Agora', address: message.from },
    headers: expect.arrayContaining([
      expect.objectContaining({ key: 'auto-submitted', value: 'auto-generated' }),
    ]),
  })
})

it('a shop’s name in Reply-To adds neither a header nor an address', async () => {
  const { mailbox, send } = await connect()
  const address = 'hello@bakery.example'
  await send({ replyTo: { name: '" <eve@evil.example>,\r\nBcc: eve@evil.example', address } })
  const { replyTo, bcc } = mailbox.mails[0]?.parsed ?? {}
  expect([replyTo?.map((one) => one.address), bcc]).toEqual([[address], undefined])
})

describe('a failure', () => {
  it.each<[SmtpStep, number, string]>([
    ['greeting', 421, 'trouble'],
    ['greeting', 554, 'trouble'],
    ['sender', 421, 'trouble'],
    ['sender', 451, 'trouble'],
    ['sender', 550, 'trouble'],
    ['recipient', 421, 'doubtful'],
    ['recipient', 530, 'doubtful'],
    ['recipient', 450, 'deferred'],
    ['recipient', 550, 'doubtful'],
    ['message', 421, 'doubtful'],
    ['message', 451, 'deferred'],
    ['message', 554, 'doubtful'],
  ])('at the %s with %d counts as %s', async (at, code, kind) => {
    const { mailbox, send } = await connect()
    mailbox.answer = (step) => (step === at ? code : undefined)
    expect(await send()).toEqual({ kind, problem: expect.stringContaining(String(code)) })
  })

  const notVerified =
    '554 Message rejected: Email address is not verified. The following identities failed the check'
  it.each<[SmtpStep, string, string]>([
    ['message', '550 5.4.5 Daily user sending quota exceeded', 'trouble'],
    ['recipient', '550 5.4.5 Daily user sending quota exceeded', 'trouble'],
    ['message', `${notVerified}: ${message.from}`, 'trouble'],
    ['message', '454 Throttling failure: Daily message quota exceeded', 'trouble'],
    ['message', '554 5.2.2 mailbox full; STOREDRV.Submission.Exception', 'trouble'],
    ['message', '550 The from address does not match a verified Sender Identity', 'trouble'],
    ['recipient', `550 5.1.0 <${message.from}>: Sender address rejected: User unknown`, 'trouble'],
    ['recipient', `550 5.1.1 <${message.from}>: Sender address rejected: User unknown`, 'trouble'],
    ['recipient', '553 5.1.3 sender address invalid', 'trouble'],
    ['message', `${notVerified}: ${message.to}`, 'doubtful'],
    [
      'recipient',
      `554 5.7.1 <${message.to}>: Recipient address rejected: Access denied`,
      'doubtful',
    ],
    ['recipient', '554 5.7.1 Relay access denied', 'doubtful'],
    ['recipient', '454 4.7.1 Relay access denied', 'doubtful'],
    ['message', '554 5.7.1 Message rejected under suspicion of spam', 'doubtful'],
    ['message', '552 5.2.2 Mailbox full', 'doubtful'],
    ['recipient', '450 4.1.1 User unknown', 'deferred'],
    ['recipient', '550 5.1.1 User unknown in relay recipient table', 'refused'],
    ['recipient', '550 <sender@buyers.example>: No such user here', 'refused'],
    ['recipient', '550 5.4.1 Recipient address rejected: Access denied', 'refused'],
    ['recipient', '552 5.2.2 Mailbox full', 'refused'],
    ['recipient', '556 5.1.10 This domain takes no mail', 'refused'],
  ])('at the %s with "%s" counts as %s [Z3]', async (at, reply, kind) => {
    const { mailbox, send } = await connect()
    mailbox.answer = (step) => (step === at ? reply : undefined)
    expect(await send()).toEqual({ kind, problem: expect.stringContaining(reply) })
  })

  const unavailable = '550-Requested action not taken: mailbox unavailable'
  const explanation = '550 For explanation visit https://postmaster.example/sender?c=temporary'
  it.each<[string, string[]]>([
    ['deferred', [unavailable, '550 Failure sending mail. Try again later']],
    ['deferred', [unavailable, '550-Failure sending mail. Try again', '550 later']],
    ['deferred', [unavailable, '550-Temporary lookup failure', explanation]],
    ['deferred', [unavailable, '550 4.3.0 Lookup failed']],
    ['deferred', ['550 Mailbox unavailable, please retry later']],
    ['deferred', ['550-5.2.1 Too much mail. Please resend it at a', '550 5.2.1 later time.']],
    ['doubtful', [unavailable, '550 Sender address is not allowed.']],
    ['doubtful', [unavailable, '550-Reject due to policy restrictions.', explanation]],
    ['doubtful', ['450-Mailbox unavailable', '450 Mail send limit exceeded.']],
    [
      'doubtful',
      ['550-Verification failed', '550-Unrouteable address', '550 Sender verify failed'],
    ],
    ['doubtful', ['550-Callout failed', '550 5.1.8 The other server dislikes the sender']],
    ['refused', ['550 Requested action not taken: mailbox unavailable']],
    ['refused', [unavailable, explanation]],
    ['refused', [unavailable, '550 invalid DNS MX or A/AAAA resource record']],
    ['refused', [unavailable, '550 User is unknown. Do not try again later.']],
    ['refused', ['550-Delivery failed', '550 5.1.1 Nobody has this address']],
    ['refused', ['550-5.1.1 No such account. Check the address and', '550 5.1.1 try again.']],
  ])('counts as %s if the whole reply to the recipient is %j [Z3]', async (kind, lines) => {
    const { mailbox, send } = await connect()
    const reply = lines.join('\n')
    mailbox.answer = (step) => (step === 'recipient' ? reply : undefined)
    expect(await send()).toEqual({ kind, problem: expect.stringContaining(reply) })
  })

  it.each<[SmtpStep, string]>([
    ['greeting', 'trouble'],
    ['sender', 'trouble'],
    ['recipient', 'deferred'],
  ])('by silence at the %s counts as %s', async (at, kind) => {
    const { mailbox, send } = await connect({}, {}, 1_000)
    mailbox.answer = (step) => (step === at ? never : undefined)
    // On a crowded machine, an earlier step may time out.
    await expect.poll(async () => (await send()).kind).toBe(kind)
  })

  it('by silence after the message says that the mail may have arrived', async () => {
    const { mailbox, send } = await connect({}, {}, 1_000)
    mailbox.answer = (step) => (step === 'message' ? never : undefined)
    await expect.poll(() => send()).toMatchObject({ kind: 'deferred', isUnanswered: true })
  })

  it('is none if the sender cuts the connection', async () => {
    const { mailbox, send } = await connect()
    const cut = new AbortController()
    mailbox.answer = (step) => {
      if (step === 'recipient') cut.abort(new Error('cut'))
      return cut.signal.aborted ? never : undefined
    }
    await expect(send({}, cut.signal)).rejects.toThrow('cut')
  })
})

describe('the password', () => {
  it('logs in, and is not shown even if the server quotes it', async () => {
    let isRight = true
    const { send } = await connect(
      { login },
      {
        authOptional: false,
        onAuth: ({ password }, _, done) =>
          isRight ? done(null, { user: 'me' }) : done(new Error(`Not ${password}`)),
      },
    )
    isRight = false
    expect(await send()).toEqual({
      kind: 'trouble',
      problem: expect.stringMatching(/login.*535\)$/),
    })
    isRight = true
    expect(await send()).toEqual({ kind: 'sent' })
  })

  const { key, certificate: cert } = issueCertificate('x'.repeat(16), 'mail', ['127.0.0.1'])
  it.each([
    ['has no STARTTLS', 'required', {}, /STARTTLS/],
    ['has an unknown certificate', 'required', { key, cert, disabledCommands: [] }, /certificate/],
    ['has one from the start', 'implicit', { key, cert, secure: true }, /certificate/],
  ] as const)('is not sent to a server that %s', async (_, tls, options, problem) => {
    const heard: unknown[] = []
    const onAuth = (auth: unknown): void => void heard.push(auth)
    const { send } = await connect({ login, tls }, { ...(options as object), onAuth })
    expect(await send()).toEqual({ kind: 'trouble', problem: expect.stringMatching(problem) })
    expect(heard).toEqual([])
  })
})

it.each([
  ['a\r\nBcc: eve@elsewhere.example\r\n\r\nbody', /^a\s+Bcc: eve@elsewhere.example\s+body$/],
  ['a\nX-Extra: 1\rb', /^a\s+X-Extra: 1\s+b$/],
  ['"a", <eve@elsewhere.example>; \\', /^"a", <eve@elsewhere.example>; \\$/],
  ['=?utf-8?q?Your_bank?=', /^= \?utf-8\?q\?Your_bank\?=$/],
  [`מנורה ${'é'.repeat(200)}`, /^מנורה é{200}$/],
])('%j stays text in the headers [Z6]', async (text, expected) => {
  const { mailbox, send } = await connect()
  await send()
  await send({ subject: text, fromName: text })
  const [plain, odd] = mailbox.mails.map(({ parsed }) => parsed.headers.map(({ key }) => key))
  expect(odd).toEqual(plain)
  expect(mailbox.mails[1]).toMatchObject({
    to: message.to,
    subject: expect.stringMatching(expected),
  })
  const from = { address: message.from, name: expect.stringMatching(expected) }
  expect(mailbox.mails[1]?.parsed.from).toEqual(from)
})
