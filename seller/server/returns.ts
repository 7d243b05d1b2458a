/** Sends a seller's answer to a return. What 0.3.0 could do also works before a group's upgrade. */
import type { Deadline } from '../../common/deadline.ts'
import type { OrderReply__Output, Products } from '../../db-products/api.ts'
import type { WriteContext } from '../../roles/server/groups.ts'

type Answer = {
  readonly context: WriteContext
  readonly orderId: number
  readonly sellerId: number
  readonly number: number
  readonly state: 'accepted' | 'refunded' | 'declined'
  readonly answer: string
  readonly restock: boolean
  readonly withPostage?: boolean | undefined
  readonly amount: number
}

export function answerReturn(
  products: Products,
  { state, answer, withPostage = false, amount, ...named }: Answer,
  options: { readonly deadline: Deadline },
): Promise<OrderReply__Output> {
  if (state === 'accepted' || withPostage || amount > 0) {
    return products.answerReturn(
      { ...named, stage: state, words: answer, withPostage, amount },
      options,
    )
  }
  return products.decideReturn({ ...named, refund: state === 'refunded', answer }, options)
}
