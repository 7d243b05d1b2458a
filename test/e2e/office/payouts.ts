/** Runs and payouts. A run takes the money of all sellers, so none of these tests is concurrent. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { codeOf } from '../rules/asking.ts'
import { commandsOf, refused } from './commands.ts'
import type { OfficeMarket } from './fixture.ts'
import { bank, newPayee, reference } from './payees.ts'

const byHand = { reference, withoutFile: true }

export function payoutRules(market: () => OfficeMarket): void {
  const { run, said, json } = commandsOf(market)

  it('two operators at once pay once, and only one gets the file [M11]', async () => {
    const { first, second } = market()
    const payee = await newPayee(market(), 1_250)
    const both = await Promise.all([first, second].map((at) => at.call('POST /v1/payout-runs', {})))
    expect(await payee.places()).toEqual([0, 1_250, 0])
    expect(both.map(({ run }) => run.total.payouts).sort()).toEqual([0, 1])
    const id = both.find(({ nothingToPay }) => nothingToPay === null)?.run.id ?? ''
    expect((await first.call('GET /v1/overview')).waiting).toMatchObject({
      openPayouts: 1,
      payoutsLocked: false,
    })

    const fetched = await Promise.allSettled(
      [first, second].map((at) => at.call('POST /v1/payout-runs/{id}/file', id)),
    )
    expect(fetched.filter(({ status }) => status === 'rejected')).toMatchObject([
      { reason: { code: 'PAYOUT_REFUSED', detail: expect.stringContaining('fetched by olga at') } },
    ])
    const { fetches } = await second.call('GET /v1/payout-runs/{id}', id)
    expect(fetches).toMatchObject([{ operator: 'olga' }])
    const [again, key] = [{ lastFetch: fetches[0]?.serial }, { idempotencyKey: 'again' }]
    const file = await first.call('POST /v1/payout-runs/{id}/file', id, again, key)
    expect(await second.call('POST /v1/payout-runs/{id}/file', id, again, key)).toEqual(file)
    expect(await codeOf(second.call('POST /v1/payout-runs/{id}/file', id, again))).toBe(
      'PAYOUT_REFUSED',
    )
    expect(file.text).toBe(
      '\ufeffid,holder,account,bank code,amount,currency\r\n' +
        `${id}-${payee.id},"'=Zoë, ""Ltd""",'000123456789,'01100,12.50,USD\r\n`,
    )

    const paid = await Promise.all(
      [first, second].map((at) => at.call('POST /v1/payout-runs/{id}/paid', id, { reference })),
    )
    expect(paid.map(({ marked }) => marked).sort()).toEqual([0, 1])
    expect(await payee.places()).toEqual([0, 0, 1_250])
    await expect(first.call('POST /v1/payout-runs/{id}/file', id)).rejects.toThrow(
      'has no open payouts',
    )
  })

  it('a repeat of a run is that run, also when more has become available [M11]', async () => {
    const { first, second } = market()
    const payee = await newPayee(market(), 500)
    const key = { idempotencyKey: 'run' }
    const [one, other] = await Promise.all(
      [first, second].map((at) => at.call('POST /v1/payout-runs', {}, key)),
    )
    await first.call('POST /v1/balances/{id}/adjustments', payee.id, {
      amount: 70,
      reason: 'More.',
    })
    expect([other?.run, (await second.call('POST /v1/payout-runs', {}, key)).run]).toEqual([
      one?.run,
      one?.run,
    ])
    expect(await codeOf(second.call('POST /v1/payout-runs', { minimum: 2 }, key))).toBe(
      'IDEMPOTENCY_MISMATCH',
    )
    expect(await payee.places()).toEqual([70, 500, 0])

    const byKey = async () => (await json('payouts', 'run', '--key', 'March')).run
    const made = await byKey()
    expect([made.total.amount, await byKey()]).toEqual([usd(70), made])
    for (const id of [one?.run.id, made.id])
      await first.call('POST /v1/payout-runs/{id}/paid', id, byHand)
  })

  it('a payout that bounces after it was paid waits for a bank account [M12]', async () => {
    const payee = await newPayee(market(), 900)
    const runId = (await json('payouts', 'run')).run.id
    const id = `${runId}-${payee.id}`
    for (const one of [id, runId]) {
      const unfetched = await run('payouts', 'paid', one, '--reference', reference)
      expect(unfetched).toMatchObject(refused(5, '--without-file'))
    }
    const pay = (one: string) =>
      said('payouts', 'paid', one, '--reference', reference, '--without-file')
    await pay(id.toLowerCase())
    const cancel = await run('payouts', 'cancel', id, '--reason', 'No.')
    expect(cancel).toMatchObject(refused(5, 'is marked as paid'))
    const bounce = () => said('payouts', 'bounced', id, '--reason', 'Closed.')
    expect([await bounce(), await bounce()]).toEqual([
      `Payout ${id} of 9.00 USD to ${payee.name} is marked as bounced.\n`,
      expect.stringContaining('already'),
    ])
    const late = await run('payouts', 'paid', id, '--reference', reference, '--without-file')
    expect(late).toMatchObject(refused(5, 'cannot be marked as paid'))
    expect(await payee.places()).toEqual([900, 0, 0])
    expect(await pay(runId)).toContain('Marked 0')
    expect(await said('payouts', 'run')).toMatch(
      new RegExp(
        `nothing to pay.*${payee.name} +9.00 USD +a payout to this account has bounced`,
        's',
      ),
    )

    await payee.client.setBankAccount({ ...bank, number: '99887766' })
    const release = ['balances', 'release', payee.name] as const
    expect(await run(...release, '11223344')).toMatchObject(refused(5, 'another bank account'))
    await said(...release, '9988 7766')
    await pay((await json('payouts', 'run')).run.id)
    expect(await payee.places()).toEqual([0, 0, 900])
    expect(await said('payouts', 'list', '--seller', payee.name)).toMatch(/…7766.*Closed\./s)
  })

  it('the commands write a private file, warn of changed accounts, and cancel [M11]', async () => {
    const { first } = market()
    const payee = (amount: number, hasBank?: boolean) => newPayee(market(), amount, hasBank)
    const [moved, dropped, small, bankless] = await Promise.all([
      ...[payee(2_000), payee(1_000)],
      ...[payee(999), payee(5_000, false)],
    ])
    if (!moved || !dropped || !small || !bankless) return expect.unreachable()
    const made = await json('payouts', 'run', '--minimum', '10')
    const { id } = made.run
    expect(made.run.total).toEqual({ payouts: 2, amount: usd(3_000) })
    const why = (sellerId: number, why: string) => expect.objectContaining({ sellerId, why })
    expect(made.leftOut).toContainEqual(why(small.id, 'below_minimum'))
    expect(made.leftOut).toContainEqual(why(bankless.id, 'no_bank_account'))
    await moved.client.setBankAccount({ ...bank, number: '5544332211' })
    expect((await first.call('GET /v1/payout-runs/{id}', id)).warnings).toContainEqual(
      expect.objectContaining({ payoutId: `${id}-${dropped.id}`, why: 'recently_changed' }),
    )
    await said('payouts', 'cancel', `${id}-${dropped.id}`, '--reason', 'Not yet.')

    const path = join(temporaryFolder(), 'bank.csv')
    const fetchTo = (...words: string[]) => run('payouts', 'file', id, ...words)
    expect(await fetchTo(join(path, 'none'))).toMatchObject(refused(2, 'Cannot write'))
    const sepa = ['--sepa', 'DE89370400440532013000']
    expect(await fetchTo(path, ...sepa)).toMatchObject(refused(2, '--holder NAME'))
    expect(await fetchTo(path, ...sepa, '--holder', 'A')).toMatchObject(refused(5, 'only in EUR'))
    expect(await fetchTo(path)).toMatchObject(refused(0, 'has changed since the run'))
    expect(statSync(path).mode & 0o777).toBe(0o600)
    expect(readFileSync(path, 'utf8').split('\r\n').slice(1)).toEqual([
      expect.stringMatching(new RegExp(`^${id}-${moved.id},.*,'000123456789,.*,20.00,USD$`)),
      '',
    ])
    expect(await fetchTo(path)).toMatchObject(refused(2, 'exists already'))
    const second = await fetchTo(`${path}2`)
    expect(second).toMatchObject(refused(5, 'was fetched on the command line'))
    expect(existsSync(`${path}2`)).toBe(false)
    const confirmation = /--again \d+/.exec(second.stderr)?.[0].split(' ') ?? []
    expect((await fetchTo('-', ...confirmation)).stdout).toBe(readFileSync(path, 'utf8'))
    const [old, next] = [`payouts-${id}.csv`, `payouts-${id}-file2.csv`]
    expect(await fetchTo(`${path}3`, '--replace', old)).toMatchObject(refused(0, `--file ${next}`))
    const pay = ['payouts', 'paid', id, '--reference', reference] as const
    expect(await run(...pay)).toMatchObject(refused(5, '--file NAME'))
    expect(await run(...pay, '--file', old)).toMatchObject(refused(5, 'may have replaced'))
    expect(await said('payouts', 'show', id)).toMatch(/-file2\.csv +1 payout of 20\.00 USD, 1 open/)

    const cancel = ['payouts', 'cancel', `${id}-${moved.id}`, '--reason', 'Moved.'] as const
    expect(await run(...cancel)).toMatchObject(refused(5, '--unsent'))
    await said(...cancel, '--unsent')
    expect(await moved.places()).toEqual([2_000, 0, 0])
    expect(await said('payouts', 'show', id)).toMatch(/cancelled +2 payouts totalling 30\.00 USD/)
    expect(await said('balances')).toMatch(/19\.99 USD to 2 sellers.*has just changed/s)
    await first.call('POST /v1/balances/{id}/release', moved.id, { number: '5544332211' })
    expect(await run('payouts', 'show', 'R000000000')).toMatchObject(refused(4, 'no run'))
    await first.call(
      'POST /v1/payout-runs/{id}/paid',
      (await first.call('POST /v1/payout-runs', {})).run.id,
      byHand,
    )
  })
}
