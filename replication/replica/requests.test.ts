import { describe, expect, test } from 'vitest'
import { thrownBy } from '../../platform/testing/errors.ts'
import { contextOfCommand, resultOf } from './requests.ts'

const context = { requestId: 'r-1', fingerprint: 'f', keepForADay: true }

describe('the context of a command', () => {
  test('says when it was submitted and how long its result is kept', () => {
    expect(contextOfCommand(context, 5_000)).toEqual({
      requestId: 'r-1',
      fingerprint: 'f',
      retention: 'day',
      submittedAtMs: 5_000,
    })
    expect(contextOfCommand({ ...context, keepForADay: false }, 5_000).retention).toBe('brief')
  })

  test('needs a valid request id', () => {
    for (const requestId of ['', 'a b', 'ä', 'x'.repeat(129)]) {
      const error = thrownBy(() => contextOfCommand({ ...context, requestId }, 5_000))
      expect(error.code).toBe('INVALID_ARGUMENT')
      expect(error.fields.map(({ path }) => path)).toEqual(['context.requestId'])
    }
    expect(thrownBy(() => contextOfCommand(null, 5_000)).code).toBe('INVALID_ARGUMENT')
  })

  test('cannot be made while the group has no time', () => {
    const error = thrownBy(() => contextOfCommand(context, 0))
    expect(error).toMatchObject({ code: 'UNAVAILABLE', definite: true })
  })
})

describe('the result of a command', () => {
  test('is its value', () => {
    const applied = { outcome: { ok: true, value: 7 }, replayed: true } as const
    expect(resultOf(applied)).toEqual({ value: 7, replayed: true })
  })

  test('is thrown as a definite error if it is a refusal, which says whether it is a stored answer', () => {
    const outcome = { ok: false, code: 'CART_EMPTY', details: { a: 1 } } as const
    const first = thrownBy(() => resultOf({ outcome, replayed: false }))
    expect(first).toMatchObject({ code: 'CART_EMPTY', definite: true, details: { a: 1 } })
    expect(first.details).not.toHaveProperty('replayed')
    const repeat = thrownBy(() => resultOf({ outcome, replayed: true }))
    expect(repeat.details).toEqual({ a: 1, replayed: true })
  })
})
