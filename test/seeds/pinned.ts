/**
 * Remembers which seed finds each planted bug, so that tests need not search. The seeds of
 * NAME.test.ts are in NAME.seeds.json. A change of the code may move them; FIND_SEEDS=1 renews them.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { relative } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect } from 'vitest'

/** Whether the run with this seed shows the bug. */
type Finds = (seed: number) => boolean | Promise<boolean>

/** A bug that is rarer needs options that make its faults more frequent. */
const seedsMax = 2_000
/** After the first find, the search goes on this long for a quicker run. */
const improveForMs = 1_000
const quickEnoughMs = 50

/** Fails unless the pinned seed finds the bug. Resolves with that seed. */
export function expectFound(bug: string, finds: Finds): Promise<number> {
  const { testPath = '' } = expect.getState()
  return checkPinned({ testPath, bug, finds, maySearch: process.env.FIND_SEEDS === '1' })
}

type Hunt = {
  readonly testPath: string
  readonly bug: string
  readonly finds: Finds
  /** If the pinned seed finds nothing, another one is searched and pinned. */
  readonly maySearch: boolean
}

export async function checkPinned({ testPath, bug, finds, maySearch }: Hunt): Promise<number> {
  const file = testPath.replace(/\.test\.ts$/, '.seeds.json')
  const seeds: Record<string, number> = existsSync(file)
    ? JSON.parse(readFileSync(file, 'utf8'))
    : {}
  const pinned = seeds[bug]
  if (pinned !== undefined && (await finds(pinned))) return pinned
  if (!maySearch) {
    const problem = pinned === undefined ? 'No seed is pinned for' : `Seed ${pinned} does not find`
    const command = `FIND_SEEDS=1 npx vitest run ${relative('.', testPath)} --testTimeout 0`
    throw new Error(`${problem} the planted bug "${bug}". To pin a seed that finds it: ${command}`)
  }
  const seed = await search(finds)
  if (seed === undefined) {
    throw new Error(
      `None of ${seedsMax} seeds finds the planted bug "${bug}". Either a check no longer works, ` +
        'or the bug needs options that make its faults more frequent.',
    )
  }
  writeFileSync(file, `${JSON.stringify({ ...seeds, [bug]: seed }, undefined, 2)}\n`)
  return seed
}

async function search(finds: Finds): Promise<number | undefined> {
  let best = { seed: undefined as number | undefined, tookMs: Infinity }
  let endAtMs = Infinity
  for (let seed = 1; seed <= seedsMax && processorMs() < endAtMs; seed += 1) {
    // A thread that is blocked for minutes would count as hanging.
    await nextTurn()
    const startedAtMs = processorMs()
    if (!(await finds(seed))) continue
    const tookMs = processorMs() - startedAtMs
    if (tookMs < quickEnoughMs) return seed
    if (tookMs < best.tookMs) best = { seed, tookMs }
    endAtMs = Math.min(endAtMs, processorMs() + improveForMs)
  }
  return best.seed
}

function processorMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1_000
}
