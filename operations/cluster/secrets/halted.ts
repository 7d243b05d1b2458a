/**
 * Refuses a new secret during a halt. Request ids are derived from the secret, so a write that waits
 * in the log would take effect once more when its client repeats it.
 */
import { haltNotePath, readHaltNote } from '../../../replication/halt/note.ts'
import type { Cluster } from '../cluster.ts'
import { planCluster } from '../plan.ts'
import { digestIfKnown } from './digest.ts'

export function haltProblems({ config, directory }: Cluster): string[] {
  const own = digestIfKnown(config.clusterSecret)
  if (!config.clusterSecretChanged || own === undefined) return []
  const halted = planCluster(config)
    .map(({ name }) => ({ name, path: haltNotePath(directory.path, name) }))
    .filter(({ path }) => (readHaltNote(path)?.secretDigest ?? own) !== own)
  if (halted.length === 0) return []
  return [
    `CLUSTER_SECRET cannot change now, because ${halted.map(({ name }) => name).join(', ')} had ` +
      'halted. Writes that wait in the log would count twice when clients repeat them. Start with ' +
      'the former secret, and end the halt first: docs/operating/halts.md. If you cannot, accept ' +
      `that risk by deleting ${halted.map(({ path }) => path).join(' ')}`,
  ]
}
