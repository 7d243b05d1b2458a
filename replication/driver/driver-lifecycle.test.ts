/** Opening a driver, operators' actions, and every way in which a driver ends. */
import { describe, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { memberId } from '../../common/member.ts'
import type { ActionId, DurableState, LogWrite, Ready } from '../protocol.ts'
import type { GroupAction, LogIndex } from '../replicated-log.ts'
import { openDriver } from './open.ts'
import { appError, delivered, logWrite, type Rig, started, stateOf } from './driver.fixture.ts'
import { ManualClock } from './manual-clock.fixture.ts'
import { ScriptedCore, textCodec } from './scripted-core.fixture.ts'

const one = memberId(1)
const action: GroupAction = { kind: 'remove', id: one }
const id = (value: number): ActionId => value as ActionId

async function says(rig: Rig, ready: Partial<Ready<string>>): Promise<void> {
  rig.core.willSay(ready)
  rig.receive(one, textCodec.encode('x'))
  await rig.quiet()
}

type Stored = { readonly indexes: number[]; readonly applied: number; readonly meta?: Uint8Array }

async function open({ indexes, applied, meta }: Stored) {
  const given: DurableState[] = []
  const writes: LogWrite[] = []
  const order: string[] = []
  const entries = indexes.map((index) => ({ index: index as LogIndex, bytes: new Uint8Array(1) }))
  const context = new Uint8Array([9])
  const driver = await openDriver<string, string, string>({
    protocol: 'raft',
    self: memberId(0),
    createCore(durable) {
      order.push('core')
      given.push(durable)
      return new ScriptedCore([])
    },
    codec: textCodec,
    commands: textCodec,
    stateMachine: {
      position: async () => ({ index: applied as LogIndex, context }),
      reload: async () => ({ index: applied as LogIndex, context }),
      apply: async () => [],
    },
    storage: {
      load: async () => ({ meta, entries }),
      write: async (write) => {
        order.push('write')
        writes.push(write)
      },
      trim: async () => undefined,
      close: async () => undefined,
    },
    transport: {
      send: () => undefined,
      setPeers: () => undefined,
      broadcast: () => undefined,
      onMessage: () => undefined,
      close: async () => undefined,
    },
    clock: new ManualClock(),
    tickMs: 10,
    onFatal: (error) => {
      throw error
    },
  })
  return { driver, given, writes, order }
}

describe('openDriver', () => {
  it('gives the core what storage and database hold', async () => {
    const meta = new Uint8Array([3])
    const { driver, given } = await open({ indexes: [4, 5, 6], applied: 5, meta })
    expect(given).toMatchObject([
      {
        meta,
        entries: [{ index: 4 }, { index: 5 }, { index: 6 }],
        applied: { index: 5, context: new Uint8Array([9]) },
      },
    ])
    expect(driver.status().appliedIndex).toBe(5)
  })

  it('makes the position durable before the core relies on it', async () => {
    const meta = new Uint8Array([3])
    const { order, writes } = await open({ indexes: [], applied: 5, meta })
    expect(order).toEqual(['write', 'core'])
    expect(writes).toEqual([{ entries: [], truncateFrom: undefined, meta: undefined }])
  })

  it('refuses a log that begins too late for the database, and one with a gap', async () => {
    await expect(open({ indexes: [7], applied: 5 })).rejects.toThrow(/begins at 7.*applied only 5/)
    await expect(open({ indexes: [5, 7], applied: 5 })).rejects.toThrow(
      /entry 5 is followed by entry 7/,
    )
    await expect(open({ indexes: [6], applied: 5 })).resolves.toBeDefined()
  })
})

describe('administer', () => {
  it('ends when and how the core says', async () => {
    const rig = await started()
    const done = rig.driver.administer(action, rig.clock.deadlineIn(1_000))
    const refused = rig.driver.administer(action, rig.clock.deadlineIn(1_000))
    expect(rig.news()).toEqual(['administer remove as 1', 'administer remove as 2'])
    expect(await stateOf(done)).toBe('waiting')
    const error = { code: 'MEMBERSHIP_REFUSED', definite: true, message: 'one at a time' } as const
    await says(rig, { administered: [{ id: id(2), error }] })
    expect(await stateOf(done)).toBe('waiting')
    expect(await stateOf(refused)).toEqual(appError('MEMBERSHIP_REFUSED', true, /one at a time/))
    await says(rig, { administered: [{ id: id(1), error: undefined }] })
    expect(await stateOf(done)).toBeUndefined()
  })

  it('ends at its deadline with an indefinite error; a later answer of the core is ignored', async () => {
    const rig = await started()
    const late = rig.driver.administer(action, rig.clock.deadlineIn(100))
    rig.clock.pass(99)
    expect(await stateOf(late)).toBe('waiting')
    rig.clock.pass(21)
    expect(await stateOf(late)).toEqual(appError('DEADLINE_EXCEEDED', false, /status/))
    await says(rig, { administered: [{ id: id(1), error: undefined }] })
    expect(rig.fatal).toEqual([])
  })

  it('is refused if too many wait, or if its deadline has passed', async () => {
    const rig = await started({ limits: { pendingActions: 1 } })
    const administer = (waitMs: number): Promise<unknown> =>
      stateOf(rig.driver.administer(action, rig.clock.deadlineIn(waitMs)))
    expect(await administer(0)).toEqual(appError('DEADLINE_EXCEEDED', true))
    expect(await administer(1_000)).toBe('waiting')
    expect(await administer(1_000)).toEqual(appError('OVERLOADED', true, /1 changes/))
    await says(rig, { administered: [{ id: id(1), error: undefined }] })
    expect(await administer(1_000)).toBe('waiting')
  })

  it('ends with an indefinite error if the replica fails or closes', async () => {
    for (const end of ['fail', 'close']) {
      const rig = await started()
      const waiting = rig.driver.administer(action, rig.clock.deadlineIn(1_000))
      if (end === 'fail') rig.receive(one, textCodec.encode('explode'))
      else void rig.driver.close()
      await rig.quiet()
      expect(await stateOf(waiting)).toEqual(appError('UNAVAILABLE', false))
    }
  })
})

describe('preparing to stop', () => {
  it('refuses new commands and actions; everything else goes on until the others have taken over', async () => {
    const rig = await started()
    rig.core.isReadyToStop = false
    const pending = rig.driver.submit('a', rig.clock.deadlineIn(900))
    await rig.quiet()
    const handover = rig.driver.prepareToStop()
    expect(rig.driver.status()).toMatchObject({ writable: false })
    const stopping = appError('UNAVAILABLE', true, /is stopping/)
    expect(await stateOf(rig.driver.submit('b', rig.clock.deadlineIn(900)))).toEqual(stopping)
    expect(await stateOf(rig.driver.administer(action, rig.clock.deadlineIn(9)))).toEqual(stopping)
    const read = rig.driver.barrier(rig.clock.deadlineIn(900))
    await rig.quiet()
    rig.clock.pass(10)
    rig.news()
    const proposal = rig.core.proposals[0]
    await says(rig, {
      send: [{ to: one, message: 'take over' }],
      deliver: [delivered(1, { text: 'a', proposal })],
    })
    expect(rig.news()).toEqual([
      'receive x from 1',
      'ready',
      'send take over to 1',
      'apply [a] up to 1',
    ])
    await rig.applied()
    expect(await stateOf(pending)).toBe('a@1')
    expect(await stateOf(handover)).toBe('waiting')
    expect(await stateOf(read)).toBe('waiting')
    rig.core.isReadyToStop = true
    rig.clock.pass(10)
    await rig.quiet()
    expect(await stateOf(handover)).toBe('complete')
  })

  it('asks the core once, and only when it has no more Readys', async () => {
    const rig = await started()
    rig.core.willSay({ send: [{ to: one, message: 'take over' }] })
    rig.core.willSay({ send: [{ to: one, message: 'and soon' }] })
    const handover = rig.driver.prepareToStop()
    expect(rig.driver.prepareToStop()).toBe(handover)
    await rig.turn()
    const said = ['ready', 'send take over to 1', 'ready', 'send and soon to 1']
    expect(rig.news()).toEqual(['prepare to stop', ...said])
    expect(await stateOf(handover)).toBe('waiting')
    await rig.quiet()
    expect(await stateOf(handover)).toBe('complete')
    rig.clock.pass(10)
    expect(rig.news()).toEqual(['tick'])
  })

  it('ends at its time limit if nobody takes over', async () => {
    const rig = await started({ limits: { handoverTimeoutMs: 300 } })
    rig.core.isReadyToStop = false
    const closed = rig.driver.close()
    await rig.quiet()
    rig.clock.pass(299)
    await rig.quiet()
    expect(await stateOf(closed)).toBe('waiting')
    rig.clock.pass(1)
    expect(await stateOf(closed)).toBeUndefined()
    expect(await stateOf(rig.driver.prepareToStop())).toBe('incomplete')
    expect(rig.clock.timers).toBe(0)
  })

  it('ends if the replica fails meanwhile, and close() does not hang', async () => {
    const rig = await started()
    rig.core.isReadyToStop = false
    const closed = rig.driver.close()
    await rig.quiet()
    rig.receive(one, textCodec.encode('explode'))
    await rig.quiet()
    expect(rig.fatal).toHaveLength(1)
    expect(await stateOf(closed)).toBeUndefined()
    expect(rig.driver.close()).toBe(closed)
    expect(await stateOf(rig.driver.prepareToStop())).toBe('incomplete')
    expect(rig.clock.timers).toBe(0)
  })

  it('does nothing on a replica that has failed', async () => {
    const rig = await started()
    rig.receive(one, textCodec.encode('explode'))
    await rig.quiet()
    rig.news()
    expect(await stateOf(rig.driver.prepareToStop())).toBe('incomplete')
    expect(await stateOf(rig.driver.close())).toBeUndefined()
    expect(rig.news()).toEqual(['transfer closed', 'transport closed', 'storage closed'])
  })
})

describe('failing and closing', () => {
  const ways: Record<string, (rig: Rig) => void> = {
    'a log write fails': (rig) => rig.writes[0]?.reject(new Error('disk full')),
    'apply fails': (rig) => rig.batches[0]?.reject(new Error('bug in apply')),
    'apply returns too few results': (rig) => rig.batches[0]?.resolve([]),
    'trimming fails': (rig) => rig.trims[0]?.reject(new Error('disk full')),
    'the core throws': (rig) => rig.receive(one, textCodec.encode('explode')),
  }
  for (const [way, happen] of Object.entries(ways)) {
    it(`stops once if ${way}: all errors are indefinite and the core is never used again`, async () => {
      const rig = await started()
      const submitted = rig.driver.submit('a', rig.clock.deadlineIn(1_000))
      rig.core.willSay({
        persist: logWrite(1),
        sendAfterPersist: [{ to: one, message: 'promise' }],
        deliver: [delivered(1, { text: 'x' })],
        trimTo: 1 as LogIndex,
      })
      await rig.quiet()
      const read = rig.driver.barrier(rig.clock.deadlineIn(1_000))
      expect([await stateOf(submitted), await stateOf(read)]).toEqual(['waiting', 'waiting'])
      rig.news()
      happen(rig)
      await rig.quiet()
      expect(await stateOf(submitted)).toEqual(appError('UNAVAILABLE', false))
      expect(await stateOf(read)).toEqual(appError('UNAVAILABLE', false))
      rig.writes[0]?.reject(new Error('again'))
      rig.batches[0]?.reject(new Error('again'))
      rig.receive(one, textCodec.encode('b'))
      rig.clock.pass(10_000)
      await rig.quiet()
      expect(rig.news()).toEqual([])
      expect(rig.fatal).toHaveLength(1)
      expect(rig.driver.status()).toMatchObject({ writable: false })
      const refused = rig.driver.submit('b', rig.clock.deadlineIn(1_000))
      expect(await stateOf(refused)).toEqual(appError('UNAVAILABLE', true))
    })
  }

  it('close() lets the write and the batch in flight end and rejects the rest', async () => {
    const rig = await started()
    const inFlight = rig.driver.submit('a', rig.clock.deadlineIn(1_000))
    const waiting = rig.driver.submit('b', rig.clock.deadlineIn(1_000))
    rig.core.willSay({
      persist: logWrite(2),
      sendAfterPersist: [{ to: one, message: 'promise' }],
      deliver: [delivered(1, { text: 'a', proposal: rig.core.proposals[0] })],
    })
    await rig.quiet()
    expect(await stateOf(waiting)).toBe('waiting')
    const closed = rig.driver.close()
    expect(rig.driver.close()).toBe(closed)
    await rig.quiet()
    expect(await stateOf(rig.driver.barrier(rig.clock.deadlineIn(9)))).toBeInstanceOf(AppError)
    rig.news()
    await rig.persisted()
    expect(await stateOf(closed)).toBe('waiting')
    await rig.applied()
    expect(await stateOf(inFlight)).toBe('a@1')
    expect(await stateOf(waiting)).toEqual(appError('UNAVAILABLE', false))
    await closed
    expect(rig.news()).toEqual(['transfer closed', 'transport closed', 'storage closed'])
    expect(rig.clock.timers).toBe(0)
  })
})
