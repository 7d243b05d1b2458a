import { expect, it } from 'vitest'
import { letterOf, type Scene, samples } from '../testing/letters.ts'

const trader = { name: 'Lights Ltd', addressLines: ['5 Pearl Street', 'Leeds'] }
const made = [{ lines: [{ itemId: '4-0', quantity: 1 }], atMs: Date.UTC(2027, 0, 9, 13, 5, 7) }]
const ofTrader: Scene = { seller: { isTrader: true, trader }, order: { withdrawals: { made } } }
const confirmation = async (scene: Scene) => (await letterOf(samples.purchase, scene)).text

it('a confirmation names the trader, the right and its exemptions [J40]', async () => {
  const text = await confirmation({ ...ofTrader, exemptions: ['', 'perishable'] })
  expect(text).toContain('Order 12 is sold by a trader: Lights Ltd, 5 Pearl Street, Leeds.')
  expect(text).toContain('Linen Shade: No right of withdrawal, because it spoils')
  expect(text).toContain('You can withdraw')
})

it('it promises no right that the buyer lacks [J40]', async () => {
  const allExempt = await confirmation({ ...ofTrader, exemptions: ['perishable', 'periodical'] })
  expect(allExempt).not.toContain('You can withdraw')
  const ofPrivate = await confirmation({ seller: { isTrader: false } })
  expect(ofPrivate).toContain('Order 12: This is a private seller. Consumer rights')
  expect(await confirmation({})).not.toMatch(/trader|private|withdraw/)
})

it('a withdrawal is confirmed with its content, date and time [J41]', async () => {
  const { subject, text } = await letterOf({ kind: 'withdrawal' }, ofTrader)
  expect(subject).toBe('Withdrawal received: Desk Lamp (order 12)')
  expect(text).toContain(
    'On 2027-01-09 at 13:05:07 UTC, you withdrew from buying these items of order 12 from Sam’s Lights.\n\n- 1 × Desk Lamp: 44.90 USD',
  )
})
