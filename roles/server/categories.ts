/** `GET /v1/categories`, for both roles: what the numbers of categories mean. */
import { z } from 'zod'
import type { Api } from '../../platform/http/api.ts'
import { category } from '../api/bodies.ts'
import { SETTINGS_READ_MS, type Settings } from './settings.ts'

export function addCategories(api: Api, settings: Settings): void {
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
    async () => {
      // It waits longer than a page: with old names, an import would sort items wrongly.
      const { categoryNames } = await settings.current(SETTINGS_READ_MS)
      const items = Object.entries(categoryNames).map(([id, name]) => ({ id: Number(id), name }))
      return { body: { items } }
    },
  )
}
