import { expect, it } from 'vitest'
import type { PaymentMode } from '../../common/payment-state.ts'
import type { CurrentSettings } from '../../roles/server/settings.ts'
import type { OfficeConfig } from '../config.ts'
import { operations } from '../operations.ts'
import { watchRealMoney } from './real-money.ts'

it('every write needs codes but these, and so does the outbox [X11]', () => {
  const idsOf = (isRead: boolean, harmless: boolean): string[] =>
    operations
      .filter((one) => (one.method === 'get') === isRead && one.harmless === harmless)
      .map(({ id }) => id)
  expect(idsOf(true, false)).toEqual(['listOutbox'])
  expect(new Set(idsOf(false, true))).toEqual(
    new Set([
      ...['logout', 'changePassword', 'newTotpSecret', 'turnOnTotp', 'turnOffTotp'],
      ...['approveAccount', 'refuseAccount', 'suspendAccount', 'acceptName'],
      ...['hideItem', 'unhideItem', 'dismissReports', 'resendMail'],
      ...['setLogo', 'removeLogo', 'changeFrontPage', 'setLegalPage', 'removeLegalPage'],
    ]),
  )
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
