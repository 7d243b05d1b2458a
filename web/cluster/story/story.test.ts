import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import {
  type ClusterEvent,
  type Condition,
  eventsSince,
} from '../../../operations/cluster/page/events.ts'
import type { Standing } from '../../../replication/recording/events.ts'
import { rules } from './steps.ts'
import { tellStory } from './story.ts'

const names = (group: string) => [0, 1, 2].map((id) => `${group}-${id}`)
const is = (atMs: number, process: string, condition: Condition): ClusterEvent => ({
  kind: 'condition',
  atMs,
  process,
  condition,
})
const stands = (atMs: number, process: string, standing: Standing): ClusterEvent => ({
  kind: 'standing',
  atMs,
  process,
  standing,
})

const raft = names('products').flatMap((name, id) => [
  is(0, name, 'up'),
  stands(0, name, { state: id === 0 ? 'leader' : 'follower', termOrView: 1, leader: 0 }),
])
const sequencer = names('customers').flatMap((name) => [
  is(0, name, 'up'),
  stands(0, name, { state: 'operational', termOrView: 1, view: [0, 1, 2] }),
])
const told = (events: readonly ClusterEvent[]): string[] =>
  tellStory([...raft, ...sequencer, ...events], [...names('products'), ...names('customers')]).map(
    ({ text }) => text,
  )

it('every rule is a heading of its page', () => {
  for (const rule of Object.values(rules)) {
    const [page, anchor] = rule.split('#')
    const text = readFileSync(new URL(`../../../docs/internals/${page}`, import.meta.url), 'utf8')
    const headings = [...text.matchAll(/^#+ (.*)/gm)].map(([, heading = '']) =>
      heading.toLowerCase(),
    )
    expect(
      headings.map((heading) => heading.replace(/[^\w -]/g, '').replaceAll(' ', '-')),
    ).toContain(anchor)
  }
})

it('tells an election, and does not take the return of the killed leader for stepping down', () => {
  expect(
    told([
      is(1_000, 'products-0', 'killed'),
      stands(1_400, 'products-1', { state: 'preCandidate', termOrView: 1 }),
      stands(1_401, 'products-1', { state: 'candidate', termOrView: 2 }),
      stands(1_410, 'products-1', { state: 'leader', termOrView: 2, leader: 1 }),
      is(5_000, 'products-0', 'silent'),
      stands(6_000, 'products-0', { state: 'follower', termOrView: 1 }),
      is(6_001, 'products-0', 'up'),
    ]),
  ).toEqual([
    expect.stringMatching(/^The leader products-0 is killed, so writes wait/),
    expect.stringMatching(/^products-1 hears no leader/),
    expect.stringMatching(/^products-1 starts an election: it opens term 2/),
    expect.stringMatching(/^The election is over: .* 410 ms after the failure/),
    expect.stringMatching(/^products-0 is starting again/),
    expect.stringMatching(/^products-0 is back/),
  ])
})

it('tells each phase of a view change once, however many members go through it', () => {
  const both = (atMs: number, standing: Standing) =>
    ['customers-0', 'customers-1'].map((name) => stands(atMs, name, standing))
  expect(
    told([
      is(1_000, 'customers-2', 'paused'),
      ...both(1_500, {
        state: 'gather',
        termOrView: undefined,
        reason: 'member 2 was not heard for 500 ms',
      }),
      ...both(1_510, { state: 'commit', termOrView: undefined }),
      ...both(1_520, { state: 'recovery', termOrView: undefined }),
      ...both(1_530, { state: 'operational', termOrView: 2, view: [0, 1] }),
    ]),
  ).toEqual([
    expect.stringMatching(/^customers-2 is paused/),
    expect.stringContaining('because customers-2 was not heard for 500 ms'),
    expect.stringContaining('proposes a new view'),
    expect.stringContaining('from the longest log'),
    expect.stringContaining('members 0 and 1 take turns in view 2'),
  ])
})

it('says when the majority is lost, and when it is back', () => {
  const texts = told([
    is(1, 'products-1', 'cutOff'),
    is(2, 'products-2', 'killed'),
    is(3, 'products-1', 'up'),
  ])
  expect(texts).toEqual([
    expect.stringContaining('still a majority'),
    expect.stringContaining('only 1 of 3 are left'),
    expect.stringContaining('there is a majority again'),
  ])
})

it('old events are dropped, but not how things stood', () => {
  const events = [is(1, 'payment', 'up'), is(2, 'payment', 'killed'), is(9, 'payment', 'up')]
  expect(eventsSince(events, 5)).toEqual(events.slice(1))
})

it('tells the elections of two products groups apart, although their terms are the same', () => {
  const groups = ['products', 'products2']
  const start = groups
    .flatMap(names)
    .flatMap((name) => [
      is(0, name, 'up'),
      stands(0, name, { state: name.endsWith('0') ? 'leader' : 'follower', termOrView: 1 }),
    ])
  const elections = groups.flatMap((group): ClusterEvent[] => [
    is(100, `${group}-0`, 'killed'),
    stands(200, `${group}-2`, { state: 'follower', termOrView: 2 }),
    { kind: 'sent', atMs: 200, process: `${group}-2`, to: 1, name: 'voteReply', granted: true },
    stands(300, `${group}-1`, { state: 'leader', termOrView: 2 }),
  ])
  expect(
    tellStory([...start, ...elections], groups.flatMap(names)).map(({ text }) => text),
  ).toEqual(
    groups.flatMap((group) => [
      expect.stringContaining(`The leader ${group}-0 is killed`),
      expect.stringContaining(`${group}-2 gives its only vote in term 2 to ${group}-1,`),
      expect.stringMatching(`${group}-1 has a majority .* term 2, 200 ms after`),
    ]),
  )
})
