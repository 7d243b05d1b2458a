import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { raftGroupStatus } from '../../../replication/operator/raft-status.ts'
import { parseReport } from '../../../replication/operator/report.ts'
import {
  answerOf,
  configuredMembers,
  type FakeGroup,
  reportOf,
} from '../../../replication/operator/report.fixture.ts'
import { sharingGroupStatus } from '../../../replication/operator/sharing-status.ts'
import { formatProducts, formatSharing } from './show.ts'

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

describe('processes that share a database', () => {
  const configured = [0, 1, 2].map((id) => ({ id: memberId(id), host: `s${id}`, port: 6180 }))

  /** What the processes report: their status, or undefined if they do not answer. */
  function statusOf(...reported: ({ reason?: string } | undefined)[]) {
    const answers = configured.map(({ id, host, port }, n) => {
      const { reason } = reported[n] ?? {}
      const status = {
        protocol: 'postgres',
        self: id,
        writable: reason === undefined,
        reason,
        appliedIndex: 40 + n,
        members: [],
        protocolDetails: { primary: 'db2:5432' },
      }
      const report = reported[n] === undefined ? undefined : parseReport(JSON.stringify(status))
      return { host, port, report, problem: report === undefined ? 'no answer' : '' }
    })
    return sharingGroupStatus(answers, configured)
  }

  it('shows which primary each process uses', () => {
    const view = statusOf({}, undefined, { reason: 'db2:5432 does not answer' })
    expect(view.writable).toBe(true)
    expect(formatSharing('products', view)).toBe(
      `products: processes that share the PostgreSQL of DATABASE_URL

PROCESS  ADDRESS  PRIMARY   APPLIED
0        s0:6180  db2:5432       40
1        s1:6180  -               -  no answer
2        s2:6180  db2:5432       42  db2:5432 does not answer`,
    )
  })

  it('says why the group takes no writes', () => {
    const lost = { reason: 'No host of DATABASE_URL accepts writes' }
    expect(formatSharing('customers', statusOf(lost, lost, lost))).toContain(
      `The group takes no writes: ${lost.reason}`,
    )
    expect(formatSharing('customers', statusOf())).toContain('no writes: no process answers')
  })
})
