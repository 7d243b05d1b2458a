/**
 * Ends a run with what it has skipped and started. A skip without a reason fails the run, and so
 * does a start too many. With TEST_RESULTS=file it also appends a line for each test file, for
 * scripts/summarise-tests.mjs.
 */
import { appendFileSync } from 'node:fs'
import type { Reporter, TestCase, TestModule, Vitest } from 'vitest/node'
import { CostLog, type Costs, startKinds } from './costs.ts'
import type { Suite } from './suites.ts'

type FileResult = Costs & {
  readonly file: string
  readonly project: string
  /** With imports and hooks. */
  readonly durationMs: number
  readonly passed: number
  /** Each failed test, with its error. A file that fails outside of its tests counts as one. */
  readonly failures: readonly string[]
  /** The reason of each skipped test. */
  readonly skips: readonly string[]
}

const noReason = 'no reason is given (see platform/testing/needs.ts)'

export class BudgetReporter implements Reporter {
  readonly #suites: readonly Suite[]
  /** Vitest makes a reporter for each project, and initialises only the one that it uses. */
  #log!: CostLog
  #isFiltered = false

  constructor(suites: readonly Suite[]) {
    this.#suites = suites
  }

  onInit({ config }: Vitest): void {
    this.#log = new CostLog()
    this.#isFiltered = config.testNamePattern !== undefined
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const costsOf = this.#log.take()
    const results = modules.map((module) => this.#resultOf(module, costsOf(module.moduleId)))
    const path = process.env.TEST_RESULTS
    if (path) appendFileSync(path, results.map((one) => `${JSON.stringify(one)}\n`).join(''))
    for (const { file, skips } of results) {
      for (const reason of new Set(skips)) {
        const count = skips.filter((one) => one === reason).length
        console.log(`Skipped ${count} in ${file}: ${reason}`)
        if (reason === noReason) process.exitCode = 1
      }
    }
    for (const suite of this.#suites) checkStarts(suite, results)
  }

  #resultOf(module: TestModule, costs: Costs): FileResult {
    const { collectDuration, duration } = module.diagnostic()
    const hasFailed = module.state() === 'failed'
    // Vitest also skips the tests that -t leaves out, and those whose beforeAll has failed.
    const otherwise = this.#isFiltered || hasFailed ? [] : noReason
    return {
      ...costs,
      file: module.relativeModuleId,
      project: module.project.name,
      durationMs: Math.round(collectDuration + duration),
      passed: [...module.children.allTests('passed')].length,
      failures: hasFailed ? failuresOf(module) : [],
      skips: [...module.children.allTests('skipped')].flatMap((one) => reasonOf(one) ?? otherwise),
    }
  }
}

function checkStarts({ name, projects, startsMax }: Suite, all: readonly FileResult[]): void {
  const results = all.filter(({ project }) => projects.test(project))
  if (results.length === 0) return
  for (const kind of startKinds) {
    const count = results.reduce((sum, { starts }) => sum + starts[kind], 0)
    console.log(`Started ${count} of at most ${startsMax[kind]} ${kind}`)
    if (count <= startsMax[kind]) continue
    process.exitCode = 1
    console.log(`FAILED: ${name} starts too many ${kind}. Share those of these files:`)
    for (const { file, starts } of results) {
      if (starts[kind] > 0) console.log(`${String(starts[kind]).padStart(5)}  ${file}`)
    }
  }
}

export function failuresOf(module: TestModule): string[] {
  const ofTests = [...module.children.allTests('failed')].map(
    (test) => `${test.fullName}: ${firstLineOf(test.result().errors)}`,
  )
  if (ofTests.length > 0) return ofTests
  const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors())
  return [`outside of its tests: ${firstLineOf(errors)}`]
}

function firstLineOf(errors: readonly { readonly message: string }[] = []): string {
  return errors[0]?.message.split('\n')[0]?.slice(0, 1_500) ?? 'no error is given'
}

function reasonOf(test: TestCase): string | undefined {
  const result = test.result()
  return test.meta().lacks ?? (result.state === 'skipped' ? result.note : undefined)
}
