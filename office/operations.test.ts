import { expect, it } from 'vitest'
import { operations } from './operations.ts'
import { hideItem } from './work/hiding.ts'

it('no field of a request hides another, because handlers get them together', () => {
  for (const { id, params, query, body } of operations) {
    const names = [params, query, body].flatMap((part) => Object.keys(Object(part).shape ?? {}))
    expect(names, id).toEqual([...new Set(names)])
    expect(query && body, id).toBeUndefined()
  }
})

it('validates what has passed no route, and fills in defaults', () => {
  expect(hideItem.validate({ id: '3-1', reason: 'Forged' })).toEqual({
    id: '3-1',
    reason: 'Forged',
    wholeListing: false,
  })
  expect(() => hideItem.validate({ id: 'lamp', reason: 'Forged' })).toThrow(/^id: /)
  expect(() => hideItem.validate({ id: '3-1', reason: '' }, { reason: '--reason' })).toThrow(
    /^--reason: /,
  )
})
