/** Sellers' money: a run over all sellers, and all payouts of one. */
import { expect } from 'vitest'
import { NOTE_LENGTH_MAX } from '../../../../common/ledger/entries.ts'
import { HOLDER_LENGTH_MAX, legalLimits, MOVES_MAX } from '../../../../common/ledger/payouts.ts'
import { AMOUNT_MAX } from '../../../../common/money.ts'
import { lockCounter } from '../../../../db-products/ledger/restored.ts'
import { balances, payouts } from '../../../../db-products/ledger/tables.ts'
import { payees } from '../../../../db-products/sellers/tables.ts'
import { checkToTheEnd } from '../shared.ts'
import { letters, newId, text, times } from '../values.ts'
import { addDetails, idOf, LINES, newItem, sellerId, story } from './goods.ts'

export const legal = () => ({
  name: text(legalLimits.name),
  addressLines: times(legalLimits.lines, () => text(legalLimits.lineLength)),
  taxId: text(legalLimits.taxId),
  taxPpm: 190_000,
})

export const ledgerStory = story({
  name: 'payouts to many sellers',
  commands: [
    ...['setBankAccount', 'setLegalDetails', 'setCommission', 'adjustBalance', 'advanceRun'],
    ...['markPayout', 'enterPayout', 'unlockPayouts', 'recordPartnerPayment'],
    ...['releaseBankAccount', 'noteFetch', 'creditLostPayment', 'countLostUnits'],
    'recordSellerPayment',
  ] as const,
  async run(group) {
    const [note, amount] = [text(NOTE_LENGTH_MAX), AMOUNT_MAX]
    const bank = {
      holder: text(HOLDER_LENGTH_MAX),
      number: '1'.repeat(34),
      bankCode: '2'.repeat(20),
    }
    await group.check('small', 'setBankAccount', { sellerId, bank })
    await group.check('small', 'releaseBankAccount', { sellerId, number: bank.number })
    await group.check('small', 'setLegalDetails', { sellerId, legal: legal() })
    await group.check('small', 'setCommission', { sellerId, commissionPpm: 1 })
    await group.prepare('adjustBalance', { sellerId, amount: -1, note })
    await group.check('small', 'recordSellerPayment', { sellerId, amount: 1, reference: note })
    await group.check('small', 'adjustBalance', { sellerId, amount, note })
    await group.prepare('createItems', { sellerId, items: times(LINES, newItem) })
    await addDetails(group)
    const lines = times(LINES, (serial) => ({ itemId: idOf(serial), quantity: 1 }))
    const kept = { paymentId: letters(255), purchaseId: newId(), mode: 'test', goods: 1, lines }
    for (const restock of [false, true]) {
      await group.check('large', 'countLostUnits', { ...kept, restock })
    }
    await group.check('large', 'creditLostPayment', { sellerId, ...kept, postage: 1 })
    for (const table of [payees, balances]) {
      await group.copyRow(table, 600, { seller_id: 'seller_id + n' })
    }

    const run = { runId: 'A'.repeat(10), groups: 1, minimum: 1 }
    await group.checkSteps<{ isComplete: boolean }>(
      'medium',
      'advanceRun',
      run,
      ({ isComplete }) => (isComplete ? undefined : run),
    )
    const fetchOf = (serial: number) => ({
      ...run,
      serial,
      lastFetch: serial - 1,
      operator: text(32),
    })
    await group.prepare('noteFetch', ...Array.from({ length: 100 }, (_, at) => fetchOf(at + 1)))
    await group.check('small', 'noteFetch', fetchOf(101))
    const file = `payouts-${run.runId}-file123456789.xml`
    const moves = Array.from({ length: MOVES_MAX }, (_, at) => ({
      sellerId: sellerId + at,
      from: '',
      to: file,
    }))
    await group.check('medium', 'noteFetch', { ...fetchOf(102), files: [file, file], moves })
    const begun = { ...fetchOf(103), files: [file, file], stage: 'begun', replaces: file }
    await group.check('small', 'noteFetch', { ...begun, moves })
    await group.check('small', 'noteFetch', { ...begun, stage: 'finished' })
    await group.check('small', 'markPayout', { ...run, sellerId, state: 'bounced', note })
    await group.alter('INSERT INTO state.counters VALUES ($1, 1)', [lockCounter])
    const lost = { runId: '0'.repeat(10), sellerId, amount, reference: note }
    await group.check('small', 'enterPayout', lost)
    await group.check('small', 'unlockPayouts', {})
    const payment = { id: newId(), partner: letters(32), month: '2023-11', amount, reference: note }
    await group.check('small', 'recordPartnerPayment', { payment })

    await group.copyRow(payouts, 300, { run_id: 'n::text', seller_id: `${sellerId}` })
    await checkToTheEnd(group, 'eraseAccount', { account: { role: 'seller', id: sellerId } })
    const left = `SELECT FROM state.payouts WHERE seller_id = ${sellerId} AND bank IS NOT NULL`
    expect(await group.rows(left)).toEqual([])
  },
})
