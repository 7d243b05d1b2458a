/** A search waits only a moment for each products group, and says so if it lacks one. */
import type { BuyerClient, SearchQuery } from '../../../buyer/api.ts'
import { allPages } from '../../../common/pages.ts'
import { seldom, until } from '../../../platform/until.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'

/** The items of all pages. A page that lacks a group is asked for again. */
export async function searchAll(buyer: BuyerClient, query: SearchQuery): Promise<ItemBody[]> {
  const first = await complete(() => buyer.search(query))
  return await allPages<ItemBody>(first, (next) => complete(() => buyer.nextPage<ItemBody>(next)))
}

async function complete<Page extends object>(read: () => Promise<Page>): Promise<Page> {
  let page!: Page
  const isComplete = async (): Promise<boolean> => {
    page = await read()
    return !('incomplete' in page)
  }
  await until(isComplete, 'all groups answer the search', seldom)
  return page
}
