import { describe, expect, it } from 'vitest'
import { loadConfig } from '../../platform/config.ts'
import { shopConfig } from '../../roles/config.ts'
import { linkOrigins, mailConfig, mailWarnings } from './config.ts'

const MAIL_FROM = 'shop@market.example'
const load = (given: Record<string, string>) =>
  loadConfig((read) => ({ ...shopConfig(read), ...mailConfig(read) }), {
    CLUSTER_SECRET: 'x'.repeat(16),
    ...given,
  })

describe('SMTP_URL', () => {
  it('is taken apart', () => {
    const SMTP_URL = 'smtps://me%40x.example:p%2Fw@Mail.example?name=shop.example'
    expect(load({ SMTP_URL, MAIL_FROM }).mail.smtp).toEqual({
      host: 'mail.example',
      port: 465,
      tls: 'implicit',
      name: 'shop.example',
      login: { user: 'me@x.example', pass: 'p/w' },
    })
  })

  it.each([
    ['smtp://me:pw@mail.example', 'required'],
    ['smtp://me:pw@mail.example?requireTLS=false', 'if offered'],
    ['smtp://me:pw@mail.example?ignoreTLS=true', 'never'],
    ['smtp://me:pw@[::1]:25', 'never'],
    ['smtp://me:pw@localhost?requireTLS=true', 'required'],
    ['smtp://mail.example:25/', 'if offered'],
  ])('%s uses STARTTLS: %s', (SMTP_URL, tls) => {
    expect(load({ SMTP_URL, MAIL_FROM }).mail.smtp?.tls).toBe(tls)
  })

  it.each([
    ['mail.example:25?hunter2', /begins with smtp/],
    ['smtp://me:hunter2@mail.example?sendmail=true', /no options but/],
    ['smtp://me:hunter2@mail.example?tls.rejectUnauthorized=false', /no options but/],
    ['smtp://me:hunter2@mail.example?requireTLS=no', /no options but/],
    ['smtps://me:hunter2@mail.example?ignoreTLS=true', /only with smtp:/],
    ['smtp://me.example:12/hunter2@mail.example', /%2F/],
    ['smtp://me:hunter2%@mail.example', /%25/],
    ['smtp://hunter2@mail.example', /both a user and a password/],
  ])('%s is refused, and not shown', (SMTP_URL, expected) => {
    expect(() => load({ SMTP_URL, MAIL_FROM })).toThrow(expected)
    expect(() => load({ SMTP_URL, MAIL_FROM })).not.toThrow(/hunter2/)
  })
})

describe('MAIL_FROM', () => {
  it('may have a name', () => {
    const { from } = load({ MAIL_FROM: `"Lamps, Inc." <${MAIL_FROM}>` }).mail
    expect(from).toEqual({ name: 'Lamps, Inc.', address: MAIL_FROM })
  })

  it('may have an international domain', () => {
    expect(load({ MAIL_FROM: 'anna@müller.de' }).mail.from.address).toBe('anna@xn--mller-kva.de')
  })

  it.each(['', 'shop', 'a@b.example, c@d.example', 'A\r\nBcc: x <a@b.example>'])(
    'must not be %j with SMTP_URL',
    (from) => {
      expect(() => load({ SMTP_URL: 'smtp://mail.example', MAIL_FROM: from })).toThrow(/MAIL_FROM/)
    },
  )
})

it('links begin with the public address, or else with the first server', () => {
  const sites = {
    SHOP_URLS: 'https://a.example,https://b.example',
    SELLER_SERVERS: '[::1]:81,x:82',
  }
  expect(linkOrigins(load(sites))).toEqual({
    buyer: 'https://a.example',
    seller: 'http://[::1]:81',
  })
  expect(mailWarnings(load(sites))).toEqual([])
  const warnings = mailWarnings(load({ ...sites, SMTP_URL: 'smtp://mail.example', MAIL_FROM }))
  expect(warnings).toEqual([expect.stringContaining('Set DESK_URLS')])
})
