/** test/system/upgrade asks replicas that really run the releases. */
import { expect, it } from 'vitest'
import { oldestRolling, stateVersion } from '../../replication/state-machine/versions.ts'
import { obstacleOf } from './rolling-obstacle.ts'

const about = (version: number | undefined, isShared = false) =>
  obstacleOf({ name: 'products-1', version, isShared }, 'stop, start')

it('replicas from the oldest version that fits on, and silent ones, are restarted', () => {
  for (const version of [oldestRolling, stateVersion, undefined]) {
    expect(about(version)).toBeUndefined()
  }
  expect(about(stateVersion, true)).toBeUndefined()
})

it('older ones must stop first, and so must any older one on a shared PostgreSQL', () => {
  expect(about(oldestRolling - 1)).toMatch(/^products-1 .* too old .*\n.*: stop, start\.$/)
  expect(about(stateVersion - 1, true)).toMatch(/your PostgreSQL.*\n.*: stop, start\.$/)
})

it('a newer one is not replaced by this version', () => {
  expect(about(stateVersion + 1)).toMatch(/^products-1 runs a newer .* Nothing was restarted\.$/)
})
