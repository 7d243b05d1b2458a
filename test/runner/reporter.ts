/**
 * Ends a run with what was skipped, and why. A skip without a reason fails the run. With
 * TEST_RESULTS=file it also appends a line for each test file, for scripts/summarise-tests.mjs.
 */
import { appendFileSync } from 'node:fs'
import type { Reporter, TestCase, TestModule, Vitest } from 'vitest/node'

type FileResult = {
  readonly file: string
  /** With imports and hooks. */
  readonly durationMs: number
  readonly passed: number
  /** Each failed test, with its error. A file that fails outside of its tests counts as one. */
  readonly failures: readonly string[]
  /** The reason of each skipped test. */
  readonly skips: readonly string[]
}

const noReason = 'no reason is given (see platform/testing/needs.ts)'

export class SkipReporter implements Reporter {
  #isFiltered = false

  onInit({ config }: Vitest): void {
    this.#isFiltered = config.testNamePattern !== undefined
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const results = modules.map((module) => this.#resultOf(module))
    const path = process.env.TEST_RESULTS
    if (path) appendFileSync(path, results.map((one) => `${JSON.stringify(one)}\n`).join(''))
    for (const { file, skips } of results) {
      for (const reason of new Set(skips)) {
        const count = skips.filter((one) => one === reason).length
        console.log(`Skipped ${count} in ${file}: ${reason}`)
        if (reason === noReason) process.exitCode = 1
      }
    }
  }

  #resultOf(module: TestModule): FileResult {
    const { collectDuration, duration } = module.diagnostic()
    const hasFailed = module.state() === 'failed'
    // Vitest also skips the tests that -t leaves out, and those whose beforeAll has failed.
    const otherwise = this.#isFiltered || hasFailed ? [] : noReason
    return {
      file: module.relativeModuleId,
      durationMs: Math.round(collectDuration + duration),
      passed: [...module.children.allTests('passed')].length,
      failures: hasFailed ? failuresOf(module) : [],
      skips: [...module.children.allTests('skipped')].flatMap((one) => reasonOf(one) ?? otherwise),
    }
  }
}

function failuresOf(module: TestModule): string[] {
  const ofTests = [...module.children.allTests('failed')].map(
    (test) => `${test.fullName}: ${firstLineOf(test.result().errors)}`,
  )
  if (ofTests.length > 0) return ofTests
  const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors())
  return [`outside of its tests: ${firstLineOf(errors)}`]
}

function firstLineOf(errors: readonly { readonly message: string }[] = []): string {
  return errors[0]?.message.split('\n')[0]?.slice(0, 600) ?? 'no error is given'
}

function reasonOf(test: TestCase): string | undefined {
  const result = test.result()
  return test.meta().lacks ?? (result.state === 'skipped' ? result.note : undefined)
}
