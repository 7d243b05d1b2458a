/** What the tests of the office's money share. */
import { password } from '../../../operations/demo/people.ts'
import { newSeller, uniqueName } from '../people.ts'
import type { OfficeMarket } from './fixture.ts'

export const reference = 'Transfer 1'
export const bank = { holder: '=Zoë, "Ltd"', number: '000123456789', bankCode: '01100', password }

/** A seller with this much available. It has a bank account, unless `hasBank` is false. */
export async function newPayee({ report, first }: OfficeMarket, amount: number, hasBank = true) {
  const name = uniqueName('s')
  const client = await newSeller(report, name)
  const { id } = await client.me()
  if (hasBank) await client.setBankAccount(bank)
  await first.call('POST /v1/balances/{id}/adjustments', id, { amount, reason: 'A gift.' })
  /** Available, in transit and paid out, as the seller sees them. */
  const places = async (): Promise<number[]> => {
    const { available, inTransit, paidOut } = await client.balance()
    return [available.amount, inTransit.amount, paidOut.amount]
  }
  return { name, id, client, places }
}
