/** Tells whether supervisors have the same secret, as far as their parts of it allow. */
import { parsePart } from '../../../platform/secrets/cluster-key.ts'
import { secretDigest } from '../../../replication/replica/data-settings.ts'
import type { Cluster } from '../cluster.ts'
import { runningParts } from '../processes/running.ts'

/** Undefined for a part that lacks the key for it. Only those of the replicas have that. */
export function digestIfKnown(clusterSecret: string): string | undefined {
  const part = parsePart(clusterSecret)
  const hasKey = part === undefined || part.keys.identity !== undefined
  return hasKey ? secretDigest(clusterSecret) : undefined
}

/** For the start of a group: it could not talk to others that run here with another secret. */
export function secretProblems({ config, directory }: Cluster): string[] {
  const own = digestIfKnown(config.clusterSecret)
  const others = runningParts(directory).flatMap((part) => part.readRecord()?.secretDigest ?? [])
  if (own === undefined || others.every((digest) => digest === own)) return []
  return [
    `Other processes run in ${directory.path} with another CLUSTER_SECRET. To change it, first ` +
      'stop all of them with ./agora down: docs/operating/security.md',
  ]
}
