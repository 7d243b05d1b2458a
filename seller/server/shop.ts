/** Handles the operations for the public page of a seller's shop. */
import type { Deadline } from '../../common/deadline.ts'
import { SHOP_LOGO_MAX_BYTES } from '../../common/shops.ts'
import type { Api } from '../../platform/http/api.ts'
import type { Reply } from '../../platform/http/operation.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import type { ShopBody } from '../../roles/api/shops.ts'
import type { WriteContext } from '../../roles/server/groups.ts'
import { readWholeShop, shopBody } from '../../roles/server/shops.ts'
import { given } from '../../roles/server/wire.ts'
import { afterWrite, beginWrite, type Call, sessionOf } from '../../roles/server/writes.ts'
import * as operations from '../operations/shop.ts'
import { readLogo } from '../pictures/read.ts'
import type { SellerOptions } from './options.ts'

type Write = (
  fields: { readonly context: WriteContext; readonly sellerId: number },
  options: { readonly deadline: Deadline },
) => Promise<{ readonly replayed: boolean }>

export function addShop(api: Api, options: SellerOptions): void {
  const { customers } = options.groups

  async function ownShop(call: Call): Promise<ShopBody> {
    const { account } = await sessionOf(call, options.sessions)
    const shop = await readWholeShop(customers, account.id, call.deadline)
    return shop ? shopBody(shop) : { sellerId: account.id, name: account.name }
  }

  async function change(call: Call, step: string, write: Write): Promise<Reply<ShopBody>> {
    const { accountId: sellerId, context } = await beginWrite(call, options, step)
    const { replayed } = await write({ context, sellerId }, { deadline: call.deadline })
    return { body: await afterWrite(() => ownShop(call)), replayed }
  }

  api.operation(operations.showOwnShop, async (call) => ({ body: await ownShop(call) }))
  api.operation(operations.changeShop, (call) => {
    const { name, dispatchDays: days, ...texts } = call.body
    const page = {
      ...given(texts),
      ...(days !== undefined && { dispatchDays: days === '' ? -1 : days }),
    }
    return change(call, 'shop', (fields, by) =>
      customers.changeShop({ ...fields, ...given({ name }), page }, by),
    )
  })
  api.operation(operations.checkShopName, async (call) => {
    const { id: sellerId } = (await sessionOf(call, options.sessions)).account
    const { name: marketplaceName } = await options.settings.current()
    const context = { address: clientAddressOf(call.request), accountId: sellerId }
    const request = { context, sellerId, name: call.query.name ?? '', marketplaceName }
    const found = await customers.checkShopName(request, { deadline: call.deadline })
    const marketplace = found.isLikeMarketplace ? marketplaceName : null
    const shop = found.other ? { sellerId: found.other.sellerId, name: found.other.name } : null
    return { body: { marketplace, shop } }
  })
  api.operation(operations.setShopLogo, (call) =>
    change(call, 'shop logo', (fields, by) => {
      const logo = readLogo(call.body.base64, SHOP_LOGO_MAX_BYTES)
      return customers.setShopLogo({ ...fields, logo }, by)
    }),
  )
  api.operation(operations.removeShopLogo, (call) =>
    change(call, 'shop logo', (fields, by) => customers.setShopLogo(fields, by)),
  )
}
