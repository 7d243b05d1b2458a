/** Starts the longest files first. Otherwise one of them might run alone at the end. */
import { BaseSequencer, type TestSpecification } from 'vitest/node'

/** Vitest knows how long files take only after a run, and a fresh clone has had none. */
const longest =
  /\/(model|package|rolling|pages|surface|salvage|backup|cluster-page|consortium|groups|marketplace|e2e\/rules)\.test\.ts$/

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isLong = ({ moduleId }: TestSpecification): number => Number(longest.test(moduleId))
    return (await super.sort(files)).sort((a, b) => isLong(b) - isLong(a))
  }
}
