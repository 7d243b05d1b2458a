/** The report of a torture run: for the terminal, as a page, and for programs. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { plural } from '../../../common/plural.ts'
import { table } from '../../bench/report.ts'
import { type Check, counted, type Finding } from '../checks/check.ts'
import { kindNames } from '../faults/kinds.ts'
import { countByKind, type FaultRecord, textOf } from '../faults/schedule.ts'
import type { Run } from '../run.ts'
import { drawTimeline } from './timeline.ts'

export type Setting = {
  readonly seed: number
  /** Such as `4 machines`. */
  readonly place: string
  /** What repeats the run. */
  readonly command: string
}

/** report.json. Times are milliseconds since the clients began. */
export type TortureReport = Setting & {
  readonly seconds: number
  readonly isComplete: boolean
  readonly calls: { readonly known: number; readonly refused: number; readonly unknown: number }
  readonly figures: Run['figures']
  readonly checks: readonly Check[]
  readonly faults: readonly FaultRecord[]
}

/** One cause often has many effects. report.json has them all. */
const findingsShownMax = 5

export const findingsOf = ({ checks }: Pick<Run, 'checks'>): Finding[] =>
  checks.flatMap(({ findings }) => findings)

function callsOf({ calls }: Run): TortureReport['calls'] {
  const count = (wanted: string) => calls.filter(({ outcome }) => outcome === wanted).length
  return { known: count('known'), refused: count('refused'), unknown: count('unknown') }
}

function verdictOf(run: Run): string {
  const { length } = findingsOf(run)
  if (length > 0) return `Something is wrong: ${counted(length, plural(length, 'finding'))}`
  return run.isComplete ? 'Nothing was found' : 'Stopped early; nothing was found so far'
}

function summaryOf(run: Run, { seed, place }: Setting): string {
  const { known, refused, unknown } = callsOf(run)
  const seconds = (run.endMs - run.startMs) / 1_000
  const lasted = `${Math.floor(seconds / 60)} min ${Math.floor(seconds % 60)} s`
  const missing = kindNames.filter((name) => !run.faults.some(({ kind }) => kind === name))
  const kinds = Object.keys(countByKind(run.faults)).length
  const faults = kinds === 0 ? 'no faults' : `${run.faults.length} faults of ${kinds} kinds`
  const outcomes = Object.entries({ known, refused, unknown }).map(([name, n]) => counted(n, name))
  return [
    `Seed ${seed}: ${lasted} on ${place}, with ${faults}.`,
    `${counted(run.calls.length, 'calls')}: ${outcomes.join(', ')}.`,
    'Refused calls and failed purchases are expected: the clients fight over a few units.',
    ...(missing.length === 0 || run.soak
      ? []
      : [`Faults that were not tried: ${missing.join(', ')}.`]),
    ...(run.isComplete ? [] : ['The run has ended before its audit, so some checks are missing.']),
  ].join('\n')
}

function markOf({ findings, covered }: Check): string {
  if (findings.length > 0) return 'WRONG'
  return covered.startsWith('0 ') ? 'none' : 'ok'
}

/** Each finding with its calls, and with the faults during and just before them. */
function findingsText(run: Run): string {
  const seconds = (atMs: number | undefined): string =>
    (atMs === undefined ? 'never' : `${((atMs - run.startMs) / 1_000).toFixed(3)} s`).padStart(11)
  const explain = ({ text, history = [] }: Finding): string => {
    if (history.length === 0) return text
    const fromMs = Math.max(...history.map((call) => call.fromMs))
    const near = run.faults.filter((one) => one.fromMs < fromMs + 1_000).slice(-3)
    return [
      text,
      `${'called'.padStart(11)}${'answered'.padStart(11)}`,
      ...history.map((call) => `${seconds(call.fromMs)}${seconds(call.untilMs)}  ${call.text}`),
      ...(near.length === 0 ? [] : ['  The last faults before that:']),
      ...near.map((fault) => `  ${textOf(fault, run.startMs)}`),
    ].join('\n')
  }
  const shown = run.checks.flatMap(({ findings }) => {
    const more = findings.length - findingsShownMax
    const shortest = findings.toSorted(
      (a, b) => (a.history?.length ?? 0) - (b.history?.length ?? 0),
    )
    return [
      ...shortest.slice(0, findingsShownMax).map(explain),
      ...(more > 0 ? [`And ${more} more.`] : []),
    ]
  })
  return shown.join('\n\n')
}

export function terminalReport(run: Run, setting: Setting, folder: string): string {
  const checks = run.checks.map((one) => `${markOf(one).padEnd(6)}${one.claim}: ${one.covered}`)
  return [
    summaryOf(run, setting),
    ...(run.soak === undefined ? [] : [run.soak.tables]),
    checks.join('\n'),
    ...(findingsOf(run).length === 0 ? [] : [findingsText(run)]),
    `${verdictOf(run)}.\nThe report:  ${join(folder, 'report.html')}\nTo repeat:   ${setting.command}`,
  ].join('\n\n')
}

export async function writeReports(run: Run, setting: Setting, folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true })
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text)
  // All fields that end in Ms are moments, not durations.
  const sinceStart = (name: string, value: unknown): unknown =>
    /Ms$/.test(name) && typeof value === 'number' ? Number((value - run.startMs).toFixed(3)) : value
  const { isComplete, figures, checks, faults } = run
  const seconds = Math.round((run.endMs - run.startMs) / 1_000)
  const report: TortureReport = {
    ...setting,
    seconds,
    isComplete,
    calls: callsOf(run),
    figures,
    checks,
    faults,
  }
  write('report.json', `${JSON.stringify(report, sinceStart, 2)}\n`)
  write('history.jsonl', run.calls.map((call) => `${JSON.stringify(call, sinceStart)}\n`).join(''))
  if (run.soak) write('samples.json', `${JSON.stringify(run.soak.samples, sinceStart)}\n`)
  write('operations.jsonl', run.keys.map((key) => `${JSON.stringify(key, sinceStart)}\n`).join(''))
  const timeline = await drawTimeline(run)
  write('timeline.svg', timeline)
  write('report.html', await pageOf(run, setting, timeline))
}

const style = `
body { font: 16px/1.5 system-ui, sans-serif; max-width: 1000px; margin: 2em auto; padding: 0 1em }
svg { max-width: 100%; height: auto }
pre { background: #f4f4f4; padding: 0.8em; white-space: pre-wrap; font-size: 13px }
td, th { text-align: left; padding: 0.2em 1.2em 0.2em 0; border-bottom: 1px solid #ddd }
table { border-collapse: collapse; margin-bottom: 1em }
strong { color: #b3261e }`

async function pageOf(run: Run, setting: Setting, timeline: string): Promise<string> {
  const { marked } = await import('marked')
  const code = (text: string): string => `\`\`\`\n${text}\n\`\`\``
  const rows = run.checks.map((one) => [
    markOf(one).replace('WRONG', '**$&**'),
    one.claim,
    one.covered,
  ])
  const faults = run.faults.map((fault) => textOf(fault, run.startMs)).join('\n')
  const html = (...parts: string[]) => marked.parse(parts.join('\n\n'), { async: false })
  const isWrong = findingsOf(run).length > 0
  return [
    `<!doctype html><html lang="en"><meta charset="utf-8"><title>Torture ${setting.seed}</title>`,
    `<meta name="viewport" content="width=device-width"><style>${style}</style>`,
    html(`# ${verdictOf(run)}`, summaryOf(run, setting), code(setting.command)),
    isWrong ? html(code(findingsText(run))) : '',
    timeline,
    html(
      '## What was checked',
      table(['', 'claim', 'what there was to check'], rows).replaceAll('-:', '-'),
    ),
    run.soak === undefined ? '' : html('## The soak', run.soak.tables) + run.soak.picture,
    faults === '' ? '' : `<details><summary>All faults</summary>${html(code(faults))}</details>`,
  ].join('\n')
}
