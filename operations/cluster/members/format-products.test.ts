import { describe, expect, it } from 'vitest'
import {
  answerOf,
  configuredMembers,
  type FakeGroup,
  reportOf,
} from '../../../replication/operator/report.fixture.ts'
import { raftGroupStatus } from '../../../replication/operator/raft-status.ts'
import { formatProducts } from './format-products.ts'

const configured = configuredMembers([0, 1, 2])
const three: FakeGroup = {
  leader: 0,
  seats: [{ id: 0 }, { id: 1, matchIndex: 990, lastHeardMsAgo: 25 }, { id: 2 }],
}

function viewOf(group: FakeGroup, answering: readonly number[]) {
  const answers = answering.map((id) => answerOf(id, reportOf(group, id)))
  return raftGroupStatus([...answers, answerOf(2, undefined, 'connection refused')], configured)
}

describe('the products group', () => {
  it('is shown with its leader and the progress of each member', () => {
    const lines = formatProducts(viewOf(three, [0, 1])).split('\n')
    expect(lines[0]).toBe('products: member 0 leads in term 3; log 1 to 1000, committed to 1000')
    expect(lines[2]?.split(/ {2,}/)).toEqual([
      'MEMBER',
      'ADDRESS',
      'ROLE',
      'STATE',
      'MATCH INDEX',
      'LAG',
      'LAST HEARD',
      'APPLIED',
    ])
    const words = ['1', '127.0.0.1:6185', 'voter', 'replicate', '990', '10', '25 ms', '990']
    expect(lines[4]?.split(/ {2,}/)).toEqual(words)
    expect(lines[5]).toMatch(/connection refused$/)
  })

  it('is shown with the reason if it takes no writes', () => {
    const text = formatProducts(viewOf({ ...three, leader: undefined }, [1]))
    expect(text).toContain('products: no leader\nThe group takes no writes: ')
  })
})
