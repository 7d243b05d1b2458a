/** Ids, money, text and addresses. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { formatHostPort, type HostPort, isLoopback, parseHostPort } from './host-port.ts'
import { isRequestId, itemId, parseItemId, parsePurchaseId } from './ids.ts'
import {
  AMOUNT_MAX,
  formatMoney,
  fromHundredths,
  impliedDecimals,
  isAmount,
  isIsoCurrency,
  parseAmount,
  standardDecimals,
  totalOf,
} from './money.ts'
import { codePointLength, isPlainText, usernameKey } from './unicode.ts'

describe('ids', () => {
  it('of items are category and serial', () => {
    expect(parseItemId(itemId(3, 1042))).toEqual({ id: '3-1042', category: 3, serial: 1042 })
    expect(parseItemId('0-1')).toMatchObject({ category: 0 })
    for (const bad of [
      '',
      '3',
      '3-',
      '3-0',
      '03-1',
      '3-01',
      '100-1',
      '3-1 ',
      '-1-1',
      `3-1${'0'.repeat(15)}`,
    ]) {
      expect(parseItemId(bad)).toBeUndefined()
    }
  })

  it('of purchases and requests need no escaping', () => {
    expect(parsePurchaseId('p_1-a')).toBe('p_1-a')
    for (const bad of ['', '-a', 'a/b', 'a'.repeat(65)])
      expect(parsePurchaseId(bad)).toBeUndefined()
    expect([
      isRequestId('a'.repeat(128)),
      isRequestId('a'.repeat(129)),
      isRequestId('a b'),
    ]).toEqual([true, false, false])
  })
})

describe('money', () => {
  const usd = (amount: number) => ({ amount, currency: 'USD' })

  it('has limits', () => {
    expect([isAmount(1), isAmount(AMOUNT_MAX), isAmount(0), isAmount(AMOUNT_MAX + 1)]).toEqual([
      true,
      true,
      false,
      false,
    ])
    expect([isAmount(1.5), isAmount(Number.NaN)]).toEqual([false, false])
  })

  it('adds up exactly, or not at all', async () => {
    const line = fc.record({
      price: fc.integer({ min: 1, max: AMOUNT_MAX }).map(usd),
      quantity: fc.integer({ min: 1, max: 1_000_000 }),
    })
    await fc.assert(
      fc.property(fc.array(line, { maxLength: 5 }), (lines) => {
        let exact = 0n
        for (const { price, quantity } of lines) exact += BigInt(price.amount) * BigInt(quantity)
        const expected = exact > BigInt(AMOUNT_MAX) ? undefined : usd(Number(exact))
        expect(totalOf(lines, 'USD')).toEqual(expected)
      }),
    )
  })

  it('is never mixed', () => {
    expect(() => totalOf([{ price: usd(1), quantity: 1 }], 'EUR')).toThrow(/one currency/)
  })

  it('has the decimals of ISO 4217, whatever the runtime says', () => {
    const codes = ['USD', 'JPY', 'KWD', 'CLF', 'HUF', 'RSD', 'IQD']
    expect(codes.map(standardDecimals)).toEqual([2, 0, 3, 4, 2, 2, 3])
    expect(['HUF', 'XCG', 'UDS', 'XAU', 'HRK'].filter(isIsoCurrency)).toEqual(['HUF', 'XCG'])
    expect([0, 2, 3].map((decimals) => fromHundredths(1_999, decimals))).toEqual([
      20, 1_999, 19_990,
    ])
  })

  it('never guesses decimals about which this runtime has another opinion', () => {
    for (const currency of [...Intl.supportedValuesOf('currency'), 'ITL', 'UYW', 'XAU', 'UDS']) {
      const format = new Intl.NumberFormat('en', { style: 'currency', currency })
      const { maximumFractionDigits } = format.resolvedOptions()
      expect([undefined, maximumFractionDigits], currency).toContain(impliedDecimals(currency))
    }
    const price = { amount: 2_700, currency: 'HUF' }
    expect([2, 0, undefined].map((decimals) => formatMoney(price, decimals))).toEqual([
      '27.00 HUF',
      '2700 HUF',
      '2700 minor units of HUF',
    ])
  })

  it('is written and read as people do', async () => {
    expect([1999, 5, 100, 0].map((amount) => formatMoney(usd(amount), 2))).toEqual([
      '19.99 USD',
      '0.05 USD',
      '1.00 USD',
      '0.00 USD',
    ])
    expect(formatMoney({ amount: 500, currency: 'JPY' }, 0)).toBe('500 JPY')
    // An operator's shell may be set to another currency than the marketplace has.
    expect(formatMoney({ amount: 500, currency: 'JPY' }, 2)).toBe('500 JPY')
    expect(['19.99', '20', '0.5'].map((text) => parseAmount(text, 2))).toEqual([1999, 2000, 50])
    expect(parseAmount('19,99', 2)).toBe(1999)
    expect(parseAmount('1,000', 3)).toBeUndefined()
    for (const bad of ['', '.5', '1.999', '-1', '1,5', '1e3']) {
      expect(parseAmount(bad, 2)).toBeUndefined()
    }
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: AMOUNT_MAX }), (amount) => {
        const [text = ''] = formatMoney(usd(amount), 2).split(' ')
        expect(parseAmount(text, 2)).toBe(amount)
      }),
    )
  })
})

describe('text', () => {
  it('is counted in code points of its composed form', () => {
    expect(['Ada', 'e\u0301', '👍🏽', ''].map(codePointLength)).toEqual([3, 1, 2, 0])
  })

  it('is plain unless it hides something', () => {
    expect(['Ada ☕', 'né', '👩‍🚀'].map(isPlainText)).toEqual([true, true, true])
    expect(['a\u0000', 'a\nb', '\ud800', '\uffff', '\u0085'].map(isPlainText)).toEqual([
      false,
      false,
      false,
      false,
      false,
    ])
  })

  it.each([
    ['Ada', 'aDA'],
    ['Straße', 'STRASSE'],
    ['STRAẞE', 'strasse'],
    ['ﬁsh', 'FISH'],
    ['Σίσυφος', 'ΣΊΣΥΦΟΣ'],
    ['é', 'E\u0301'],
    ['Ａｄａ', 'ada'],
    ['a\u00adda', 'ada'],
    ['a\u200dda', 'ADA'],
    ['Å', '\u212b'],
  ])('"%s" and "%s" are one username', (a, b) => {
    expect(usernameKey(a)).toBe(usernameKey(b))
  })

  it('keeps different usernames apart', () => {
    expect(usernameKey('ı')).not.toBe(usernameKey('i'))
    expect(usernameKey('e')).not.toBe(usernameKey('é'))
  })

  it('has keys that are their own key', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (name) => {
        expect(usernameKey(usernameKey(name))).toBe(usernameKey(name))
      }),
      { numRuns: 2_000 },
    )
  })
})

describe('addresses', () => {
  it.each(['127.0.0.1:80', 'db-3.example:6080', '[::1]:1'])('%s is one', (text) => {
    const address = parseHostPort(text)
    expect(address && formatHostPort(address)).toBe(text)
  })

  it.each([
    '',
    'a',
    'a:',
    ':1',
    'a:0',
    'a:65536',
    'a:1x',
    '::1:80',
    'a b:1',
    '.:1',
    '256.1.1.1:80',
    '[:::]:1',
    '[fe80::1%eth0]:1',
  ])('"%s" is none', (text) => {
    expect(parseHostPort(text)).toBeUndefined()
  })

  it.each([
    ['DB-3.Example.:6080', 'db-3.example:6080'],
    ['[0:0::0001]:1', '[::1]:1'],
    ['[2001:DB8::A]:1', '[2001:db8::a]:1'],
    ['127.1:1', '127.0.0.1:1'],
  ])('%s is the same as %s', (text, usual) => {
    expect(parseHostPort(text)).toEqual(parseHostPort(usual))
    expect(formatHostPort(parseHostPort(text) as HostPort)).toBe(usual)
  })

  it('of this machine are known', () => {
    const here = ['127.0.0.1', '127.9.9.9', 'localhost', '::1', '::ffff:127.0.0.1', '::ffff:7f00:1']
    expect(here.filter((host) => !isLoopback(host))).toEqual([])
    expect(['0.0.0.0', '10.0.0.1', '127.example.com', '::'].some(isLoopback)).toBe(false)
  })
})
