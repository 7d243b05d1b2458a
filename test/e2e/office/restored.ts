/** Payouts after a restore that has lost a run, and the pictures of an old backup. */
import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { photo, secret } from '../../../common/metadata/photo.fixture.ts'
import { operatorCluster } from '../../../operations/cluster/cluster.ts'
import { newWrite, withDeadline, withOffice } from '../../../operations/cluster/office/calls.ts'
import { usd } from '../../../operations/demo/people.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { eventually } from '../../../platform/until.ts'
import { cleanPathOf, storeAsItIs } from '../../picture-server.ts'
import { expectNoDifferences } from '../audit.ts'
import { codeOf, putUp } from '../rules/asking.ts'
import { commandsOf, fileWith, refused } from './commands.ts'
import type { OfficeMarket } from './fixture.ts'
import { newPayee, reference } from './payees.ts'

/** `restore` replaces the marketplace with a new one from that backup. */
export function restoreRules(
  market: () => OfficeMarket,
  restore: (backup: string) => Promise<void>,
) {
  const { run, said } = commandsOf(market)

  let photos: { readonly path: string; readonly clean: string }[] = []

  /** As 0.5.0 has stored them: an item's, a shop's logo, and the marketplace's. */
  async function storePhotos({ id: sellerId, client }: Awaited<ReturnType<typeof newPayee>>) {
    const [ofItem, ofShop, own] = [
      await photo(),
      await photo({ orientation: 3 }),
      await photo({ orientation: 8 }),
    ]
    await storeAsItIs(market().report, await putUp(client), ofItem)
    await withOffice(operatorCluster(market().report.dataDir), async ({ customers }) => {
      const [logo, picture] = [
        { type: 'image/jpeg', bytes: ofShop },
        { type: 'image/jpeg', bytes: own },
      ]
      await customers.setShopLogo({ context: newWrite(), sellerId, logo }, withDeadline())
      await customers.setLogo({ context: newWrite(), logo: picture }, withDeadline())
      await customers.changeFrontPage({ context: newWrite(), picture }, withDeadline())
    })
    photos = [ofItem, ofShop, own].map((file) => {
      const folder = file === ofItem ? 'pictures' : 'logos'
      const path = `/${folder}/${createHash('sha256').update(file).digest('hex')}`
      return { path, clean: cleanPathOf(file).replace('pictures', folder) }
    })
  }

  it('payouts are locked until the lost ones are entered [M13]', async () => {
    const early = await newPayee(market(), 300)
    const older = (await market().first.call('POST /v1/payout-runs', {})).run.id
    const [one, other] = [await newPayee(market(), 123_450), await newPayee(market(), 700)]
    await storePhotos(early)
    const backup = join(temporaryFolder(), 'backup.gz')
    expect(await market().agoraMeanwhile(['backup', backup])).toMatchObject({ status: 0 })
    const late = await newPayee(market(), 50)
    const lost = (await market().first.call('POST /v1/payout-runs', {})).run.id
    const { text, amount } = await market().first.call('POST /v1/payout-runs/{id}/file', lost)
    await restore(backup)

    const { first } = market()
    expect(await run('payouts', 'run')).toMatchObject(refused(5, 'restored from a backup'))
    expect(await codeOf(first.call('POST /v1/payout-runs/{id}/file', older))).toBe('PAYOUTS_LOCKED')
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
    const repeated = await first.call('POST /v1/payout-lock/files', {
      base64: Buffer.from(text).toString('base64'),
      total: amount.amount,
      reference,
    })
    expect(repeated).toMatchObject({ entered: { payouts: 0 }, known: 2 })

    expect(await run('payouts', 'unlock')).toMatchObject(refused(2, '--yes'))
    expect(await said('payouts', 'unlock', '--yes')).toMatch(/not locked.*Look each up/s)
    expect(await enterFile('1242.00')).toMatchObject(refused(5, 'balances adjust'))
    expect((await first.call('POST /v1/payout-runs', {})).run.total.payouts).toBe(0)
    expect(await first.call('GET /v1/balances/{id}', one.id)).toMatchObject({
      owed: usd(0),
      paidOut: usd(123_450),
    })
    await expect(first.call('POST /v1/payout-runs/{id}/file', older)).rejects.toThrow(
      'from before a restore',
    )
    const doubtful = `${older}-${early.id}`
    await expect(
      first.call('POST /v1/payouts/{id}/cancelled', doubtful, { reason: 'Lost.' }),
    ).rejects.toThrow('paid twice')
    await first.call('POST /v1/payouts/{id}/paid', doubtful, { reference })
    expect(await first.call('GET /v1/payout-lock')).toMatchObject({
      isLocked: false,
      runsInDoubt: [],
    })
    await expectNoDifferences(market())
  })

  it('the pictures of the backup lose their metadata without a command [I14]', async () => {
    const get = (path: string) => fetch(`${market().report.buyers[0]}${path}`)
    expect(photos).toHaveLength(3)
    for (const { path, clean } of photos) {
      await eventually(async () => expect((await get(clean)).status).toBe(200))
      expect(await (await get(clean)).text()).not.toContain(secret)
      await eventually(async () => expect((await get(path)).status).toBe(404))
    }
    expect(await said('items', 'clean-pictures', '--dry-run')).toBe('No picture has metadata.\n')
  })
}
