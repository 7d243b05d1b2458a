/** A short `npm run drill:feed`: one fault of each kind. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import type { FeedDrillReport } from '../../drills/feed/main.ts'
import { mosquitto } from '../../drills/feed/processes.ts'
import { need, needs } from '../../../platform/testing/needs.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'

const folder = folderForAll()

/** With this seed, one admin portal is paused early, and the other is killed 20 s later. */
const flags = ['--seed', '19', '--minutes', '0', '--replicas', '3', '--rate', '10']
const readersAnywhere = ['gRPC stream', 'seller events', 'embedded broker', 'webhook']

async function expectDrillToPass(readers: readonly string[]): Promise<FeedDrillReport> {
  const file = join(folder, 'report.json')
  const words = [assetPath('dist/test/drills/feed/main.js'), ...flags, '--report', file]
  await promisify(execFile)(process.execPath, words).catch(({ stdout, stderr }) =>
    expect.fail(stdout + stderr),
  )
  const report = JSON.parse(readFileSync(file, 'utf8')) as FeedDrillReport
  expect(report.wrong).toEqual([])
  // The drill shows something only if partners ordered, ran out of stock, and were heard of.
  expect(report.acknowledged).toBeGreaterThan(100)
  expect(report.refused).toBeGreaterThan(0)
  for (const reader of readers) {
    expect(report.readers[reader]?.messages, reader).toBeGreaterThan(10)
    expect(report.faults[`reader of ${reader}`], reader).toBeGreaterThan(0)
  }
  return report
}

it(
  'orders, stock and the copies of all readers are right after kills of every kind [N1, N2, N6, N7, N8, O11]',
  needs(need('mosquitto', mosquitto !== undefined)),
  async () => {
    const { faults } = await expectDrillToPass([...readersAnywhere, 'own broker'])
    expect(faults['own broker']).toBeGreaterThan(0)
  },
)

// The test above has these readers, too.
if (mosquitto === undefined) {
  it('orders, stock and the copies of the readers that need no Mosquitto are right after kills', async () => {
    await expectDrillToPass(readersAnywhere)
  })
}
