/** Gives a backup its place among the pieces, and begins a new stream with it if none can go on. */
import { AppError } from '../../../common/errors.ts'
import type { Head } from '../../../replication/state-machine/cut.ts'
import { backupsAmong, listPieces } from '../repository/names.ts'
import type { BackupRepository } from '../repository/repository.ts'
import { type Parts, type Survey, unlessUpgrading } from './parts.ts'

/** After so long without a piece, the entries of the clock are not worth keeping and sending. */
const QUIET_MAX_MS = 86_400_000

export type Destination = { readonly repository: BackupRepository; readonly marketplace: string }

export type Place = {
  readonly serial: number
  /** If the backup must do without the mock: the position from which the changes have its ledger. */
  readonly withoutLedgerAt?: number | undefined
  /** If the backup begins a stream. It is for beginStream(). */
  readonly head?: Omit<Head, 'file' | 'atMs'>
}

/** Call it before the backup's snapshots. Rejects with an AppError. */
export async function placeOfBackup(parts: Parts, destination: Destination): Promise<Place> {
  const highest = await highestSerialIn(destination)
  const survey = await surveyAgainst(highest, parts).catch(unlessUpgrading)
  if (survey === undefined) return { serial: highest + 1 }
  const { serial, positions, ledgerMark } = await parts.cut()
  const isStale = survey.waitedMs === 0 && Date.now() - (survey.head?.atMs ?? 0) > QUIET_MAX_MS
  const withoutLedgerAt = survey.lacksLedger ? positions.ledger : undefined
  if (survey.canGoOn && !isStale) return { serial, withoutLedgerAt }
  const machine = survey.head?.machine ?? ''
  const head = { stream: serial, serial, positions, ledgerMark, machine, isBroken: false }
  return { serial, withoutLedgerAt, head }
}

/** Call it once the backup is stored. Resolves with a sentence if the groups have not heard of it. */
export async function beginStream(parts: Parts, head: Omit<Head, 'atMs'>): Promise<string[]> {
  try {
    await parts.survey()
    await parts.cut({ head: { ...head, atMs: Date.now() } })
    return []
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    return [`The backup is stored, but no changes can follow it yet. ${error.message}`]
  }
}

/** 0: the repository has nothing of this marketplace. */
export async function highestSerialIn({ repository, marketplace }: Destination): Promise<number> {
  const backups = backupsAmong(await repository.list())
  const { serial = 0 } = backups.find((one) => one.marketplace === marketplace) ?? {}
  return (await listPieces(repository, marketplace, serial)).at(-1)?.serial ?? serial
}

/**
 * Like `parts.survey()`, but first ends the stream if the repository has a serial that the groups
 * never gave out. Then their data was rolled back, and the repository has another history at the
 * same positions.
 */
export async function surveyAgainst(highestSerial: number, parts: Parts): Promise<Survey> {
  const survey = await parts.survey()
  if (highestSerial <= survey.number) return survey
  await parts.cut({ above: highestSerial, head: broken(survey) })
  return await parts.survey()
}

/** The groups must remember it, because an older copy of one may catch up with the head's position. */
export function broken({ head }: Survey): Head | undefined {
  return head && { ...head, isBroken: true }
}
