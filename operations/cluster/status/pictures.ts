/** What the products replicas say about the bucket of pictures. */
import type { BucketFault } from '../../../platform/s3/check.ts'
import type { ProcessStatus, Warning } from './status.ts'

export const withPicturesPage = (advice: string): string =>
  `${advice}; see docs/operating/pictures.md`

/** One for each different fault. It names the replicas, unless all of them have it. */
export function bucketWarnings(
  processes: readonly ProcessStatus[],
): (Warning & { readonly about: readonly ProcessStatus[] })[] {
  const replicas = processes.filter(({ group, replication }) => group === 'products' && replication)
  const failing = replicas.flatMap((process): { process: ProcessStatus; fault: BucketFault }[] => {
    const fault = process.replication?.bucket?.fault
    return fault === undefined ? [] : [{ process, fault }]
  })
  return [...Map.groupBy(failing, ({ fault }) => fault.found).values()].map((same) => {
    const { found, advice } = same[0].fault
    const about = same.map(({ process }) => process)
    const names = about.map(({ name }) => name).join(', ')
    const where = about.length === replicas.length ? '' : ` at ${names}`
    return {
      kind: 'pictures',
      found: `pictures fail${where}: ${found}`,
      advice: withPicturesPage(advice),
      about,
    }
  })
}
