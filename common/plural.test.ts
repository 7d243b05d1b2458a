import { expect, it } from 'vitest'
import { counted } from './plural.ts'

it('uses the singular for one only, and groups the digits', () => {
  const texts = [0, 1, 1_200].map((count) => counted(count, 'new item'))
  expect(texts).toEqual(['0 new items', '1 new item', '1,200 new items'])
})
