/**
 * What the latest release documents is still there, or the changelog names its removal.
 * test/system/surface.test.ts checks the parts that need a cluster.
 */
import { expect, it } from 'vitest'
import { packageRoot } from '../../platform/assets.ts'
import { latestRelease, readChangelog } from './changelog.ts'
import { everything } from './manual.ts'
import { parts } from './parts.ts'
import { advice, recorded, recordedRelease, unannounced } from './record.ts'

it('the record is that of the latest release', () => {
  expect(recordedRelease(), 'Run npm run surface').toBe(latestRelease(readChangelog()))
})

it.each(Object.entries(parts))('nothing is removed unannounced: %s', async (part, read) => {
  expect(recorded(part)).not.toEqual([])
  expect(unannounced(recorded(part), await read(packageRoot, everything)), advice).toEqual([])
})
