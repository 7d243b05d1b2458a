import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { NewerData } from '../../../common/newer-data.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { noMemory, QUIET_MS } from './decide.ts'
import { readSaved, writeSaved } from './duty.ts'

const to = 'ann@example.com'

it('keeps what was told for the same address, and the hour for any', () => {
  const dataDir = temporaryFolder()
  expect(readSaved({ dataDir, to }, 5)).toEqual({ ...noMemory, uptimeMs: 5 })
  const saved = { ...noMemory, told: ['seller 1'], quietMs: 1_000, serial: 3, uptimeMs: 7 }
  writeSaved({ dataDir, to }, saved)
  expect(readSaved({ dataDir, to }, 9)).toEqual(saved)
  expect(readSaved({ dataDir, to: 'bo@example.com' }, 9)).toEqual({ ...saved, told: [] })
})

it.each(['', '{"version":1,"told":', '{"version":1,"told":3}'])(
  'waits for an hour if the file is damaged: %j',
  (content) => {
    const dataDir = temporaryFolder()
    writeFileSync(join(dataDir, 'notices.json'), content)
    expect(readSaved({ dataDir, to }, 5)).toMatchObject({ told: [], quietMs: QUIET_MS })
  },
)

it('refuses the file of a later release', () => {
  const dataDir = temporaryFolder()
  writeFileSync(join(dataDir, 'notices.json'), '{"version":2}')
  expect(() => readSaved({ dataDir, to }, 5)).toThrow(NewerData)
})
