import { expect, it } from 'vitest'
import type { PaymentMode } from '../../common/payment-state.ts'
import type { Operation } from '../../platform/http/operation.ts'
import type { CurrentSettings } from '../../roles/server/settings.ts'
import * as accounts from '../api/operations/accounts.ts'
import * as balances from '../api/operations/balances.ts'
import * as lock from '../api/operations/lock.ts'
import * as orders from '../api/operations/orders.ts'
import * as partners from '../api/operations/partners.ts'
import * as payouts from '../api/operations/payouts.ts'
import * as problems from '../api/operations/problems.ts'
import * as purchases from '../api/operations/purchases.ts'
import type { OfficeConfig } from '../config.ts'
import { needsCodes, watchRealMoney } from './real-money.ts'

it('of the writes about accounts and money, only three need no codes [X11]', () => {
  const modules = [accounts, balances, lock, orders, partners, payouts, problems, purchases]
  const writes = modules
    .flatMap((module) => Object.values(module) as Operation[])
    .filter(({ method }) => method !== 'get')
  const without = writes.filter((one) => !needsCodes(one)).map(({ id }) => id)
  expect(without.sort()).toEqual([
    'acceptName',
    'approveAccount',
    'refuseAccount',
    'suspendAccount',
  ])
})

it.each<[string | undefined, PaymentMode | undefined, boolean]>([
  ['sk_live_12345678', 'closed', true],
  [undefined, 'live', true],
  [undefined, 'pickup', true],
  ['sk_test_12345678', 'test', false],
  [undefined, undefined, false],
])('with the key %s and buyer servers that say %s, money is real: %s', async (key, mode, is) => {
  const config = { stripe: key && { secretKey: key } } as OfficeConfig
  const current = async () => ({ paymentMode: mode }) as CurrentSettings
  expect(await watchRealMoney(config, { current })()).toBe(is)
})
