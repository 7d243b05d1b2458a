/** Runs `./agora torture` for the flags of the purchase drill, and writes the drill's report. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RecordedCall } from '../../../lab/torture/clients/history.ts'
import type { TortureReport } from '../../../lab/torture/report/report.ts'

export type DrillFlags = {
  readonly seed: number
  readonly seconds: number
  readonly oneMachine?: boolean
  readonly report?: string
}

const cannotRun = 2

/** Resolves with the exit code of `torture`, which also gets the words `others`. */
export async function drillPurchases(
  { seed, seconds, oneMachine, report }: DrillFlags,
  others: readonly string[],
  torture: (words: readonly string[]) => Promise<number>,
): Promise<number> {
  const minutes = Math.ceil(seconds / 60)
  const words = ['--seed', String(seed), '--minutes', String(minutes), ...others]
  let exitCode = oneMachine ? cannotRun : await torture([...words, '--hosts'])
  if (exitCode === cannotRun) exitCode = await torture(words)
  if (report !== undefined && exitCode < cannotRun) {
    const folder = others.includes('--out') ? others[others.indexOf('--out') + 1] : undefined
    writeFileSync(report, JSON.stringify(reportFrom(folder ?? `torture-${seed}`)))
  }
  return exitCode
}

/** From the folder with the reports of a torture run. */
function reportFrom(folder: string) {
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8')
  const { checks, faults, figures } = JSON.parse(read('report.json')) as TortureReport
  const lines = read('history.jsonl').match(/.+/g) ?? []
  const calls = lines.map((line) => JSON.parse(line) as RecordedCall)
  const refused = calls.filter(({ outcome }) => outcome === 'refused')
  const isPurchase = ({ what }: RecordedCall): boolean => what.startsWith('buy ')
  const failed: Record<string, number> = {}
  for (const { code = '', purchaseId } of refused.filter(isPurchase)) {
    // That one names another purchase, which goes on.
    if (purchaseId === undefined || code === 'PURCHASE_IN_PROGRESS') continue
    failed[code] = (failed[code] ?? 0) + 1
  }
  return {
    calls: calls.length,
    refusals: refused.length,
    repeated: calls.reduce((sum, { repeats = 0 }) => sum + repeats, 0),
    longestCallMs: calls.reduce((ms, one) => Math.max(ms, one.returnedAtMs - one.invokedAtMs), 0),
    attempts: calls.filter(isPurchase).length,
    faults: faults.map(({ packets, ...fault }) => ({ ...fault, packetsDropped: packets })),
    wrong: checks.flatMap(({ findings }) => findings.map(({ text }) => text)),
    completed: figures.purchases ?? 0,
    failed,
  }
}
