/** The names of backups in a store. Several marketplaces may share one, so each name has an id. */

export type StoredFile = { readonly name: string; readonly sizeBytes: number }

export type StoredBackup = StoredFile & {
  /** 12 hexadecimal digits. A restored marketplace has a new one. */
  readonly marketplace: string
  readonly takenAtMs: number
}

const pattern = /^agora-(\d{4}-\d\d-\d\dT\d\d)-(\d\d)-(\d\d\.\d{3}Z)-([0-9a-f]{12})\.tar\.age$/

/** `takenAt` is in ISO 8601. Some file systems allow no colon. */
export function backupName(marketplace: string, takenAt: string): string {
  return `agora-${takenAt.replaceAll(':', '-')}-${marketplace}.tar.age`
}

/** Newest first, and without the files that have other names. */
export function backupsAmong(files: readonly StoredFile[]): StoredBackup[] {
  return files
    .flatMap((file) => {
      const [, hour, minute, rest, marketplace = ''] = pattern.exec(file.name) ?? []
      const takenAtMs = Date.parse(`${hour}:${minute}:${rest}`)
      return marketplace === '' || Number.isNaN(takenAtMs)
        ? []
        : { ...file, marketplace, takenAtMs }
    })
    .sort((a, b) => b.takenAtMs - a.takenAtMs)
}
