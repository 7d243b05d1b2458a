/** The changes of items and sales, as sellers get them. */
import { z } from 'zod'
import { fromZero, item, itemId, page } from '../../roles/api/bodies.ts'
import { sale } from './bodies.ts'

const op = z
  .enum(['ADD', 'UPDATE', 'DELETE'])
  .meta({ description: '`data` is always all of it. With DELETE, it is how the item was last.' })

const held = fromZero.meta({
  description: 'Units that open purchases and orders hold.',
  examples: [1],
})

const change = z
  .discriminatedUnion('kind', [
    z.object({
      kind: z.literal('item'),
      op,
      key: itemId,
      data: z.object({ ...item.shape, held }),
    }),
    z.object({
      kind: z.literal('sale'),
      op,
      key: sale.shape.id,
      data: sale,
    }),
  ])
  .meta({ id: 'Change' })

export const changePage = z.object({
  ...page(change).shape,
  cursor: z.string().meta({
    description: 'Where to go on, also when `next` is null because you have everything.',
    examples: ['mjk2f3x0.1042'],
  }),
})

export type ChangeBody = z.infer<typeof change>
export type ChangePageBody = z.infer<typeof changePage>

export const eventStreamType = 'text/event-stream'
