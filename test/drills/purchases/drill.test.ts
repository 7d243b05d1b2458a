import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { History } from '../../../lab/torture/clients/history.ts'
import { parseFlags } from '../../../lab/torture/command-line.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { type DrillFlags, drillPurchases } from './drill.ts'

/** The flags of each run of torture, which ends with the next of `exitCodes`. */
async function runsOf(flags: DrillFlags, others: string[], exitCodes: number[]) {
  const runs: ReturnType<typeof parseFlags>[] = []
  const exitCode = await drillPurchases(flags, others, async (words) => {
    return exitCodes[runs.push(parseFlags(words)) - 1] ?? Number.NaN
  })
  return { runs, exitCode }
}

it('the drill tortures several machines, or one if that does not work', async () => {
  const flags = { seed: 7, seconds: 61 }
  const small = { seed: 7, minutes: 2, buyers: 3, hosts: 'small' }
  expect(await runsOf(flags, ['--buyers', '3'], [1])).toMatchObject({ runs: [small], exitCode: 1 })
  const { runs, exitCode } = await runsOf(flags, [], [2, 0])
  expect([exitCode, ...runs.map(({ hosts }) => hosts)]).toEqual([0, 'small', undefined])
  const alone = await runsOf({ ...flags, oneMachine: true }, [], [0])
  expect(alone.runs.map(({ hosts }) => hosts)).toEqual([undefined])
})

it('the report of the drill counts what torture has recorded', async () => {
  const out = temporaryFolder()
  const history = new History()
  const problems = [
    new ApiProblem(503, { code: 'UNAVAILABLE', detail: '' }),
    new ApiProblem(402, { code: 'PAYMENT_DECLINED', detail: '', purchaseId: 'p' }),
  ]
  await history.call('buy a cart', () => Promise.reject(problems.shift()))
  await history.call('buy a cart', async () => ({ id: 'q', transitions: [] }))
  await history.call('search', async () => [])
  const fault = { kind: 'cut', what: 'a link', fromMs: 5, untilMs: 9 }
  const checks = [{ findings: [{ text: 'A unit is missing' }] }]
  const found = { checks, faults: [{ ...fault, packets: 4 }], figures: { purchases: 1 } }
  writeFileSync(join(out, 'report.json'), JSON.stringify(found))
  writeFileSync(
    join(out, 'history.jsonl'),
    history.calls.map((one) => JSON.stringify(one)).join('\n'),
  )

  const path = join(out, 'drill.json')
  await runsOf({ seed: 7, seconds: 1, report: path }, ['--out', out], [1])
  const { longestCallMs, ...report } = JSON.parse(readFileSync(path, 'utf8'))
  // It has waited before the repeat.
  expect(longestCallMs).toBeGreaterThan(100)
  expect(report).toEqual({
    calls: 3,
    refusals: 1,
    repeated: 1,
    attempts: 2,
    completed: 1,
    failed: { PAYMENT_DECLINED: 1 },
    faults: [{ ...fault, packetsDropped: 4 }],
    wrong: ['A unit is missing'],
  })
})
