/** The bodies that say how a cart is delivered. */
import { z } from 'zod'
import { fromOne, fromZero, itemId, money, orNull, soldBy } from '../../roles/api/bodies.ts'
import { address, contact, pickupPlace } from '../../roles/api/orders.ts'

const addressId = z.string().meta({ examples: ['aQ2mZ7c0aLw9TbVn4xYk1Ds'] })

export const rememberedAddress = z
  .object({
    id: addressId,
    address,
    contact: contact.optional(),
    replaced: z.literal(true).optional().meta({
      description: 'A corrected address has replaced it. It is listed so that it can be erased.',
    }),
  })
  .meta({ id: 'RememberedAddress' })

export const cartDelivery = z
  .object({
    addressId: addressId.nullable(),
    address: orNull(address).meta({ description: 'Null if the buyer only collects.' }),
    contact: contact.optional(),
    pickup: z.array(fromOne).meta({ description: 'The stores at which the buyer collects.' }),
  })
  .meta({ id: 'CartDelivery' })

export const cartSeller = z
  .object({
    sellerId: fromZero.nullable().meta({
      description: '0: the marketplace, or the partner in `soldBy`. Null: not known at the moment.',
      examples: [7],
    }),
    soldBy,
    name: z.string().meta({ examples: ['Sole Traders'] }),
    itemIds: z.array(itemId),
    subtotal: money.meta({ description: 'Of these lines, without shipping.' }),
    postage: orNull(money).meta({
      description: 'The buyer never pays more. Null: there is no delivery, or none is possible.',
    }),
    currentPostage: money.optional().meta({ description: 'Only if it has changed since.' }),
    freeFrom: money.optional().meta({ description: 'From this subtotal on, shipping is free.' }),
    pickup: pickupPlace.optional().meta({ description: 'Where the buyer collects these lines.' }),
  })
  .meta({ id: 'CartSeller' })

export type RememberedAddressBody = z.infer<typeof rememberedAddress>
export type CartSellerBody = z.infer<typeof cartSeller>
