/** The rule that sellers need shipping terms and legal details, and its review of all sellers. */
import { anywhereForFree } from '../../../../common/orders/shipping.ts'
import { items } from '../../../../db-products/items/tables.ts'
import { sellers } from '../../../../db-products/sellers/tables.ts'
import { addDetails, putUp, sellerId, story } from './goods.ts'

export const setupStory = story({
  name: 'many sellers without their setup, one of them large',
  commands: ['setSetupRule', 'setShipping'],
  async run(group) {
    await putUp(group, 30)
    await group.copyRow(sellers, 110, { seller_id: 'seller_id + n' })
    await group.copyRow(items, 110, { serial: 'serial + n', seller_id: 'seller_id + n' })
    await addDetails(group)
    await group.check('medium', 'setSetupRule', { isRequired: true })
    await group.checkTime('large', 1_000, 'SELECT FROM state.items WHERE hidden IS NULL')

    const legal = { name: 'Ada', addressLines: ['1 Main Street'], taxId: '', taxPpm: 0 }
    await group.prepare('setLegalDetails', { sellerId, legal })
    await group.check('medium', 'setShipping', { sellerId, zones: anywhereForFree, pickup: [] })
  },
})
