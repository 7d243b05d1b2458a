/** Orders the files so that no core is idle. */
import { BaseSequencer, type TestSpecification } from 'vitest/node'

/** Longest first. Vitest knows this only after a run, and a fresh clone has had none. */
const busiest = [
  ...['pages/pages', 'rules/further', 'cluster-page', 'system/surface', 'e2e/rules', 'rolling'],
  ...['owners/consortium', 'rest/contract', 'pages/checkout', 'owners/groups', 'faults/backup'],
  ...['rules/full-size', 'stores/stores', 'feed-drill', 'paying', 'salvage', 'checkout/checkout'],
  ...['portals/portals', 'members-customers', 'old-data', 'moments'],
]

/** The share of the other files after which all of those have begun. None may run alone at the end. */
const spreadOver = 0.7

/** Many of the other files mostly wait, so the busy ones are spread among them. */
function mixed(files: readonly TestSpecification[]): TestSpecification[] {
  const busy = busiest.flatMap((name) =>
    files.filter(({ moduleId }) => moduleId.endsWith(`/${name}.test.ts`)),
  )
  const others = files.filter((file) => !busy.includes(file))
  const between = Math.floor((spreadOver * others.length) / busy.length)
  const spread = busy.flatMap((file) => [file, ...others.splice(0, between)])
  return [...spread, ...others]
}

export class MixingSequencer extends BaseSequencer {
  /** Projects stay in the order of their names, because a worker serves only one. */
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files)
    const projects = new Set(sorted.map(({ project }) => project))
    return [...projects].flatMap((one) => mixed(sorted.filter(({ project }) => project === one)))
  }
}
