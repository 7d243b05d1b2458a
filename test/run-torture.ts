/** Runs `./agora torture` for a test. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assetPath } from '../platform/assets.ts'
import type { TortureReport } from '../lab/torture/report/report.ts'

/**
 * A slow machine needs more than the 30 s of rule P12, and longer pauses. The simulation checks the
 * rule in simulated time, and the command checks both by default.
 */
const patience = ['--settle-within', '300', '--pause-max', '300']

/** Rejects with all that it has said if it finds something. Then its report and the logs stay. */
export async function torture(words: readonly string[]): Promise<TortureReport> {
  const out = mkdtempSync(join(tmpdir(), 'agora-torture-report-'))
  const launcher = assetPath('dist/launcher/main.js')
  const child = spawn(process.execPath, [launcher, 'torture', ...words, ...patience, '--out', out])
  let said = ''
  for (const output of [child.stdout, child.stderr]) {
    output.setEncoding('utf8').on('data', (text: string) => {
      said += text
    })
  }
  const [code] = await once(child, 'close')
  const path = join(out, 'report.json')
  const report: TortureReport | undefined = existsSync(path)
    ? JSON.parse(readFileSync(path, 'utf8'))
    : undefined
  if (code === 0 && report !== undefined) {
    rmSync(out, { recursive: true })
    return report
  }
  throw new Error(`./agora torture has ended with the code ${code}: ${gist(report, said)}\n${said}`)
}

/** One line, for the summary of a CI run: the first finding of each check, or the last words. */
function gist(report: TortureReport | undefined, said: string): string {
  const texts = report?.checks.flatMap(({ findings }) => findings[0]?.text ?? [])
  return (texts?.join('; ') ?? said.slice(-300)).replaceAll('\n', ' ')
}
