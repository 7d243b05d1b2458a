import { expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import type { FeedClient } from '../../db-products/api.ts'
import { followTopics } from './topics.ts'

it('tells subscribers to drop their copy when the cursor is too old, and begins anew', async () => {
  const data = '{"id":"c1","fields":{"name":"Ann"}}'
  const read: FeedClient['read'] = async ({ cursor, limit }) => {
    if (cursor === 'old') throw new AppError('CURSOR_EXPIRED')
    if (limit === 0) return { changes: [], cursor: 'start', phase: 'STATE', position: 9 }
    const changes = [{ kind: 'client', op: 'ADD', key: 'c1', data, position: 9 } as const]
    return { changes, cursor: 'end', phase: 'CAUGHT_UP', position: 9 }
  }
  const options = { cursor: 'old', signal: new AbortController().signal, onProblem: () => {} }
  const sent: string[] = []
  for await (const { messages, cursor } of followTopics({ read }, ['clients'], options)) {
    sent.push(...messages.map(({ topic, payload }) => `${topic} ${payload}`))
    if (cursor === 'end') break
  }
  expect(sent).toEqual([
    'feed {"op":"RESET","key":"clients","data":null}',
    'clients {"op":"ADD","key":"c1","data":{"name":"Ann"}}',
    'feed {"op":"READY","key":"clients","data":null}',
  ])
})
