import { expect, it } from 'vitest'
import { allReady } from './copy-group.ts'

it('an export that is ready early is asked for until the others are', async () => {
  const questions: string[] = []
  const readyAfter = (count: number, name: string) => ({
    isReady: async () => {
      questions.push(name)
      return questions.filter((one) => one === name).length >= count
    },
  })
  await allReady([readyAfter(1, 'small'), readyAfter(3, 'large')])
  expect(questions).toEqual(['small', 'large', 'small', 'large', 'small', 'large'])
})
