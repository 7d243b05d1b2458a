/** `GET /v1/categories`, for both roles: what the numbers of categories mean. */
import { AppError } from '../../common/errors.ts'
import type { Api } from '../../platform/http/api.ts'
import * as operations from '../operations/marketplace.ts'
import { type CurrentSettings, type KeptSettings, SETTINGS_READ_MS } from './settings.ts'

export function addCategories(api: Api, settings: KeptSettings): void {
  api.operation(operations.listCategories, async ({ deadline }) => {
    const { categoryNames } = await (deadline.older ? settings.read(deadline) : known(settings))
    const items = Object.entries(categoryNames).map(([id, name]) => ({ id: Number(id), name }))
    return { body: { items } }
  })
}

/** It waits longer than a page: with old names, an import would sort items wrongly. */
async function known(settings: KeptSettings): Promise<CurrentSettings> {
  const current = await settings.current(SETTINGS_READ_MS)
  if (!settings.areKnown()) throw new AppError('UNAVAILABLE')
  return current
}
