/** The pages of the demo shops. Their addresses and numbers are reserved for examples. */
import { readFileSync } from 'node:fs'
import { assetPath } from '../../platform/assets.ts'
import type { SellerClient } from '../../seller/api.ts'
import type { ShopChange } from '../../seller/api/shop.ts'

const pages: Readonly<Record<string, ShopChange>> = {
  northlane: {
    text: 'Clothes for the trail and the way there. We wear everything for a season before we sell it.\n\nNot sure about a size? Write to us, and we will measure it for you.',
    place: 'Boulder, Colorado',
    hours: 'Monday to Friday, 9 am to 6 pm',
    phone: '+1 303 555 0114',
    dispatchDays: 1,
    returnPolicy: 'Return unworn items with their tags within 30 days, for a full refund.',
  },
  paperboat: {
    text: 'A small bookshop for travel, nature and the sea. We have read every book on these shelves.',
    place: 'New York, New York',
    hours: 'Tuesday to Sunday, 11 am to 7 pm',
    phone: '+1 212 555 0103',
    dispatchDays: 2,
    returnPolicy: 'Return unread books within 14 days. If one arrives damaged, we replace it.',
  },
  kettle: {
    text: 'Kitchen tools of copper, iron and oak, made to be handed down.\n\nIf you live nearby, pick up your order for free and stay for a cup of tea.',
    place: '88 Copper Street\nBoston, Massachusetts',
    hours: 'Monday to Friday, 10 am to 6 pm\nSaturday, 10 am to 2 pm',
    phone: '+1 617 555 0188',
    dispatchDays: 2,
    returnPolicy: 'Return unused items within 30 days, by post or at our counter.',
  },
  sparkbay: {
    text: 'Electronics for your desk and your bag. We test each device before it leaves.',
    place: 'Austin, Texas',
    hours: 'Monday to Friday, 8 am to 5 pm',
    phone: '+1 512 555 0151',
    dispatchDays: 0,
    returnPolicy: 'Return a device in its box within 30 days. We repair faults for two years.',
  },
  greenfoot: {
    text: 'Seeds, plants and tools from a family nursery, for gardens as small as a windowsill.',
    place: 'Madison, Wisconsin',
    hours: 'Wednesday to Sunday, 9 am to 4 pm',
    phone: '+1 608 555 0107',
    dispatchDays: 3,
    returnPolicy: 'Return tools within 30 days. If a plant suffers on the way, send us a photo.',
  },
  attic: {
    text: 'Old things that still work. We clean and repair each find, and describe every scratch.',
    place: 'Portland, Oregon',
    hours: 'Friday and Saturday, noon to 6 pm',
    dispatchDays: 5,
    returnPolicy: 'Return an item within 14 days if it is not as we have described it.',
  },
}

/** Whatever somebody has written or uploaded stays. Resolves with whether it has added anything. */
export async function describeShop(client: SellerClient, username: string): Promise<boolean> {
  const page = pages[username]
  if (page === undefined) return false
  const { sellerId: _, name: _name, logo, ...written } = await client.shop()
  const isBlank = Object.keys(written).length === 0
  const email = `hello@${username}.example`
  if (isBlank) await client.changeShop({ ...page, email })
  if (logo !== undefined) return isBlank
  await client.setShopLogo(
    readFileSync(assetPath(`operations/demo/logos/${username}.png`), 'base64'),
  )
  return true
}
