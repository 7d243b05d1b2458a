import { expect, it } from 'vitest'
import type { RatingBody } from '../api/bodies.ts'
import { ratingText } from './items.ts'

it('counts one unit', () => {
  const votes = { up: 1, down: 0 }
  expect(ratingText({ ...votes, itemsSold: 1 } as RatingBody)).toBe('+1 -0, 1 unit sold')
  expect(ratingText({ ...votes, itemsSold: 0 } as RatingBody)).toBe('+1 -0, 0 units sold')
})
