/** `GET /v1/categories`, for both roles: what the numbers of categories mean. */
import { z } from 'zod'
import type { Api } from '../../platform/http/api.ts'
import { category } from '../api/bodies.ts'
import type { ShopConfig } from '../config.ts'

export function addCategories(
  api: Api,
  { categoryNames }: Pick<ShopConfig, 'categoryNames'>,
): void {
  const items = Object.entries(categoryNames).map(([id, name]) => ({ id: Number(id), name }))
  api.operation(
    {
      method: 'get',
      path: '/v1/categories',
      id: 'listCategories',
      tag: 'Items',
      summary: 'List the categories that have a name. Items can also have other numbers',
      replies: {
        200: { description: 'By number', schema: z.object({ items: z.array(category) }) },
      },
    },
    async () => ({ body: { items } }),
  )
}
