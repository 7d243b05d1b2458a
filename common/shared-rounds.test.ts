import { expect, it } from 'vitest'
import { sharedRounds } from './shared-rounds.ts'

it('gives all who call during a round the next one, also if the first fails', async () => {
  let rounds = 0
  let during: Promise<number>[] = []
  const run = sharedRounds(async (): Promise<number> => {
    rounds += 1
    if (rounds > 1) return rounds
    during = [run(), run()]
    throw new Error('The first round fails')
  })
  await expect(run()).rejects.toThrow('The first round fails')
  expect(await Promise.all(during)).toEqual([2, 2])
  expect(await run()).toBe(3)
})
