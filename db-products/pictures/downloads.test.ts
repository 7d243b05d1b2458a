import { expect, it } from 'vitest'
import { type Download, Downloads } from './downloads.ts'

it('drops the least recently used when its bytes are used up', async () => {
  const downloads = new Downloads(25_000)
  const read: string[] = []
  for (const key of ['x', 'y', 'x', 'z', 'x', 'y']) {
    await downloads.get(key, async () => Buffer.alloc(10_000, read.push(key)))
  }
  expect(read).toEqual(['x', 'y', 'z', 'y'])
})

it('remembers no failure', async () => {
  const downloads = new Downloads()
  await expect(downloads.get('x', () => Promise.reject(new Error('Down')))).rejects.toThrow('Down')
  for (const answer of ['missing', 'damaged', Buffer.from('lamp')] satisfies Download[]) {
    expect(await downloads.get('x', async () => answer)).toBe(answer)
  }
})
