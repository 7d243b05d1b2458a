/** Reads a list that comes in pages. */

/** `next`: the cursor of the next page, or null after the last. */
type Page<Entry> = { readonly items: readonly Entry[]; readonly next: string | null }

/** The entries of all pages of a list. */
export async function allPages<Entry>(
  first: Page<Entry>,
  nextPage: (next: string) => Promise<Page<Entry>>,
): Promise<Entry[]> {
  const entries = [...first.items]
  for (let { next } = first; next !== null; ) {
    const page = await nextPage(next)
    entries.push(...page.items)
    next = page.next
  }
  return entries
}
