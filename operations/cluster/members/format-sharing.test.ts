import { expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { parseReport } from '../../../replication/operator/report.ts'
import { sharingGroupStatus } from '../../../replication/operator/sharing-status.ts'
import { formatSharing } from './format-sharing.ts'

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
