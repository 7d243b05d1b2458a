import { expect, it } from 'vitest'
import { allPages, pagesFrom, pagesOf, withNextPages } from './pages.ts'

it('reads no page that the caller does not ask for', async () => {
  const asked: string[] = []
  const read = async (cursor: string) => {
    asked.push(cursor)
    return { nextCursor: `${cursor}x` }
  }
  for await (const { nextCursor } of pagesOf(read)) if (nextCursor === 'xx') break
  expect(asked).toEqual(['', 'x'])
})

it("ends a database's list at the empty cursor", async () => {
  const cursors: string[] = []
  const pages = pagesOf(async (cursor) => ({ nextCursor: cursor === '' ? 'second' : '' }))
  for await (const { nextCursor } of pages) cursors.push(nextCursor)
  expect(cursors).toEqual(['second', ''])
})

it('takes 0 for a cursor like any other', async () => {
  const seen: number[] = []
  const before = (page: number): number | null => (page < 0 ? null : page - 1)
  for await (const page of pagesFrom(1, async (cursor) => cursor, before)) seen.push(page)
  expect(seen).toEqual([1, 0, -1])
})

it('joins the pages of a REST list, and says where it has stopped', async () => {
  const first = { items: ['a'], next: 'b' }
  const nextPage = async (next: string) => ({ items: [next], next: next === 'b' ? 'c' : null })
  const two = await withNextPages(first, nextPage, ({ length }) => length >= 2)
  expect(two).toEqual({ items: ['a', 'b'], next: 'c' })
  expect(await allPages(first, nextPage)).toEqual(['a', 'b', 'c'])
})
