/**
 * Handles the operations of both roles that show the marketplace's name, its looks and its legal
 * pages.
 */
import type { Api } from '../../platform/http/api.ts'
import * as operations from '../operations/marketplace.ts'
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
    const { slug, title, text } = await groups.customers.getLegalPage(
      { context: {}, ...params },
      { deadline },
    )
    return { body: { slug, title, text } }
  })
}
