import { expect, it } from 'vitest'
import { closing, closingAll } from './closing.ts'

it('closes at the end of the block, a list in its order, and keeps the error of the block', () => {
  const closed: string[] = []
  const client = (name: string) => ({ close: () => void closed.push(name) })
  const work = (): never => {
    using _last = closing(client('last'))
    using all = closingAll([client('first'), undefined])
    all.push(client('added'))
    throw new Error('it has failed')
  }
  expect(work).toThrow('it has failed')
  expect(closed).toEqual(['first', 'added', 'last'])
})
