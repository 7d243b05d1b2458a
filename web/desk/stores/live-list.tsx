/** A list that is loaded again every few seconds, and stays as long as the seller has made it. */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { withNextPages } from '../../../common/pages.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import { Button } from '../../kit/components.tsx'
import { Loaded, useLoad } from '../../kit/loading.tsx'
import { seller, session } from '../seller.ts'

const PAGE_LIMIT = 20

type Props<Entry> = {
  /** It is loaded again when this changes. */
  readonly version: string
  readonly firstPage: (query: { readonly limit: number }) => Promise<PageBody<Entry>>
  readonly whenEmpty: string
  /** Stands below the entries. */
  readonly summary?: (entries: readonly Entry[], hasMore: boolean) => ComponentChildren
  readonly children: (entry: Entry) => ComponentChildren
}

export function LiveList<Entry>({
  version,
  firstPage,
  whenEmpty,
  summary,
  children,
}: Props<Entry>) {
  const [pages, setPages] = useState(1)
  const list = useLoad(`${version} ${pages}`, () =>
    session.call(async () => {
      const first = await firstPage({ limit: PAGE_LIMIT })
      let loaded = 0
      return await withNextPages(first, seller.nextPage, () => ++loaded >= pages)
    }),
  )
  return (
    <Loaded from={list}>
      {({ items, next }) => (
        <>
          {items.length === 0 ? (
            <p class="muted">{whenEmpty}</p>
          ) : (
            <ul class="lines">{items.map(children)}</ul>
          )}
          {items.length > 0 && summary?.(items, next !== null)}
          {next !== null && <Button onClick={() => setPages(pages + 1)}>Show more</Button>}
        </>
      )}
    </Loaded>
  )
}
