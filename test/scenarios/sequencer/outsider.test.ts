/**
 * A member that has waited outside of a view is let in. The members of the view leave it one after
 * the other, and the outsider must not form the next one with the first of them alone.
 */
import { expect, it } from 'vitest'
import { defaultSequencerConfig as config } from '../../../replication/sequencer/config.ts'
import { ScenarioGroup } from './group.ts'

/** A member stays down until earlier damping has ended. */
const downTicks = 300
/** Longer than the damping that the last restart earns. */
const watchedTicks = 600

/** Restarts these members one after the other. Returns the views from then on, in order. */
function viewsAfter(restarts: readonly number[]): string[] {
  const group = new ScenarioGroup({ members: 3, config })
  for (const { id } of group.members) group.start(id)
  group.settle()
  for (const id of restarts) {
    group.crash(id)
    for (let ticks = 0; ticks < downTicks; ticks += 1) group.tick()
    group.start(id)
    group.settle()
  }
  const views = new Map<number, string>()
  for (let ticks = 0; ticks < watchedTicks; ticks += 1) {
    group.tick()
    for (const { id } of group.members) {
      const { state } = group.coreOf(id).node
      if (state.kind !== 'operational') continue
      const { view } = state.viewState
      views.set(view.id.number, view.members.map((member) => member.id).join(', '))
    }
  }
  return [...views.values()]
}

it('lets the lowest member in without leaving another one out', () => {
  expect(viewsAfter([0, 0])).toEqual(['1, 2', '0, 1, 2'])
})

// Member 2 has seen the most restarts, so its damping ends last, and it always leaves first.
it('does not let two damped members replace each other in turn', () => {
  expect(viewsAfter([0, 1, 0, 1])).toEqual(['0, 2', '0, 1, 2'])
})
