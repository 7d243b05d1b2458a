/**
 * Handles the operations of both roles that show the marketplace's name, its looks and its legal
 * pages.
 */
import { unlessUpgrading } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { Api } from '../../platform/http/api.ts'
import * as operations from '../api/operations/marketplace.ts'
import type { Groups } from './groups.ts'
import type { KeptSettings } from './settings.ts'

export function addMarketplace(
  api: Api,
  { groups, settings }: { readonly groups: Groups; readonly settings: KeptSettings },
): void {
  api.operation(operations.showMarketplace, async ({ deadline }) => {
    const reading = deadline.older ? settings.read(deadline) : settings.current()
    const { categoryNames: _, front: __, ...body } = await reading
    return { body }
  })
  api.operation(operations.showLegalPage, async ({ params, deadline }) => {
    const { slug, title, text } = await groups.customers
      .getLegalPage({ context: {}, ...params }, { deadline: unlessUpgrading(deadline) })
      .catch(notFoundIfTooOld)
    return { body: { slug, title, text } }
  })
}

/** A group that awaits its upgrade has neither pages nor a logo. */
export function notFoundIfTooOld(error: unknown): never {
  const isTooOld = error instanceof AppError && error.details.awaitsUpgrade === true
  throw isTooOld ? new AppError('PAGE_NOT_FOUND') : error
}
