import { describe, expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import { thrownBy } from '../../platform/testing/errors.ts'
import type { GroupAction } from '../replicated-log.ts'
import { decodeAction, encodeAction, groupDefinition } from './service.ts'

/** Encodes and decodes the message as gRPC does. */
function overTheWire(message: ReturnType<typeof encodeAction>): unknown {
  const { requestSerialize, requestDeserialize } = groupDefinition().Administer
  return requestDeserialize(requestSerialize(message))
}

const id = memberId(5)
const address = { host: 'db-5.example', port: 6205 }

describe('a change of the group as a message', () => {
  it.each<GroupAction>([
    { kind: 'add', member: { id, ...address }, learner: true },
    { kind: 'add', member: { id: memberId(0), host: '::1', port: 65_535 }, learner: false },
    { kind: 'promote', id },
    { kind: 'remove', id: memberId(0) },
    { kind: 'replace', id, address },
    { kind: 'replace', id, address: undefined },
    { kind: 'transfer', to: memberId(0) },
    { kind: 'transfer', to: undefined },
  ])('is decoded as it was encoded: %j', (action) => {
    expect(decodeAction(overTheWire(encodeAction(action)))).toEqual(action)
  })

  it.each([
    ['nothing', {}, ''],
    ['an id of three digits', { remove: { id: 100 } }, 'remove.id'],
    ['no address', { add: { id: 5, learner: false } }, 'add.address'],
    [
      'a port that is too large',
      { add: { id: 5, address: { host: 'a', port: 65_536 } } },
      'add.address',
    ],
    [
      'a host of blanks',
      { replace: { id: 5, address: { host: ' ', port: 1 } } },
      'replace.address',
    ],
  ])('is refused with %s', (_what, message, path) => {
    const refusal = thrownBy(() => decodeAction(overTheWire(message)))
    expect(refusal).toMatchObject({ code: 'INVALID_ARGUMENT', definite: true })
    expect(refusal.fields.map((field) => field.path)).toContainEqual(expect.stringContaining(path))
  })
})
