import { describe, expect, it } from 'vitest'
import type { MemberAnswer } from '../../../replication/operator/report.ts'
import {
  answersInEpoch,
  fiveMemberView,
  operational,
  customersAnswer,
  customersMembers,
  silentAnswer,
} from '../../../replication/operator/report.fixture.ts'
import { sequencerGroupStatus } from '../../../replication/operator/sequencer-status.ts'
import { formatCustomers } from './format-customers.ts'

const nowUnixMs = Date.UTC(2030, 0, 1, 12, 0, 10)
const viewOf = (...answers: readonly MemberAnswer[]) =>
  sequencerGroupStatus({ answers, configured: customersMembers(5), nowUnixMs })
const textOf = (...answers: readonly MemberAnswer[]) => formatCustomers(viewOf(...answers))
const all = [0, 1, 2, 3, 4].map((id) => customersAnswer(operational(id)))

describe('the customers group', () => {
  it('is shown with its view, the next sequencer and the progress of each member', () => {
    expect(
      textOf(...all)
        .split('\n')
        .slice(0, 5),
    ).toEqual([
      'customers: view 3.0 with members 0, 1, 2, 3 and 4 (5 of 5, 3 needed)',
      'Member 1 assigns the next number, 31.',
      '',
      'MEMBER  STATE        RECEIVED  STABLE  DELIVERED  APPLIED  ADDRESS',
      '0       in the view        30      30         30       30  127.0.0.1:6080',
    ])
  })

  it('is shown with the members that do not answer or are kept out', () => {
    const unheard = { 2: 9_000 }
    const others = [0, 1, 3, 4].map((id) =>
      customersAnswer(operational(id, { unheard, damped: [2] })),
    )
    const lines = textOf(...others, silentAnswer(2)).split('\n')
    expect(lines).toContain(
      '2       unreachable         -       -          -        -  127.0.0.1:6090',
    )
    expect(lines).toContain('Member 2 does not answer: connect ECONNREFUSED.')
    expect(lines).toContain('Member 2 has not been heard by members 0, 1, 3 and 4 for 9.0 s.')
    expect(lines).toContain(
      'Member 2 has left and returned often, so the others wait before they admit it.',
    )
  })

  it('is shown with the members of its latest epoch, whatever the list says', () => {
    const epoch = { number: 7, voters: [1, 2, 3], joining: 5 }
    const stale = operational(0, { epoch: { number: 0, voters: [0, 1, 2, 3, 4] } })
    const joiner = { id: 5, state: 'gather', reason: 'It is catching up.', epoch }
    const others = [stale, joiner].map((member) => customersAnswer(member))
    const text = textOf(...others, ...answersInEpoch(epoch), silentAnswer(4))
    expect(text).toContain(
      'with members 1, 2 and 3 (3 of 3, 2 needed)\nMember 2 assigns the next number, 31.\n' +
        'The members are those of epoch 7.\nA change of the members is in progress.\n\n',
    )
    expect(text).toMatch(/^0 +removed .*\n1 +in the view (.*\n){3}4 +removed .*\n5 +joining /m)
    expect(text).not.toContain('does not answer')
  })

  it('is shown with all views if the members are in different ones', () => {
    const old = { viewId: '2.1.1838372003017000', viewMembers: [3, 4] }
    const text = textOf(...all.slice(0, 4), customersAnswer(operational(4, old)))
    expect(text).toContain(
      'THE MEMBERS ARE IN DIFFERENT VIEWS: members 0, 1, 2 and 3 in 3.0; member 4 in\n  2.1.',
    )
    expect(text).toMatch(/^4 +in 2\.1 /m)
  })

  it('is shown with the progress and the history of a member that lost its disk', () => {
    const reason = `the group exists, and this disk is empty, as of view ${fiveMemberView}`
    const transitions = [{ number: 2, msAgo: 1_500, from: 'gather', to: 'rebuild', reason }]
    const stateTransfer = { kind: 'fetching', source: 1, receivedBytes: 41, totalBytes: 100 }
    const lost = { id: 2, state: 'rebuild', condition: 'recovering', reason: 'Its disk was lost.' }
    const lines = textOf(
      ...[0, 1].map((id) => all[id] as MemberAnswer),
      customersAnswer({ ...lost, transitions, stateTransfer }),
    ).split('\n')
    expect(lines).toContain('Member 2: Its disk was lost.')
    expect(lines).toContain('Member 2 is fetching the state, 41 %.')
    expect(lines.slice(-3)).toEqual([
      'Recent state changes of member 2 (UTC):',
      '  12:00:08    1.5 s ago  gather → rebuild: the group exists, and this disk is',
      '                           empty, as of view 3.0',
    ])
  })

  it('is shown with what it needs if it was never formed', () => {
    const reason =
      'This is a new group. It starts once all members are running: nothing was heard from member 4.'
    const gathering = { state: 'gather', condition: 'empty', reason, unheard: { 4: undefined } }
    const text = textOf(...[0, 1, 2, 3].map((id) => customersAnswer({ id, ...gathering })))
    expect(text.split('\n').slice(0, 3)).toEqual([
      'customers: no view; the group is new and forms once all 5 members run',
      'The group takes no writes: This is a new group. It starts once all members are',
      '  running: nothing was heard from member 4.',
    ])
    expect(text).toContain(
      'Member 4 has not been heard by members 0, 1, 2 and 3 since they started.',
    )
    expect(text).not.toContain('Member 0: This is a new group')
  })

  it('fits 80 columns', () => {
    const far = { next: 1_234_567_890, unheard: { 2: 9_000 } }
    const reason = 'This member has lost its disk and is fetching the data of the others.'
    const lost = { id: 2, state: 'rebuild', condition: 'recovering', reason }
    const text = textOf(
      ...[0, 1, 3].map((id) => customersAnswer(operational(id, far))),
      customersAnswer(lost),
      silentAnswer(4, `connect ECONNREFUSED ${'x'.repeat(20)} ${'y'.repeat(40)}`),
    )
    expect(Math.max(...text.split('\n').map((line) => line.length))).toBeLessThanOrEqual(80)
  })
})
