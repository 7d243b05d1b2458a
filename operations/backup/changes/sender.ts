/**
 * Takes a cut when something has changed, and stores what lies between the head and its cuts as a
 * piece. The groups and the repository have all that another sender needs to go on.
 */
import { createWriteStream } from 'node:fs'
import { rm, stat } from 'node:fs/promises'
import { pipeline } from 'node:stream/promises'
import { createGzip } from 'node:zlib'
import type { Positions } from '../../../common/positions.ts'
import type { Head } from '../../../replication/state-machine/cut.ts'
import type { BackupsConfig } from '../../cluster/config/backups.ts'
import { pieceName } from '../repository/names.ts'
import type { Parts, Survey, TakenCut } from './parts.ts'
import { sealPiece } from './piece.ts'
import { broken, type Destination, highestSerialIn, surveyAgainst } from './stream.ts'

/** After an outage of the repository, a failed upload costs no more than two minutes of trade. */
const CUTS_PER_PIECE = 60
/** Beyond this, a new cut replaces the last. */
const CUTS_MAX = 10_000
/** How often it makes sure, before a piece, that the repository still has the earlier ones. */
const CHECK_EVERY_MS = 30_000

export type SenderOptions = Destination &
  Pick<BackupsConfig, 'key' | 'changesMs'> & {
    /** The name of this machine's note. */
    readonly machine: string
    /** From 0 to 1, and different on each machine, so that they do not all step in at once. */
    readonly hesitation: number
    /** For the content of a piece, which is not encrypted yet. */
    readonly workPath: string
  }

export type Look = Survey & {
  /** No other machine sends the changes, or it has fallen behind. */
  readonly isOwnTurn: boolean
}

/** Methods reject with an AppError, or the error of the file system. */
export class Sender {
  readonly #options: SenderOptions
  /** After the head, oldest first. */
  #cuts: TakenCut[] = []
  /** The highest serial that the repository had at the start. */
  #highest: number | undefined
  /** The serial of the head, as last seen. */
  #seen = 0
  /** Undefined unless this machine is to send what follows it. */
  #head: Head | undefined
  /** The file of the head at the last check of the repository. */
  #checked: { readonly file: string; readonly atMs: number } | undefined

  constructor(options: SenderOptions) {
    this.#options = options
  }

  get marketplace(): string {
    return this.#options.marketplace
  }

  /** Whether cuts wait for send(). */
  get isWaiting(): boolean {
    return this.#cuts.length > 0
  }

  get hasReadRepository(): boolean {
    return this.#highest !== undefined
  }

  /** Call it once before look(), whose cuts would hide that the groups were rolled back. */
  async readRepository(): Promise<void> {
    this.#highest = await highestSerialIn(this.#options)
  }

  /** Takes a cut if it is this machine's turn, and something has changed since the last. */
  async look(parts: Parts): Promise<Look> {
    const { machine, changesMs, hesitation } = this.#options
    const survey = await this.#survey(parts)
    const { head, changedAt, waitedMs } = survey
    const isOthers = head !== undefined && head.machine !== '' && head.machine !== machine
    const isOwnTurn = !isOthers || waitedMs > changesMs * (1 + hesitation / 2)
    this.#head = survey.canGoOn && isOwnTurn ? head : undefined
    const { serial = Infinity } = this.#head ?? {}
    // Payments that are not stored yet cannot be fetched from a mock that is down.
    const isReadable = ({ positions }: TakenCut): boolean =>
      !survey.lacksLedger || positions.ledger === changedAt.ledger
    this.#cuts = this.#cuts.filter((cut) => cut.serial > serial && isReadable(cut))
    const last = this.#cuts.at(-1) ?? this.#head
    if (last !== undefined && isBeyond(changedAt, last.positions)) {
      const cut = await parts.cut()
      if (this.#cuts.length >= CUTS_MAX) this.#cuts.pop()
      this.#cuts.push(cut)
    }
    return { ...survey, isOwnTurn }
  }

  /** Stores the oldest cuts of those that wait. */
  async send(parts: Parts, signal: AbortSignal): Promise<void> {
    const { repository, marketplace, key, machine, workPath } = this.#options
    const cuts = this.#cuts.slice(0, CUTS_PER_PIECE)
    const [head, last] = [this.#head, cuts.at(-1)]
    if (head === undefined || last === undefined) return
    if (!(await this.#isInRepository(head))) {
      this.#cuts = []
      await parts.cut({ head: { ...head, isBroken: true } })
      return
    }
    const { stream, serial: previous, positions: from } = head
    const { serial, positions, ledgerMark } = last
    const name = pieceName(marketplace, serial)
    const about = {
      ...{ marketplace, serial, stream, previous, from },
      cuts: cuts.map((cut) => ({ atMs: cut.atMs, positions: cut.positions })),
    }
    try {
      const file = createWriteStream(workPath, { mode: 0o600 })
      await pipeline(parts.lines(from, positions), createGzip(), file, { signal })
      const { size } = await stat(workPath)
      await repository.write(name, sealPiece(workPath, about, key), size)
    } finally {
      await rm(workPath, { force: true })
    }
    const moved = { ...head, serial, file: name, positions, ledgerMark, machine, atMs: Date.now() }
    await parts.cut({ head: moved })
    this.#head = moved
    this.#seen = serial
    this.#cuts = this.#cuts.slice(cuts.length)
  }

  /** False if the repository was emptied, or another disk has taken its place. */
  async #isInRepository(head: Head): Promise<boolean> {
    const { file = head.file, atMs = -Infinity } = this.#checked ?? {}
    if (performance.now() - atMs < CHECK_EVERY_MS) return true
    // The head's own file proves nothing, because it may have been written after the disks changed.
    const isThere = (await this.#options.repository.list(file)).length > 0
    this.#checked = isThere ? { file: head.file, atMs: performance.now() } : undefined
    return isThere
  }

  async #survey(parts: Parts): Promise<Survey> {
    const survey = await surveyAgainst(this.#highest ?? 0, parts)
    const { serial = 0, isBroken = true } = survey.head ?? {}
    const hasGoneBack = serial < this.#seen
    const mustEnd = !isBroken && (hasGoneBack || !survey.canGoOn)
    if (mustEnd) await parts.cut({ head: broken(survey), above: this.#seen })
    this.#seen = serial
    return mustEnd ? { ...survey, canGoOn: false } : survey
  }
}

function isBeyond(positions: Positions, reached: Positions): boolean {
  return Object.entries(positions).some(([part, position]) => position > (reached[part] ?? 0))
}
