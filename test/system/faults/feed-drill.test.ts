/** A short `npm run drill:feed`. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import type { FeedDrillReport } from '../../feed-drill/main.ts'

const folder = mkdtempSync(join(tmpdir(), 'agora-drill-report-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

it('orders, stock and the copies of all readers are right after kills of every kind [N1, N2, N6, N7, N8, O11]', () => {
  const file = join(folder, 'report.json')
  const flags = ['--seed', '1', '--minutes', '0', '--replicas', '3', '--report', file]
  const program = assetPath('dist/test/feed-drill/main.js')
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...flags], {
    encoding: 'utf8',
  })
  if (stdout.startsWith('NOT TRIED')) console.warn(stdout.split('\n')[0])
  expect(status, stdout + stderr).toBe(0)
  const report = JSON.parse(readFileSync(file, 'utf8')) as FeedDrillReport
  // The test shows something only if partners ordered, ran out of stock, and were heard of.
  expect(report.acknowledged).toBeGreaterThan(100)
  expect(report.refused).toBeGreaterThan(0)
  for (const { messages } of Object.values(report.readers)) expect(messages).toBeGreaterThan(10)
})
