/** Checks whether the data directory is writable, large enough, fast and safe. */
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { open, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { messageOf } from '../../common/errors.ts'
import { createMinBytes, freeBytes } from '../../platform/postgres/disk-space.ts'
import type { ClusterDirectory } from '../cluster/directory.ts'
import { whyNotFounded } from '../cluster/directory/founded.ts'
import { isOpenToAll, settingsWithSecrets } from '../cluster/secrets/settings-file.ts'
import { error, type Finding, ok, warning } from '../cluster/preflight/finding.ts'

const slowSyncMs = 20
const measuredSyncs = 15
const blockBytes = 8_192

export async function checkDataDirectory(
  directory: ClusterDirectory,
  databases: number,
): Promise<Finding[]> {
  const { path } = directory
  const [refusal, ...ways] = whyNotFounded(directory)?.split(/\n */) ?? []
  if (refusal !== undefined) return [error('data', refusal, ways.join('. '))]
  // Before the first start there is only the folder in which it will be created.
  let existing = path
  while (!existsSync(existing)) existing = dirname(existing)
  const syncMs = await measureSync(existing).catch((problem: unknown) => problem)
  if (typeof syncMs !== 'number') {
    const found = messageOf(syncMs)
    return [error('data', found, 'make it writable, or choose another one: --data-dir, DATA_DIR')]
  }
  return [checkSpace(await freeBytes(existing), { path, databases }), checkSync(syncMs)]
}

export function checkSpace(
  free: number,
  { path, databases }: { readonly path: string; readonly databases: number },
): Finding {
  const needed = databases * createMinBytes
  const found = `${path}, ${Math.floor(free / 2 ** 20).toLocaleString('en')} MiB free`
  if (free >= needed) return ok('data', found)
  const advice = `free some space: ${databases} new databases need ${Math.ceil(needed / 2 ** 20)} MiB`
  return error('data', found, advice)
}

/** A write is acknowledged when a majority of its group has synced it to disk. */
export function checkSync(medianMs: number): Finding {
  const found = `syncing a write takes ${medianMs.toFixed(1)} ms`
  if (medianMs <= slowSyncMs) return ok('disk', found)
  return warning('disk', found, 'use a faster disk: every write takes at least this long')
}

/** The median duration, in ms, of writing a block and syncing it to disk. */
async function measureSync(directory: string): Promise<number> {
  // In a folder such as /tmp, others must not know the name, nor lead us elsewhere by a link.
  const path = join(directory, `doctor-${randomBytes(6).toString('hex')}`)
  const file = await open(path, 'wx', 0o600)
  try {
    const block = Buffer.alloc(blockBytes, 1)
    const durationsMs: number[] = []
    for (let index = 0; index < measuredSyncs; index += 1) {
      const startedAtMs = performance.now()
      await file.write(block, 0, blockBytes, index * blockBytes)
      await file.datasync()
      durationsMs.push(performance.now() - startedAtMs)
    }
    return durationsMs.sort((a, b) => a - b)[Math.floor(measuredSyncs / 2)] ?? 0
  } finally {
    await file.close()
    await rm(path, { force: true })
  }
}

type Secrets = {
  readonly directory: ClusterDirectory
  /** `clusterSecret`: the one that is used. */
  readonly config: { readonly clusterSecret: string }
}

/** Checks the files with secrets. There are none if the secret comes from the environment only. */
export function checkSecrets({ directory, config }: Secrets): Finding[] {
  const path = join(directory.path, 'cluster-secret')
  const secret = directory.readSecret()
  const isOther = secret !== undefined && secret !== config.clusterSecret
  const note = isOther ? ', which is not used: CLUSTER_SECRET is another one' : ''
  return [
    ...(secret === undefined ? [] : [checkAccess(path, note)]),
    ...[settingsWithSecrets()].flatMap((file) => (file === undefined ? [] : [checkAccess(file)])),
  ]
}

function checkAccess(path: string, note = ''): Finding {
  if (!isOpenToAll(path)) return ok('secret', path + note)
  return error('secret', path + note, `other users can read it: chmod o= ${path}`)
}
