/**
 * The names of backups and pieces in a repository. Several marketplaces may share one, so each name
 * has an id. Within a marketplace, serials give the order, whatever a clock has said (decision 82).
 */

export type StoredFile = { readonly name: string; readonly sizeBytes: number }

export type StoredBackup = StoredFile & {
  /** 12 hexadecimal digits. A restored marketplace has a new one. */
  readonly marketplace: string
  readonly takenAtMs: number
  /** Of the cut just before it. A backup of 0.5.0 has 0, and no pieces follow it. */
  readonly serial: number
  /** No earlier backup can be rolled forward to this one. */
  readonly beginsStream: boolean
}

export type StoredPiece = StoredFile & { readonly serial: number }

const SERIAL_DIGITS = 15
const backupPattern =
  /^agora-(\d{4}-\d\d-\d\dT\d\d)-(\d\d)-(\d\d\.\d{3}Z)-([0-9a-f]{12})(?:-([1-9]\d{0,14})(-first)?)?\.tar\.age$/
const piecePattern = /^changes-([0-9a-f]{12})-(\d{15})\.tar\.age$/

/** `takenAt` is in ISO 8601. Some file systems allow no colon. */
export function backupName(
  marketplace: string,
  takenAt: string,
  serial = 0,
  { beginsStream = false } = {},
): string {
  const order = serial === 0 ? '' : `-${serial}${beginsStream ? '-first' : ''}`
  return `agora-${takenAt.replaceAll(':', '-')}-${marketplace}${order}.tar.age`
}

/**
 * Without the files that have other names. The highest serial comes first, and of equal ones the
 * latest time. That order means nothing between two marketplaces.
 */
export function backupsAmong(files: readonly StoredFile[]): StoredBackup[] {
  return files
    .flatMap((file) => {
      const [, hour, minute, rest, marketplace, serial = 0, mark] =
        backupPattern.exec(file.name) ?? []
      const takenAtMs = Date.parse(`${hour}:${minute}:${rest}`)
      if (marketplace === undefined || Number.isNaN(takenAtMs)) return []
      const beginsStream = mark !== undefined
      return { ...file, marketplace, takenAtMs, serial: Number(serial), beginsStream }
    })
    .sort((a, b) => b.serial - a.serial || b.takenAtMs - a.takenAtMs)
}

/** It is not `agora-`, so that a listing of the backups never pages through pieces. */
export function piecesPrefix(marketplace: string): string {
  return `changes-${marketplace}-`
}

/** The names of a marketplace's pieces sort like their serials. */
export function pieceName(marketplace: string, serial: number): string {
  return `${piecesPrefix(marketplace)}${String(serial).padStart(SERIAL_DIGITS, '0')}.tar.age`
}

/** Undefined: it is not the name of a piece of this marketplace. */
export function serialOfPiece(marketplace: string, name: string): number | undefined {
  const [, owner, serial] = piecePattern.exec(name) ?? []
  return owner === marketplace ? Number(serial) : undefined
}

/** The pieces with a serial above `afterSerial`, oldest first. Rejects like `repository.list()`. */
export async function listPieces(
  repository: { list(prefix: string, after: string): Promise<StoredFile[]> },
  marketplace: string,
  afterSerial: number,
): Promise<StoredPiece[]> {
  const files = await repository.list(
    piecesPrefix(marketplace),
    pieceName(marketplace, afterSerial),
  )
  return files
    .flatMap((file) => {
      const serial = serialOfPiece(marketplace, file.name)
      return serial === undefined ? [] : { ...file, serial }
    })
    .sort((a, b) => a.serial - b.serial)
}
