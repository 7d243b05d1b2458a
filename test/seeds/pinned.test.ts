import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, it, vi } from 'vitest'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { checkPinned } from './pinned.ts'

const folder = folderForEach()
const file = (): string => join(folder, 'a.seeds.json')
const pinned = (): unknown => JSON.parse(readFileSync(file(), 'utf8'))
const check = (bug: string, finds: (seed: number) => boolean, maySearch: boolean) =>
  checkPinned({ testPath: join(folder, 'a.test.ts'), bug, finds, maySearch })

beforeEach(() => {
  writeFileSync(file(), '{ "one": 7, "other": 9 }')
})

it.each([false, true])(
  'runs only the pinned seed if it finds the bug (search: %s)',
  async (may) => {
    const finds = vi.fn(() => true)
    expect(await check('one', finds, may)).toBe(7)
    expect(finds.mock.calls).toEqual([[7]])
  },
)

it('says how to pin a seed if the pinned one finds nothing, or if there is none', async () => {
  await expect(check('one', (seed) => seed !== 7, false)).rejects.toThrow(
    /^Seed 7 does not find .* "one".*FIND_SEEDS=1 npx vitest run \S+a\.test\.ts/,
  )
  await expect(check('new', () => true, false)).rejects.toThrow(/^No seed is pinned .*FIND_SEEDS=1/)
  expect(pinned()).toEqual({ one: 7, other: 9 })
})

it('pins a new seed if it may search, and keeps those of other bugs', async () => {
  expect(await check('one', (seed) => seed === 3, true)).toBe(3)
  expect(pinned()).toEqual({ one: 3, other: 9 })
})

it('fails if the search finds nothing', async () => {
  await expect(check('one', () => false, true)).rejects.toThrow('None of 2000 seeds finds')
  expect(pinned()).toEqual({ one: 7, other: 9 })
})
