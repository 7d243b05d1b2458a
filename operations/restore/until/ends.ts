/**
 * Reads the very end of the repository, with which `--until` compares the moment that it restores.
 */
import { rmSync } from 'node:fs'
import { UsageError } from '../../../roles/cli/failures.ts'
import { DamagedChanges } from '../../backup/changes/roll-forward.ts'
import type { DamagedBackup } from '../../backup/sealed/encrypted-tar.ts'
import type { BackupRepository } from '../../backup/repository/repository.ts'
import { type Found, mayFollow } from '../find.ts'
import { type Examined, readHistories } from '../history.ts'
import { inOrderOfSuccession, successorsOf } from '../predecessors.ts'
import { type Unpacking, unpack } from '../unpack.ts'
import { type Facts, readFacts } from './facts.ts'

/** Damage that may hide payments, payouts and erasures. */
export type Unchecked = {
  readonly problems: readonly string[]
  /** Each marketplace was read at least up to this time. */
  readonly afterMs: number
}

type Ends = {
  /** The last state of the moment's marketplace, and then of each later one, the oldest first. */
  readonly ends: readonly Facts[]
  readonly unchecked: Unchecked | undefined
}

/** Without facts, no backup of that marketplace could be read. */
type End = { readonly facts: Facts | undefined; readonly problems: readonly string[] }

type Given = Omit<Unpacking, 'untilMs'> & {
  readonly repository: BackupRepository
  readonly moment: Facts
}

/**
 * `found` is the backup from which the moment has come. Damage is no reason to fail, because it may
 * be why the operator goes back. Rejects with an AppError if the repository does not answer.
 */
export async function readEnds(found: Found, given: Given): Promise<Ends> {
  const { repository, key, moment } = given
  const { marketplace, serial } = found.manifest
  const { open, closed } = await readHistories(repository, key)
  const own = [...open, ...closed].find((one) => one.marketplace === marketplace)
  const further = own?.backups.filter((one) => one.serial >= serial) ?? []
  const [present] = inOrderOfSuccession(open)
  const doubtful = closed.filter((one) => one !== own && mayFollow(one, present))
  const all = [await readFirstSound([...further, { name: found.name, found }], given)]
  for (const { backups } of [...successorsOf(found.manifest, open), ...doubtful]) {
    all.push(await readFirstSound(backups, given))
  }
  const damaged = all.filter(({ problems }) => problems.length > 0)
  const problems = [...new Set(damaged.flatMap((one) => one.problems))]
  const afterMs = Math.min(...damaged.map(({ facts = moment }) => Date.parse(facts.header.takenAt)))
  return {
    ends: all.flatMap(({ facts }) => facts ?? []),
    unchecked: damaged.length > 0 ? { problems, afterMs } : undefined,
  }
}

/** `backups` are those of one marketplace, newest first. */
async function readFirstSound(
  backups: readonly Pick<Examined, 'name' | 'found' | 'problem'>[],
  given: Given,
): Promise<End> {
  const problems: string[] = []
  const note = (error: unknown): undefined => {
    if (!(error instanceof UsageError)) throw error
    problems.push(error.message.split('\n')[0] ?? '')
  }
  for (const { name, found, problem } of backups) {
    if (found === undefined && problems.length === 0) {
      problems.push(problem instanceof UsageError ? problem.message : `${name} cannot be read.`)
    }
    const facts = found && (await readEnd(found, given, note).catch(note))
    if (facts !== undefined) return { facts, problems }
  }
  return { facts: undefined, problems }
}

/** As far as the changes are sound. Throws DamagedBackup if the backup itself is not. */
async function readEnd(
  found: Found,
  given: Given,
  onDamage: (damage: DamagedBackup) => void,
): Promise<Facts> {
  const { key, repository, path, signal, moment } = given
  const unpackUntil = (untilMs?: number) =>
    unpack(found, { key, repository, path, signal, untilMs })
  try {
    await unpackUntil().catch((error: unknown) => {
      if (!(error instanceof DamagedChanges)) throw error
      onDamage(error)
      return unpackUntil(error.soundUntilMs)
    })
    return await readFacts(path, moment)
  } finally {
    rmSync(path, { force: true })
  }
}
