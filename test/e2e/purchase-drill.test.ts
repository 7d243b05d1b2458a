/** A short `npm run drill:purchases`. As root it uses several machines made of namespaces. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { assetPath } from '../../platform/assets.ts'
import type { DrillReport } from '../drill/drill.ts'

const folder = mkdtempSync(join(tmpdir(), 'agora-drill-report-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

it('stock, payments and histories agree after faults of every kind [P1, P2, P3, P4, P6, P7, P12, T1, T4, T9]', () => {
  const file = join(folder, 'report.json')
  const program = assetPath('dist/test/drill/main.js')
  // Each fault happens once. A slow machine needs more than the 30 s of rule P12, and longer
  // pauses. test/purchases checks the rule in simulated time, and the command checks both by
  // default.
  const times = ['--minutes', '0', '--settle-within', '300', '--pause-max', '300']
  const words = [program, '--seed', '1', ...times, '--report', file]
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    encoding: 'utf8',
  })
  const said = stdout + stderr
  const isOnMachines = !said.includes('NOT TRIED')
  if (!isOnMachines) console.warn(said.split('\n')[0])
  expect(status, said).toBe(0)
  const report = JSON.parse(readFileSync(file, 'utf8')) as DrillReport
  expect(report.wrong).toEqual([])
  // The test shows something only if people bought, were refused, and were disturbed.
  expect(report.completed).toBeGreaterThanOrEqual(10)
  expect(Object.keys(report.failed)).not.toEqual([])
  expect(report.stores.receipts).toBeGreaterThan(10)
  expect(report.stores['orders delivered']).toBeGreaterThan(0)
  const packets = report.faults.flatMap((fault) => fault.packets ?? [])
  if (isOnMachines) expect(Math.max(...packets)).toBeGreaterThan(0)
})
