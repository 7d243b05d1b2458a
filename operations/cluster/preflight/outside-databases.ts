/** Finds databases that a release up to 0.4.0, run by root, has put outside the data directory. */
import { dirname, join } from 'node:path'
import { outsideTarget } from '../../../platform/postgres/embedded/cluster-location.ts'
import { shellWord } from '../../../platform/postgres/processes.ts'
import type { ClusterDirectory } from '../directory.ts'
import { type Finding, warning } from './finding.ts'

/** They open where they are, but whoever keeps only the data directory loses them. */
export async function checkOutsideDatabases(directory: ClusterDirectory): Promise<Finding[]> {
  const names: string[] = []
  const places = new Set<string>()
  for (const name of directory.replicaFolders().sort()) {
    const cluster = await outsideTarget(join(directory.path, name))
    if (cluster === undefined) continue
    names.push(name)
    places.add(dirname(cluster))
  }
  if (names.length === 0) return []
  const where = `in ${[...places].join(' and ')}, and not in ${directory.path}`
  const copy = 'cp -aL $r/postgres $r/postgres.copy && sync'
  const replace = 'rm $r/postgres && mv $r/postgres.copy $r/postgres'
  const loop = `for r in ${names.join(' ')}; do ${copy} && ${replace}; done`
  const advice = `to bring it in, stop Agora and run:\n(cd ${shellWord(directory.path)} && ${loop})`
  return [warning('data', `the data of ${names.join(', ')} is ${where}`, advice)]
}
