/** Payouts after a restore that has lost a run. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { expectNoDifferences } from '../audit.ts'
import { codeOf } from '../rules/asking.ts'
import { commandsOf, fileWith, refused } from './commands.ts'
import type { OfficeMarket } from './fixture.ts'
import { newPayee, reference } from './payees.ts'

/** `restore` replaces the marketplace with a new one from that backup. */
export function restoreRules(
  market: () => OfficeMarket,
  restore: (backup: string) => Promise<void>,
) {
  const { run, said } = commandsOf(market)

  it('payouts are locked until the lost ones are entered [M13]', async () => {
    const early = await newPayee(market(), 300)
    const older = (await market().first.makeRun({})).run.id
    const [one, other] = [await newPayee(market(), 123_450), await newPayee(market(), 700)]
    const backup = join(temporaryFolder(), 'backup.gz')
    expect(await market().agoraMeanwhile(['backup', backup])).toMatchObject({ status: 0 })
    const late = await newPayee(market(), 50)
    const lost = (await market().first.makeRun({})).run.id
    const { text, amount } = await market().first.fetchBankFile(lost)
    await restore(backup)

    const { first } = market()
    expect(await run('payouts', 'run')).toMatchObject(refused(5, 'restored from a backup'))
    expect(await codeOf(first.fetchBankFile(older))).toBe('PAYOUTS_LOCKED')
    expect(await said('overview')).toContain('payouts are locked')
    expect(await said('payouts', 'lock')).toMatch(new RegExp(`enter-file.*${older}.*in doubt`, 's'))

    const enter = (amount: string) =>
      run('payouts', 'enter', `${lost}-${other.id}`, amount, '--reference', reference)
    expect(await enter('7')).toMatchObject({ status: 0 })
    expect(await enter('7.01')).toMatchObject(refused(5, 'another amount'))
    // As a German spreadsheet saves it.
    const german = text.slice(1).replaceAll(',', ';').replace('1234.50', '1.234,5')
    const file = fileWith(Buffer.from(german, 'latin1'))
    const enterFile = (total: string) =>
      run('payouts', 'enter-file', file, '--total', total, '--reference', reference)
    expect(await enterFile('1242.01')).toMatchObject(refused(2, 'add up to 1242.00 USD'))
    const { status, stdout } = await enterFile('1242.00')
    expect([status, stdout]).toEqual([5, expect.stringContaining(`no seller ${late.id}.`)])
    expect(stdout).toContain('Entered 1 payout of 1234.50 USD. Known already: 1.')
    expect(stdout).toContain('Ignored columns: holder, account')
    const repeated = await first.enterBankFile({
      base64: Buffer.from(text).toString('base64'),
      total: amount.amount,
      reference,
    })
    expect(repeated).toMatchObject({ entered: { payouts: 0 }, known: 2 })

    expect(await run('payouts', 'unlock')).toMatchObject(refused(2, '--yes'))
    expect(await said('payouts', 'unlock', '--yes')).toMatch(/not locked.*Look each up/s)
    expect(await enterFile('1242.00')).toMatchObject(refused(5, 'balances adjust'))
    expect((await first.makeRun({})).run.total.payouts).toBe(0)
    expect(await first.getBalance(one.id)).toMatchObject({ owed: usd(0), paidOut: usd(123_450) })
    await expect(first.fetchBankFile(older)).rejects.toThrow('from before a restore')
    const doubtful = `${older}-${early.id}`
    await expect(first.cancelPayout(doubtful, { reason: 'Lost.' })).rejects.toThrow('paid twice')
    await first.markPayoutPaid(doubtful, { reference })
    expect(await first.getPayoutLock()).toMatchObject({ isLocked: false, runsInDoubt: [] })
    await expectNoDifferences(market())
  })
}
