/** How a member and its group stand at the shown moment, in words. */
import type { Condition, DatabaseGroup } from '../../operations/cluster/page/events.ts'
import type { Tone } from '../kit/components.tsx'
import { isReachable, majorityOf, runsRaft } from './story/steps.ts'
import { latestOf, membersOf } from './timeline.ts'

export const conditionTexts: Readonly<Record<Condition, string>> = {
  up: 'running',
  silent: 'no answer',
  killed: 'killed',
  paused: 'paused',
  cutOff: 'cut off',
  slow: 'slow',
}

const stateTexts: Readonly<Record<string, string>> = {
  preCandidate: 'asks around',
  operational: 'waits',
  gather: 'regroups',
  commit: 'promises',
  recovery: 'recovers',
  rebuild: 'rebuilds',
}

/** cluster.css has a colour under the name of each group. */
export const colourOf = (group: DatabaseGroup) => ({ '--own': `var(--${group})` })

export const conditionOf = (process: string): Condition =>
  latestOf(process, 'condition')?.condition ?? 'up'

export const isRunning = (condition: Condition): boolean =>
  isReachable(condition) || condition === 'cutOff'

export type MemberView = {
  readonly name: string
  readonly condition: Condition
  readonly role: string
  /**
   * `chief`: it leads, or the turn is its own. `unsettled`: it is in an election or a view change, or
   * it believes that it leads and nobody follows.
   */
  readonly look: 'chief' | 'settled' | 'unsettled' | 'down'
}

export type GroupView = {
  readonly members: readonly MemberView[]
  readonly chief: string | undefined
  readonly headline: string
  readonly tone: Tone
}

export function groupView(group: DatabaseGroup): GroupView {
  const names = membersOf(group)
  const standingOf = (name: string) => latestOf(name, 'standing')?.standing
  const reachable = names.filter((name) => isReachable(conditionOf(name)))
  const round = Math.max(0, ...reachable.map((name) => standingOf(name)?.termOrView ?? 0))
  const current = reachable.filter((name) => standingOf(name)?.termOrView === round)
  const chief = runsRaft(group)
    ? current.find((name) => standingOf(name)?.state === 'leader')
    : turnAmong(current)
  const members = names.map((name): MemberView => {
    const condition = conditionOf(name)
    const state = standingOf(name)?.state ?? 'starting'
    if (!isRunning(condition))
      return { name, condition, role: conditionTexts[condition], look: 'down' }
    if (name === chief)
      return { name, condition, role: runsRaft(group) ? 'leader' : 'its turn', look: 'chief' }
    const isSettled = state === 'follower' || state === 'operational'
    return {
      name,
      condition,
      role: stateTexts[state] ?? state,
      look: isSettled ? 'settled' : 'unsettled',
    }
  })
  const view = { members, chief }
  if (reachable.length < majorityOf(names.length)) {
    return {
      ...view,
      headline: `No majority: ${reachable.length} of ${names.length} members`,
      tone: 'bad',
    }
  }
  if (runsRaft(group)) {
    if (chief !== undefined)
      return { ...view, headline: `${chief} leads in term ${round}`, tone: 'good' }
    return { ...view, headline: 'An election is due', tone: 'warning' }
  }
  const inView = standingOf(current[0] ?? '')?.view ?? []
  const isWhole = inView.length > 0 && inView.every((id) => current.includes(`customers-${id}`))
  if (isWhole)
    return {
      ...view,
      headline: `${inView.length} take turns in view ${round}`,
      tone: 'good',
    }
  return { ...view, headline: 'The view must change', tone: 'warning' }
}

/** As the member sees it that is furthest ahead. */
function turnAmong(names: readonly string[]): string | undefined {
  const logged = (name: string): number => latestOf(name, 'logged')?.index ?? 0
  const [furthest = ''] = names.toSorted((a, b) => logged(b) - logged(a))
  const turn = latestOf(furthest, 'turn')
  return turn && `customers-${turn.member}`
}
