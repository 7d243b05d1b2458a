/** Whose disks have left a group since an entry, and when the operator's command asks about it. */
import { describe, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { memberId } from '../../common/member.ts'
import { parseReport } from '../operator/report.ts'
import { encodeAppliedContext } from '../raft/hard-state.ts'
import { firstConfiguration } from '../sequencer/configuration.ts'
import { encodeContext, encodeHardState } from '../sequencer/log/disk-format.ts'
import { SenderOrder } from '../sequencer/ordering/sender-order.ts'
import { departedIn } from './departed.ts'
import { departedMembers } from './loss.ts'
import { planRefusal } from './refuse.ts'

/** A character for each member. A digit: a voter with that disk; j: joining; -: no seat. */
function seatsOf(text: string) {
  const seats = [...text].map((disk, id) => {
    const role = disk === 'j' ? 'joining' : 'voter'
    return { id: memberId(id), host: 'here', port: 1 + id, role, disk: Number(disk) || 0 }
  })
  return seats.filter(({ id }) => text[id] !== '-')
}

describe('the configurations since the entry', () => {
  it.each([
    ['no change', '111', []],
    ['an addition', '111 111j 1110', []],
    ['two removals', '111 11- 1--', [1, 2]],
    ['a replacement', '111 121', [1]],
    ['a member that has come and gone', '111 1111 111', [3]],
    ['a member that has gone and come with another disk', '111 11- 112', [2]],
  ])('of Raft with %s', (_what, history, departed) => {
    const all = history.split(' ').map(seatsOf)
    const contexts = all.map((seats) =>
      encodeAppliedContext({ entryTerm: 1, knownTerm: 1, configuration: { seats } } as never),
    )
    const status = { protocol: 'raft', protocolDetails: { configuration: all.at(-1) } } as const
    expect(departedIn({ status, contexts, meta: undefined })).toEqual(departed)
  })

  it.each([
    ['no change', '000', 0, []],
    ['an addition', '000 000j 0007', 0, []],
    ['an addition that was given up', '000 000j 000', 0, []],
    ['the removal of a founder', '000 00-', 0, [2]],
    ['a replacement under way', '000 0j0', 0, [1]],
    ['a replacement', '000 0j0 070', 0, [1]],
    ['a disk that was lost before', '000', 5, []],
    ['a disk that was lost since', '000', 6, [2]],
  ])('of the sequencer with %s', (_what, history, fence, departed) => {
    const all = history.split(' ').map(seatsOf)
    const order = new SenderOrder()
    for (const sender of [0, 1, 2])
      order.add({ sender, incarnation: 5, first: 0, count: 1 } as never)
    const first = firstConfiguration(seatsOf('000'))
    const view = { number: 1, representative: 0, incarnation: 5 }
    const contexts = [0, ...all.keys()].map((epoch) => {
      const configuration = epoch === 0 ? undefined : { ...first, epoch, seats: all[epoch] }
      return encodeContext(view as never, order, configuration as never)
    })
    const fenced = new Map(fence > 0 ? [[2, fence]] : [])
    const meta = encodeHardState({ incarnation: 5, fenced, disk: 0, configuration: first } as never)
    const status = {
      protocol: 'sequencer',
      protocolDetails: { configuration: all.at(-1) },
    } as const
    expect(departedIn({ status, contexts, meta })).toEqual(departed)
  })
})

describe('a possible loss', () => {
  type Given = { protocol?: string; all?: object; last?: object; told?: number[] | AppError }

  /** Three members have halted at 7, unless `last` gives other details of the last one. */
  function lossWith({ protocol = 'raft', all, last, told = [] }: Given) {
    const halt = { index: 7, place: 0, type: 'vote', error: 'a bug', isRefusable: true }
    const configuration = seatsOf('000')
    const members = configuration.map(({ id, role }) => ({ id, details: { role } }))
    const answers = [0, 1, 2].map((self) => {
      const own = self === 2 && last ? { appliedIndex: 0 } : { appliedIndex: 6, halt }
      const protocolDetails = { configuration, ...all, ...(self === 2 && last) }
      const status = { protocol, self, writable: false, members, protocolDetails, ...own }
      return { host: 'here', port: self, report: parseReport(JSON.stringify(status)), problem: '' }
    })
    const departed = async () => (Array.isArray(told) ? told.map(memberId) : Promise.reject(told))
    return departedMembers(planRefusal(answers, 'g', '7'), answers, { departed })
  }

  it.each<[string, Given, number[]]>([
    ['nobody has left', { all: { configurationIndex: 9 } }, []],
    ['the replicas name a member', { told: [4] }, [4]],
    ['a member only lags', { last: {} }, []],
    ['an empty disk waits for its seat', { last: { outside: 'Its disk is new.' } }, [2]],
    ['a disk is being rebuilt', { protocol: 'sequencer', last: { condition: 'recovering' } }, [2]],
  ])('if %s', async (_when, given, loss) => {
    expect(await lossWith(given)).toEqual(loss)
  })

  it('is not ruled out by silence', async () => {
    await expect(lossWith({ told: new AppError('UNAVAILABLE') })).rejects.toThrow('do not answer')
  })
})
