import type { SMTPServerOptions } from 'smtp-server'
import { expect, it, onTestFinished } from 'vitest'
import { openMailbox } from '../../integrations/mail/testing/mail-server.ts'
import { loadConfig } from '../../platform/config.ts'
import { secretFor } from '../../platform/secrets/cluster-secret.ts'
import { clusterConfig } from '../cluster/config.ts'
import type { Finding } from '../cluster/preflight/finding.ts'
import { checkMail } from './mail.ts'

const settings = {
  CLUSTER_SECRET: 'sixteen letters!',
  MAIL_FROM: 'shop@shop.example',
  SHOP_URLS: 'https://shop.example',
}

const onAuth: SMTPServerOptions['onAuth'] = ({ username, password }, _, done) =>
  password === 'xY9' ? done(null, { user: username }) : done(new Error(`Not ${password}`))

/** `start`: of SMTP_URL, up to the host. */
async function findingsAt(url: string, start: string, waitMs?: number): Promise<Finding[]> {
  const SMTP_URL = url.replace('smtp://', start)
  const findings = await checkMail(loadConfig(clusterConfig, { ...settings, SMTP_URL }), waitMs)
  expect(JSON.stringify(findings)).not.toMatch(/Ab3|xY9/)
  return findings
}

it.each<[string, SMTPServerOptions, string, string]>([
  ['smtp://Ab3:xY9@', {}, 'ok', 'accepts the login'],
  ['smtp://', {}, 'ok', 'has no login'],
  ['smtp://Ab3:xY9-old@', {}, 'warning', 'refuses the login (535)'],
  ['smtp://Ab3:xY9@', { disabledCommands: ['AUTH', 'STARTTLS'] }, 'warning', 'offers no login'],
  ['smtp://', { onConnect: (_, done) => done(new Error('Go away')) }, 'warning', 'Go away'],
  ['smtps://Ab3:xY9@', {}, 'warning', 'does not begin with TLS, but SMTP_URL says smtps://'],
  ['smtp://Ab3:xY9@', { secure: true }, 'warning', 'begins with TLS, but SMTP_URL says smtp://'],
  ['smtps://Ab3:xY9@', { secure: true }, 'warning', 'certificate'],
])('with %s at a server with %j it finds: %s, %s', async (start, options, level, found) => {
  const mailbox = await openMailbox({ onAuth, ...options })
  onTestFinished(mailbox.close)
  const getsNoGreeting = options.secure && start.startsWith('smtp:')
  const [finding] = await findingsAt(mailbox.url, start, getsNoGreeting ? 100 : undefined)
  expect(finding).toMatchObject({ level, found: expect.stringContaining(found) })
  expect(mailbox.mails).toEqual([])
})

it('says that the mail server does not answer, and what the links lack', async () => {
  const mailbox = await openMailbox()
  await mailbox.close()
  expect(await findingsAt(mailbox.url, 'smtp://Ab3:xY9@')).toMatchObject([
    { level: 'warning', found: expect.stringContaining('does not answer') },
    { level: 'warning', found: expect.stringContaining('Set DESK_URLS') },
  ])
})

it('says whether the operator can be mailed from this machine', async () => {
  const mailbox = await openMailbox()
  onTestFinished(mailbox.close)
  const ofOperator = async (more: Record<string, string>): Promise<string> => {
    const given = { ...settings, OPERATOR_EMAIL: 'ann@example.com', ...more }
    const [, finding] = await checkMail(loadConfig(clusterConfig, given))
    return `${finding?.level}: ${finding?.found}`
  }
  const SMTP_URL = mailbox.url
  expect(await ofOperator({ SMTP_URL })).toMatch(/^ok: .*ann@example.com.*mail test/)
  const international = await ofOperator({ SMTP_URL, OPERATOR_EMAIL: 'anna@müller.de' })
  expect(international).toMatch(/^ok: .*anna@xn--mller-kva.de/)
  expect(await ofOperator({})).toMatch(/^warning: OPERATOR_EMAIL.*SMTP_URL is not set/)
  const CLUSTER_SECRET = secretFor('buyers', settings.CLUSTER_SECRET)
  expect(await ofOperator({ SMTP_URL, CLUSTER_SECRET })).toMatch(/^warning: .*only a part/)
  mailbox.answer = () => 554
  expect(await ofOperator({ SMTP_URL })).toMatch(/^warning: OPERATOR_EMAIL.*may fail/)
})

it.each([
  ['sk_live_12345678', 'error'],
  ['sk_test_12345678', 'ok'],
])('without a mail server, the key %s is found %s', async (STRIPE_SECRET_KEY, level) => {
  const stripe = { STRIPE_SECRET_KEY, STRIPE_MARKETPLACE: 'shop.example' }
  const findings = await checkMail(loadConfig(clusterConfig, { ...settings, ...stripe }))
  expect(findings).toMatchObject([{ level }])
})
