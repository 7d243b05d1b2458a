/** Runs `npm run drill:disk` for a test. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { readJson } from '../../../platform/text-file.ts'
import type { DrillReport } from '../../drills/lost-disk/drill.ts'

export function runDrill(
  flags: string,
  more: readonly string[] = [],
): Promise<{ readonly code: number | null; readonly said: string }> {
  const words = [assetPath('dist/test/drills/lost-disk/main.js'), ...flags.split(' '), ...more]
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [...words, '--seed', '3'], (_, stdout, stderr) =>
      resolve({ code: child.exitCode, said: stdout + stderr }),
    )
    onTestFinished(() => void child.kill())
  })
}

export async function expectDrillToPass(flags: string): Promise<DrillReport> {
  const file = join(temporaryFolder(), 'report.json')
  const { code, said } = await runDrill(flags, ['--report', file])
  expect(code, said).toBe(0)
  const report = readJson(file) as DrillReport
  // The drill shows something only if there was something of each kind to lose.
  for (const [kind, count] of Object.entries(report.promised)) {
    expect(count, kind).toBeGreaterThan(0)
  }
  expect(report.triedAgain).toBeGreaterThan(0)
  return report
}
