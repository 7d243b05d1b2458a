/** Vitest's usual report, with a line of progress now and then instead of one for each file. */
import { tmpdir } from 'node:os'
import { DefaultReporter, type TestModule, type TestSpecification } from 'vitest/node'
import { failuresOf } from './reporter.ts'

const progressEveryMs = 30_000

export class ProgressReporter extends DefaultReporter {
  #timer: NodeJS.Timeout | undefined
  #done = 0

  override onTestRunStart(files: readonly TestSpecification[]): void {
    super.onTestRunStart(files)
    this.log(`Temporary files are in ${tmpdir()}.`)
    // A terminal has Vitest's own live summary.
    if (this.isTTY) return
    const startedAtMs = performance.now()
    this.#done = 0
    this.#timer = setInterval(() => {
      const seconds = Math.round((performance.now() - startedAtMs) / 1_000)
      this.log(`${String(seconds).padStart(5)} s  ${this.#done} of ${files.length} files`)
    }, progressEveryMs)
  }

  protected override printTestModule(module: TestModule): void {
    this.#done += 1
    if (module.state() !== 'failed') return
    this.log(`FAILED: ${module.relativeModuleId}`)
    for (const failure of failuresOf(module)) this.log(`  ${failure}`)
  }

  override onTestRunEnd(...given: Parameters<DefaultReporter['onTestRunEnd']>): void {
    clearInterval(this.#timer)
    super.onTestRunEnd(...given)
  }
}
