/** What an encrypted backup has beside the data, so that a restore needs nothing else. */
import { z } from 'zod'
import { variableNames } from '../../platform/settings/names.ts'
import { type Cluster, givenTo } from '../cluster.ts'

export const carriedSchema = z.object({ settings: z.record(z.string(), z.string()) })

export type Carried = z.infer<typeof carriedSchema>

export function carriedBy(cluster: Cluster): Carried {
  const all = Object.entries({ ...givenTo(cluster), ...cluster.environment })
  const known = all.flatMap(([name, value]) =>
    value && variableNames().has(name) ? [[name, value] as const] : [],
  )
  return { settings: Object.fromEntries(known) }
}
