/**
 * Writes what a checkout is for into its metadata, and reads it back. If a restore loses the
 * purchase, only this tells who has sold what. It has nothing about the buyer.
 */
import type Stripe from 'stripe'
import { z } from 'zod'
import { parseItemId } from '../../common/ids.ts'
import { jsonIn } from '../../common/json.ts'
import type { Goods, SoldLine } from '../../common/lost-payments.ts'
import { senderPattern } from '../../common/orders/shipping.ts'
import { keys, type Marked } from './metadata.ts'

/** The name may be cut short, or empty. */
export type NamedGoods = Goods<SoldLine & { readonly name: string }>

/** An object has room for 50 values of 500 characters. A piece never ends within a surrogate pair. */
const piece = /[\s\S]{1,499}[\udc00-\udfff]?/g
const PIECES_MAX = 40
const NAME_MAX = 40

/** One text of JSON, in pieces. The largest cart fits if its names are left out. */
export function marksOfGoods({ lines, postage }: NamedGoods): Stripe.Metadata {
  const piecesWith = (nameMax: number): string[] => {
    const sold = lines.map(({ itemId, sender, quantity, price, name }) => {
      return [itemId, sender, quantity, price, [...name].slice(0, nameMax).join('')]
    })
    const shipped = postage.map(({ sender, amount }) => [sender, amount])
    return JSON.stringify([sold, shipped]).match(piece) ?? []
  }
  const named = piecesWith(NAME_MAX)
  const pieces = named.length <= PIECES_MAX ? named : piecesWith(0)
  return Object.fromEntries(pieces.map((text, place) => [keys.goods(place), text]))
}

const itemId = z.string().refine((text) => parseItemId(text) !== undefined)
const sender = z.string().regex(senderPattern)
const amount = z.int().min(0)
const written = z.tuple([
  z.array(z.tuple([itemId, sender, z.int().min(1), amount, z.string()])),
  z.array(z.tuple([sender, amount])),
])

/** Undefined for a checkout of 0.5.0 or earlier, and if somebody has changed its metadata. */
export function goodsIn({ metadata }: Marked): NamedGoods | undefined {
  const pieces = Array.from({ length: PIECES_MAX }, (_, place) => metadata?.[keys.goods(place)])
  const { data } = written.safeParse(jsonIn(pieces.join('')))
  if (data === undefined) return undefined
  const [sold, shipped] = data
  return {
    lines: sold.map(([itemId, sender, quantity, price, name]) => {
      return { itemId, sender, quantity, price, name }
    }),
    postage: shipped.map(([sender, amount]) => ({ sender, amount })),
  }
}
