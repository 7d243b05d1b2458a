/** How far the changes of a running marketplace have come in its store of backups. */
import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from 'vitest'
import { unsealPiece } from '../../../operations/backup/changes/piece.ts'
import type { OperatorKey } from '../../../operations/backup/sealed/keys.ts'
import type { BackupRepository } from '../../../operations/backup/repository/repository.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { eventually } from '../../../platform/until.ts'
import { newBuyer } from '../../e2e/people.ts'

export const lastPiece = async (repository: BackupRepository): Promise<string> =>
  (await repository.list('changes-')).at(-1)?.name ?? ''

/** Resolves with a time up to which the store has all that has happened so far. */
export async function storedUpTo(
  repository: BackupRepository,
  key: OperatorKey,
  report: ReadyReport,
): Promise<string> {
  const askedAtMs = Date.now()
  // Without a change, no further cut might be taken.
  await newBuyer(report)
  await using scratch = await mkdtempDisposable(join(tmpdir(), 'agora-piece-'))
  const path = join(scratch.path, 'piece')
  let atMs = 0
  await eventually(async () => {
    const name = await lastPiece(repository)
    const { cuts } = await unsealPiece({ name, chunks: repository.read(name) }, key, path)
    atMs = cuts.at(-1)?.atMs ?? 0
    expect(atMs).toBeGreaterThan(askedAtMs)
  })
  return new Date(atMs).toISOString()
}
