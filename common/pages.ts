/** Reads a list that comes in pages. */

/**
 * Reads each page once the caller has finished with the one before it. `cursorAfter` returns null
 * or undefined for the last page.
 */
export async function* pagesFrom<Cursor, Page>(
  first: Cursor,
  read: (cursor: Cursor) => Promise<Page>,
  cursorAfter: (page: Page) => Cursor | null | undefined,
): AsyncGenerator<Page> {
  for (let cursor = first; ;) {
    const page = await read(cursor)
    yield page
    const next = cursorAfter(page)
    if (next === null || next === undefined) return
    cursor = next
  }
}

/** The pages of a database's list, where the empty cursor stands for the start and for the end. */
export function pagesOf<Page extends { readonly nextCursor: string }>(
  read: (cursor: string) => Promise<Page>,
): AsyncGenerator<Page> {
  return pagesFrom('', read, ({ nextCursor }) => nextCursor || null)
}

/** A page of a REST list. `next` is the path of the next page, or null after the last. */
type RestPage<Entry> = { readonly items: readonly Entry[]; readonly next: string | null }

export function nextCursorOf({ next }: RestPage<unknown>): string | null {
  return new URLSearchParams(next?.split('?')[1]).get('cursor')
}

/** Joins a page with those after it, until the list ends or the entries are enough. */
export async function withNextPages<Entry>(
  first: RestPage<Entry>,
  nextPage: (next: string) => Promise<RestPage<NoInfer<Entry>>>,
  isEnough: (entries: readonly Entry[]) => boolean,
): Promise<{ readonly items: Entry[]; readonly next: string | null }> {
  const items = [...first.items]
  let { next } = first
  while (next !== null && !isEnough(items)) {
    const page = await nextPage(next)
    items.push(...page.items)
    next = page.next
  }
  return { items, next }
}

/** The entries of all pages of a REST list. */
export async function allPages<Entry>(
  first: RestPage<Entry>,
  nextPage: (next: string) => Promise<RestPage<NoInfer<Entry>>>,
): Promise<Entry[]> {
  return (await withNextPages(first, nextPage, () => false)).items
}
