import { describe, expect, it, vi } from 'vitest'
import { memberId } from '../../common/member.ts'
import { appError, delivered, logWrite, started, stateOf } from './driver.fixture.ts'
import type { BarrierId, ProposalId } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'
import { textCodec } from './scripted-core.fixture.ts'

const one = memberId(1)
const index = (value: number): LogIndex => value as LogIndex
const barrier = (value: number): BarrierId => value as BarrierId

describe('the contract of protocol.ts', () => {
  it('gives the core all inputs of a turn before it takes a Ready', async () => {
    const rig = await started()
    rig.core.willSay({ send: [{ to: 'others', message: 'answer' }] })
    rig.receive(one, textCodec.encode('a'))
    rig.receive(one, textCodec.encode('b'))
    void rig.driver.submit('sell', rig.clock.deadlineIn(1_000))
    await rig.turn()
    expect(rig.news()).toEqual([
      'receive a from 1',
      'receive b from 1',
      'propose 1 sell',
      'ready',
      'broadcast answer',
    ])
  })

  it.each(['submit', 'barrier'])('applies what lingers as soon as a %s arrives', async (kind) => {
    const rig = await started({ limits: { applyLingerMs: 1_000 } })
    rig.core.willSay({ deliver: [delivered(1, { text: 'a' })] })
    rig.receive(one, textCodec.encode('commit'))
    await rig.quiet()
    expect(rig.batches).toHaveLength(0)
    const deadline = rig.clock.deadlineIn(1_000)
    void (kind === 'submit' ? rig.driver.submit('sell', deadline) : rig.driver.barrier(deadline))
    await rig.quiet()
    expect(rig.batches).toHaveLength(1)
  })

  it('encodes a message to several members once', async () => {
    const rig = await started()
    const encode = vi.spyOn(textCodec, 'encode')
    const send = [1, 2].map((to) => ({ to: memberId(to), message: 'append' }))
    rig.core.willSay({ send })
    rig.receive(one, Buffer.from('a'))
    await rig.turn()
    expect(rig.news().slice(-2)).toEqual(['send append to 1', 'send append to 2'])
    expect(encode).toHaveBeenCalledTimes(1)
    encode.mockRestore()
  })

  it('takes Readys until there are none, two in each turn', async () => {
    const rig = await started()
    for (const message of ['first', 'second', 'third']) {
      rig.core.willSay({ send: [{ to: one, message }] })
    }
    rig.receive(one, textCodec.encode('a'))
    await rig.turn()
    const first = ['ready', 'send first to 1', 'ready', 'send second to 1']
    expect(rig.news()).toEqual(['receive a from 1', ...first])
    await rig.turn()
    expect(rig.news()).toEqual(['ready', 'send third to 1'])
  })

  it('sends before it writes, and sendAfterPersist when the write is durable', async () => {
    const rig = await started()
    rig.core.willSay({
      send: [{ to: 'others', message: 'append' }],
      persist: logWrite(1),
      sendAfterPersist: [{ to: one, message: 'acknowledge' }],
    })
    rig.receive(one, textCodec.encode('a'))
    await rig.quiet()
    rig.clock.pass(30)
    await rig.quiet()
    expect(rig.news()).toEqual([
      'receive a from 1',
      'ready',
      'broadcast append',
      'write [1]',
      ...Array(3).fill('tick'),
    ])
    await rig.persisted()
    expect(rig.news()).toEqual(['send acknowledge to 1', 'advance persisted'])
  })

  it('stops if a core asks for a second persist while one is in flight', async () => {
    const rig = await started()
    rig.core.willSay({ persist: logWrite(1) })
    rig.core.willSay({ persist: logWrite(2) })
    rig.core.willSay({ persist: logWrite(3) })
    rig.receive(one, textCodec.encode('a'))
    await rig.quiet()
    expect(rig.fatal).toHaveLength(1)
    expect(rig.writes).toHaveLength(1)
  })

  it('stops if there is a sendAfterPersist without a persist', async () => {
    const rig = await started()
    rig.core.willSay({ sendAfterPersist: [{ to: one, message: 'promise' }] })
    rig.receive(one, textCodec.encode('a'))
    await rig.quiet()
    expect(rig.fatal).toHaveLength(1)
    expect(rig.news()).not.toContain('send promise to 1')
  })

  it('drops a malformed message and reports it', async () => {
    const malformed: unknown[] = []
    const rig = await started({ hooks: { messageMalformed: (from) => malformed.push(from) } })
    rig.receive(one, textCodec.encode('malformed'))
    await rig.quiet()
    expect(malformed).toEqual([one])
    expect(rig.news()).toEqual([])
    expect(rig.fatal).toEqual([])
  })

  it('runs one trim at a time, and then trims up to the latest index', async () => {
    const rig = await started()
    for (const upTo of [3, 5, 9]) rig.core.willSay({ trimTo: index(upTo) })
    rig.receive(one, textCodec.encode('a'))
    await rig.quiet()
    rig.trims.shift()?.resolve()
    await rig.quiet()
    expect(rig.news().filter((line) => line.startsWith('trim'))).toEqual(['trim 3', 'trim 9'])
  })
})

describe('apply', () => {
  it('has one batch in flight; whatever is delivered meanwhile forms the next', async () => {
    const rig = await started()
    rig.core.willSay({ deliver: [delivered(1, { text: 'a' })] })
    rig.core.willSay({ deliver: [delivered(2, { text: 'b' }, { text: 'c' }), delivered(3)] })
    rig.core.willSay({ deliver: [delivered(4, { text: 'd' })] })
    rig.receive(one, textCodec.encode('x'))
    await rig.quiet()
    expect(rig.news().filter((line) => line.startsWith('apply'))).toEqual(['apply [a] up to 1'])
    await rig.applied()
    expect(rig.news()).toEqual(['advance applied 1', 'apply [b c d] up to 4'])
    await rig.applied()
    expect(rig.news()).toEqual(['advance applied 4'])
    expect(rig.driver.status().appliedIndex).toBe(4)
  })

  it('keeps batches under the limits, but never splits an index', async () => {
    const rig = await started({ limits: { applyBatchCommands: 2, applyBatchMaxBytes: 6 } })
    rig.core.willSay({
      deliver: [
        delivered(1, { text: 'a' }, { text: 'b' }, { text: 'c' }),
        delivered(2, { text: 'd' }),
        delivered(3, { text: 'long' }),
        delivered(4, { text: 'long' }),
      ],
    })
    rig.receive(one, textCodec.encode('x'))
    await rig.quiet()
    while (rig.batches.length > 0) await rig.applied()
    expect(rig.news().filter((line) => line.startsWith('apply'))).toEqual([
      'apply [a b c] up to 1',
      'apply [d long] up to 3',
      'apply [long] up to 4',
    ])
  })

  it('does not delay ticks, messages or writes', async () => {
    const rig = await started()
    rig.core.willSay({ deliver: [delivered(1, { text: 'slow' })] })
    rig.core.willSay({ persist: logWrite(2) })
    rig.receive(one, textCodec.encode('x'))
    await rig.quiet()
    rig.clock.pass(10)
    await rig.quiet()
    expect(rig.news().slice(-2)).toEqual(['write [2]', 'tick'])
  })

  it('stops if the protocol skips an index', async () => {
    const rig = await started()
    rig.core.willSay({ deliver: [delivered(2, { text: 'a' })] })
    rig.receive(one, textCodec.encode('x'))
    await rig.quiet()
    expect(rig.fatal).toHaveLength(1)
    expect(rig.batches).toEqual([])
  })

  it('is durable up to the index that was applied when the last finished log write started', async () => {
    const rig = await started()
    rig.core.willSay({ deliver: [delivered(1, { text: 'a' })] })
    rig.receive(one, textCodec.encode('x'))
    await rig.quiet()
    await rig.applied()
    rig.core.willSay({ persist: logWrite(2), deliver: [delivered(2, { text: 'b' })] })
    rig.receive(one, textCodec.encode('y'))
    await rig.quiet()
    await rig.applied()
    rig.news()
    await rig.persisted()
    expect(rig.news()).toEqual(['advance persisted', 'advance appliedDurably 1'])
  })

  it('is not durable after a write that went to the journal only', async () => {
    const rig = await started()
    rig.core.willSay({ deliver: [delivered(1, { text: 'a' })] })
    rig.receive(one, textCodec.encode('x'))
    await rig.quiet()
    await rig.applied()
    rig.core.willSay({ persist: logWrite(2) })
    rig.receive(one, textCodec.encode('y'))
    await rig.quiet()
    rig.news()
    await rig.persisted('journaled')
    expect(rig.news()).toEqual(['advance persisted'])
  })

  it('is flushed on an idle replica, never at the same time as a write of the core', async () => {
    const rig = await started({ limits: { flushIntervalMs: 1_000 } })
    rig.core.willSay({ deliver: [delivered(1, { text: 'a' })] })
    rig.receive(one, textCodec.encode('x'))
    await rig.quiet()
    await rig.applied()
    rig.clock.pass(1_000)
    await rig.quiet()
    expect(rig.writes.map(({ write }) => write)).toEqual([
      { entries: [], truncateFrom: undefined, meta: undefined },
    ])
    rig.core.willSay({ persist: logWrite(2) })
    rig.receive(one, textCodec.encode('y'))
    await rig.quiet()
    rig.news()
    await rig.persisted()
    expect(rig.news()).toEqual(['advance appliedDurably 1', 'write [2]'])
    await rig.persisted()
    expect(rig.news()).toEqual(['advance persisted'])
    rig.clock.pass(1_000)
    await rig.quiet()
    expect(rig.writes).toEqual([])
  })
})

describe('submit', () => {
  it('resolves with the result of applying it at this replica', async () => {
    const rig = await started()
    const mine = rig.driver.submit('mine', rig.clock.deadlineIn(1_000))
    const later = rig.driver.submit('later', rig.clock.deadlineIn(1_000))
    const [first, second] = rig.core.proposals
    rig.core.willSay({
      deliver: [delivered(1, { text: 'mine', proposal: first }, { text: 'other' })],
    })
    rig.core.willSay({ deliver: [delivered(2, { text: 'later', proposal: second })] })
    await rig.quiet()
    expect(await stateOf(mine)).toBe('waiting')
    await rig.applied()
    expect(await stateOf(mine)).toBe('mine@1')
    expect(await stateOf(later)).toBe('waiting')
    await rig.applied()
    expect(await stateOf(later)).toBe('later@2')
    expect(rig.driver.load()).toMatchObject({ pendingSubmits: 0, applyQueueCommands: 0 })
  })

  it('ends at its deadline with an indefinite error that says what was missing', async () => {
    const rig = await started()
    const unordered = rig.driver.submit('a', rig.clock.deadlineIn(500))
    const unapplied = rig.driver.submit('b', rig.clock.deadlineIn(500))
    rig.core.willSay({ deliver: [delivered(1, { text: 'b', proposal: rig.core.proposals[1] })] })
    await rig.quiet()
    rig.core.unavailable = 'no majority is reachable'
    rig.clock.pass(499)
    expect(await stateOf(unordered)).toBe('waiting')
    rig.clock.pass(21)
    expect(await stateOf(unordered)).toEqual(
      appError(
        'DEADLINE_EXCEEDED',
        false,
        /not agreed on the command \(no majority is reachable\)/,
      ),
    )
    expect(await stateOf(unapplied)).toEqual(
      appError('DEADLINE_EXCEEDED', false, /has not applied the command yet/),
    )
    expect(rig.news().filter((line) => line.startsWith('abandon'))).toEqual([
      'abandon proposal 1',
      'abandon proposal 2',
    ])
    await rig.applied()
    expect(rig.fatal).toEqual([])
  })

  it('is refused with a definite error if it is not proposed', async () => {
    const rig = await started({
      limits: { commandMaxBytes: 8, pendingSubmits: 1, applyQueueCommands: 2 },
    })
    const submit = (command: string, waitMs = 1_000): Promise<unknown> =>
      stateOf(rig.driver.submit(command, rig.clock.deadlineIn(waitMs)))
    expect(await submit('late', 0)).toEqual(appError('DEADLINE_EXCEEDED', true))
    expect(await submit('far too long')).toEqual(appError('BODY_TOO_LARGE', true, /12 bytes/))
    rig.core.unavailable = 'no leader is known'
    expect(await submit('a')).toEqual(appError('UNAVAILABLE', true, /no leader is known/))
    rig.core.unavailable = undefined
    rig.core.willSay({ deliver: [delivered(1, { text: 'x' }, { text: 'y' })] })
    rig.receive(one, textCodec.encode('x'))
    await rig.quiet()
    expect(await submit('a')).toEqual(appError('OVERLOADED', true, /2 commands behind/))
    await rig.applied()
    expect(await submit('a')).toBe('waiting')
    expect(await submit('b')).toEqual(appError('OVERLOADED', true, /1 commands already/))
    expect(rig.core.proposals).toHaveLength(1)
  })

  it('is rejected if the core rejects it', async () => {
    const rig = await started()
    const lost = rig.driver.submit('a', rig.clock.deadlineIn(1_000))
    const id = rig.core.proposals[0] as ProposalId
    rig.core.willSay({
      rejected: [
        { kind: 'proposal', id, code: 'UNAVAILABLE', definite: false, message: 'the leader died' },
      ],
    })
    await rig.quiet()
    expect(await stateOf(lost)).toEqual(appError('UNAVAILABLE', false, /the leader died/))
  })
})

describe('barrier', () => {
  it('resolves only when its index is applied here', async () => {
    const rig = await started()
    const read = rig.driver.barrier(rig.clock.deadlineIn(1_000))
    rig.core.willSay({
      barriers: [{ id: barrier(1), index: index(2) }],
      deliver: [delivered(1, { text: 'a' })],
    })
    await rig.quiet()
    rig.core.willSay({ deliver: [delivered(2, { text: 'b' })] })
    rig.receive(one, textCodec.encode('x'))
    await rig.applied()
    expect(await stateOf(read)).toBe('waiting')
    await rig.applied()
    expect(await stateOf(read)).toBeUndefined()

    const second = rig.driver.barrier(rig.clock.deadlineIn(1_000))
    rig.core.willSay({ barriers: [{ id: barrier(2), index: index(2) }] })
    await rig.quiet()
    expect(await stateOf(second)).toBeUndefined()
    expect(rig.driver.load().pendingBarriers).toBe(0)
  })

  it('ends at its deadline with an error that says what was missing; the core is told', async () => {
    const rig = await started()
    const unconfirmed = rig.driver.barrier(rig.clock.deadlineIn(100))
    const behind = rig.driver.barrier(rig.clock.deadlineIn(300))
    rig.core.willSay({ barriers: [{ id: barrier(2), index: index(5) }] })
    await rig.quiet()
    rig.clock.pass(140)
    expect(await stateOf(unconfirmed)).toEqual(
      appError('DEADLINE_EXCEEDED', false, /has not confirmed the read/),
    )
    expect(await stateOf(behind)).toBe('waiting')
    expect(rig.news()).toContain('abandon barrier 1')
    rig.clock.pass(200)
    expect(await stateOf(behind)).toEqual(
      appError('DEADLINE_EXCEEDED', false, /has applied 0 and is still behind/),
    )
  })

  it('is refused if too many wait, and rejected if the core rejects it', async () => {
    const rig = await started({ limits: { pendingBarriers: 1 } })
    const first = rig.driver.barrier(rig.clock.deadlineIn(100))
    const second = rig.driver.barrier(rig.clock.deadlineIn(100))
    expect(await stateOf(second)).toEqual(appError('OVERLOADED', true))
    const rejected = { kind: 'barrier', id: barrier(1), code: 'UNAVAILABLE' } as const
    rig.core.willSay({ rejected: [{ ...rejected, definite: true, message: 'no quorum' }] })
    await rig.quiet()
    expect(await stateOf(first)).toEqual(appError('UNAVAILABLE', true, /no quorum/))
  })
})

describe('status', () => {
  it('reports what the core says, with ticks as milliseconds', async () => {
    const rig = await started()
    rig.core.unavailable = 'no leader is known'
    expect(rig.driver.status()).toEqual({
      protocol: 'raft',
      self: 0,
      writable: false,
      reason: 'no leader is known',
      appliedIndex: 0,
      members: [
        { id: 0, lastHeardMsAgo: undefined, details: {} },
        { id: 1, lastHeardMsAgo: 30, details: {} },
      ],
      protocolDetails: { scripted: true },
    })
  })
})
