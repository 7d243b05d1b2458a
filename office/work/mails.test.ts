import { expect, it } from 'vitest'
import { isStuck } from './mails.ts'

it('a mail is stuck if it has a problem, or has been due for minutes', () => {
  const [nowMs, hourMs] = [Date.now(), 3_600_000]
  expect(isStuck({ problem: '', dueAtMs: nowMs })).toBe(false)
  expect(isStuck({ problem: 'ECONNREFUSED', dueAtMs: nowMs + hourMs })).toBe(true)
  expect(isStuck({ problem: '', dueAtMs: nowMs - hourMs })).toBe(true)
})
