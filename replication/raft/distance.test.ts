import { describe, expect, it } from 'vitest'
import type { Envelope } from './testing/group.ts'
import { groupOfFive, ofKind } from './testing/openings.ts'

/** Five members whose messages all take `oneWayTicks`. A tick is 10 ms. */
function farApart(oneWayTicks: number) {
  const { group } = groupOfFive()
  const underWay: (readonly Envelope[])[] = Array.from({ length: oneWayTicks - 1 }, () => [])
  /** Returns what was sent meanwhile. */
  const live = (ticks: number, isLost = (_: Envelope) => false): Envelope[] => {
    const sent: Envelope[] = []
    for (let tick = 0; tick < ticks; tick += 1) {
      const leaving = group.drop(() => true)
      sent.push(...leaving)
      underWay.push(leaving.filter((envelope) => !isLost(envelope)))
      for (const { id } of group.members) group.tick(id)
      for (const envelope of underWay.shift() ?? []) {
        group.network.push(envelope)
        group.deliverOne((one) => one === envelope)
      }
    }
    return sent
  }
  return { group, live }
}

const isProbe = ({ message }: Envelope): boolean =>
  message.kind === 'append' && message.entries.length === 0

describe.each([3, 5])('Raft members that are %i ticks apart', (oneWayTicks) => {
  it('stop probing for appends that are only under way, and still repair lost ones', () => {
    const { group, live } = farApart(oneWayTicks)
    const probes = Array.from({ length: 10 }, (_, n) => {
      group.propose(0, `command ${n}`)
      return live(31).filter(isProbe).length
    })
    expect(probes.slice(2)).toEqual(Array(8).fill(0))
    group.propose(0, 'lost')
    live(6, ofKind('append'))
    live(60)
    for (const { id } of group.members) expect(group.texts(id).at(-1)).toBe('lost')
    expect(group.durableTerm(0)).toBe(1)
  })

  it('stop repeating the request for a read index, unless it is lost', () => {
    const { group, live } = farApart(oneWayTicks)
    const isRequest = ofKind('readIndexRequest')
    const requests = Array.from({ length: 10 }, () => {
      group.read(1)
      return live(41).filter(isRequest).length
    })
    expect(requests.slice(2)).toEqual(Array(8).fill(1))
    group.read(1)
    live(1, isRequest)
    expect(live(40).filter(isRequest)).toHaveLength(1)
  })
})
