/** Payouts and statements as a seller sees them. A run pays all, so these tests take turns. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { expect, it } from 'vitest'
import { password, usd } from '../../../operations/demo/people.ts'
import { giveAddress } from '../account/addresses.ts'
import { command } from '../commands.ts'
import { waitInOutbox } from '../mail/mailbox.ts'
import { newSeller, uniqueName } from '../people.ts'
import { codeOf } from '../rules/asking.ts'
import type { Town } from '../stores/town.ts'
import { figuresOf, iban, idOf, operatorOf } from './books.ts'

const account = { holder: 'Ann Miller', number: iban, password }

export function payoutTests(town: () => Town): void {
  const operator = () => operatorOf(town().cluster)

  it('needs the password for its bank account, and sends a mail about it [M15]', async () => {
    const { cluster } = town()
    const seller = await newSeller(cluster.report)
    const email = await giveAddress(cluster, seller)
    const guess = seller.setBankAccount({ ...account, password: 'a guess' })
    expect(await codeOf(guess)).toBe('WRONG_PASSWORD')
    expect(await seller.bankAccount()).toBeNull()
    expect((await seller.balance()).payoutObstacle).toBe('no_bank_account')
    await seller.setBankAccount({ ...account, number: 'de89 3704 0044 0532 0130 00' })
    expect(await seller.bankAccount()).toEqual({ holder: 'Ann Miller', number: iban, bankCode: '' })
    expect((await seller.balance()).payoutObstacle).toBeNull()
    const { text } = await waitInOutbox(cluster, email, 'bank account')
    expect(text).toContain('ending in 3000')
    expect(text).not.toContain(iban)
  })

  it('can come back, and the account stays until nothing is open [M12, M14]', async () => {
    const { cluster } = town()
    const seller = await newSeller(cluster.report)
    const email = await giveAddress(cluster, seller)
    const deletion = () => codeOf(seller.deleteAccount({ password }))
    await seller.setBankAccount(account)
    await operator().adjust(await idOf(seller), -1)
    expect(await deletion()).toBe('BALANCE_OPEN')
    await operator().adjust(await idOf(seller), 900)
    await operator().run()
    expect(await figuresOf(seller)).toEqual({ adjusted: 899, inTransit: 899 })
    expect(await deletion()).toBe('BALANCE_OPEN')

    await operator().mark(seller, 'bounced', 'The account is closed')
    expect(await seller.balance()).toMatchObject({ available: usd(899), payoutObstacle: 'bounced' })
    const bounce = await waitInOutbox(cluster, email, '8.99 USD was returned')
    expect(bounce.text).toContain('> The account is closed')
    expect(await deletion()).toBe('BALANCE_OPEN')

    await seller.setBankAccount({ ...account, number: '000123456789', bankCode: '110000000' })
    await operator().run()
    expect(await seller.balance()).toMatchObject({
      available: usd(899),
      payoutObstacle: 'bank_changed',
      payoutsWaitUntil: expect.any(String),
    })
    await operator().release(await idOf(seller), '000123456789')
    await operator().run()
    await operator().mark(seller, 'paid', 'ACH 4711')
    expect((await waitInOutbox(cluster, email, /of 8.99 USD$/)).text).toContain('ACH 4711')
    expect((await seller.listPayouts()).items).toMatchObject([
      { state: 'paid', amount: usd(899), accountEnding: '6789', reference: 'ACH 4711' },
      { state: 'bounced', accountEnding: '3000', reason: 'The account is closed' },
    ])
    expect(await figuresOf(seller)).toEqual({ adjusted: 899, paidOut: 899 })
    expect(await seller.me()).not.toHaveProperty('isBeingDeleted')
    await seller.deleteAccount({ password })
  })

  it('is in the statement, in which text stays text [M10]', async () => {
    const seller = await newSeller(town().cluster.report)
    await seller.setBankAccount(account)
    await operator().adjust(await idOf(seller), 1_000, '=SUM(A1:A9); "all"')
    await operator().adjust(await idOf(seller), -5, '2026-03-01')
    await operator().run()
    await operator().mark(seller, 'paid', '+49 4711')
    // Two, if the month has just turned.
    const months = new Set((await seller.listLedger()).items.map(({ at }) => at.slice(0, 7)))
    const rows: Record<string, string>[] = []
    for (const month of [...months].reverse()) {
      rows.push(...parse<Record<string, string>>(await seller.statement(month), csv))
    }
    expect([rows[0], rows.at(-1)]).toMatchObject([
      { kind: 'opening', balance: '0.00' },
      { kind: 'closing', balance: '0.00' },
    ])
    expect(rows.filter(({ entry }) => entry !== '')).toMatchObject([
      { note: `'=SUM(A1:A9); "all"`, adjusted: '10.00', balance: '10.00' },
      { note: "'2026-03-01", adjusted: '-0.05', balance: '9.95' },
      { kind: 'payout', available: '-9.95', 'in transit': '9.95', balance: '9.95' },
      { kind: 'paid', note: "'+49 4711", 'paid out': '9.95', balance: '0.00' },
    ])
    expect(parse(await seller.statement('2020-01'), csv)).toHaveLength(2)
  })

  it('is on the command line, too [M5, M10]', async () => {
    const { cluster } = town()
    const name = uniqueName('s')
    const seller = await newSeller(cluster.report, name)
    const [secret, file] = [`${name}.txt`, `${name}.csv`].map((one) =>
      join(cluster.report.dataDir, one),
    ) as [string, string]
    writeFileSync(secret, password)
    const say = async (words: string): Promise<string> => {
      const run = await command(cluster, 'seller', '--profile', name, ...words.split(' '))
      expect(run.status, run.stderr).toBe(0)
      return run.stdout
    }
    await say(`login ${name} --password-file ${secret}`)
    await say(`bank-account set NO93 8601 1117 947 --holder Ann --password-file ${secret}`)
    expect(await say('bank-account')).toContain('NO93 8601 1117 947')
    await say('legal-details set --name Lamps --address Quay Leeds --tax-percent 5,5')
    expect(JSON.parse(await say('legal-details set --tax-id GB1 --json'))).toEqual({
      legalDetails: {
        name: 'Lamps',
        addressLines: ['Quay', 'Leeds'],
        taxId: 'GB1',
        taxPercent: 5.5,
      },
    })
    await operator().adjust(await idOf(seller), 899, 'Welcome')
    await operator().run()
    expect(await say('balance')).toMatch(/in transit +8\.99 USD.*8\.99 ┤ +█/s)
    expect(await say('payouts')).toMatch(/8\.99 USD +in transit +…7947/)
    const { items, next } = JSON.parse(await say('ledger --limit 1 --json'))
    expect(await say(`next ${next}`)).toMatch(/adjustment +Welcome +8\.99 USD +8\.99 USD/)
    const month = items[0].at.slice(0, 7)
    await say(`statement ${month} ${file}`)
    for (const text of [readFileSync(file, 'utf8'), await say(`statement ${month}`)]) {
      expect(text).toMatch(/^\ufefftime .*,payout,.*,closing,/s)
    }
  })
}

const csv = { bom: true, columns: true } as const
