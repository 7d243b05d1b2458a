/** A renamed shop with a page and a draft, a shop on holiday, and the operator's front page. */
import { createOfficeClient } from '../../../../office/api/client.ts'
import type { ItemBody } from '../../../../roles/api/bodies.ts'
import { png } from '../../../e2e/people.ts'
import { type OldAnswer, oldPeople, oldShopPage } from '../old-data.ts'
import { item, type Scene, signUp } from './people.ts'

const { password, baker, traveller, operator } = oldPeople

export async function describeShops({ own }: Scene): Promise<OldAnswer[]> {
  const open = await signUp(own, 'seller', baker)
  await open.keep('patch', '/v1/shop', oldShopPage)
  await open.send('put', '/v1/shop/logo', { base64: png('bakery', 40) })
  await open.keep('post', '/v1/items', { ...item('Rye loaf', 8, 450), isDraft: true, taxRate: '7' })
  for (const path of ['shop', 'items']) await open.keep('get', `/v1/${path}`)

  const closed = await signUp(own, 'seller', traveller)
  const { id } = await closed.send<ItemBody>('post', '/v1/items', item('Sun hat', 8, 1_500))
  await closed.keep('put', '/v1/holiday', { note: 'Back in March.' })
  for (const path of ['holiday', `items/${id}`]) await closed.keep('get', `/v1/${path}`)
  return [...open.answers, ...closed.answers]
}

/** The operator's account must exist. */
export async function writeFrontPage({ own }: Scene): Promise<void> {
  const office = createOfficeClient({ servers: [own.report.office], giveUpAfterMs: 60_000 })
  try {
    await office.login({ username: operator, password })
    await office.call('PATCH /v1/settings/front', { headline: 'Made on the hill' })
  } finally {
    office.close()
  }
}
