/** The copy of a picture, sealed like a backup. */
import { buffer } from 'node:stream/consumers'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { NewerData } from '../../../common/newer-data.ts'
import type { PictureCopy } from '../../../office/work/bucket.ts'
import type { MachineKey } from '../../cluster/config/backup-key.ts'
import { DamagedBackup, WrongKey } from '../sealed/encrypted-tar.ts'
import { contentFields, openSealed, sealAs } from '../sealed/envelope.ts'
import type { OperatorKey } from '../sealed/keys.ts'
import type { BackupRepository } from '../repository/repository.ts'
import { lineageOf, type PictureGroup } from './groups.ts'
import { PictureNames } from './names.ts'

export const pictureVersion = 1

/** `sha256` is the picture's hash, by which rows name it. */
export const pictureSchema = z.object(contentFields)

const sealedPicture = {
  format: 'agora sealed picture',
  version: pictureVersion,
  contentName: 'picture',
  schema: pictureSchema,
}

export function sealPicture(bytes: Uint8Array, key: MachineKey): AsyncGenerator<Uint8Array> {
  return sealAs(sealedPicture, bytes, {}, key)
}

/** Verifies that it is the picture with this hash. Rejects if the repository itself fails. */
async function readCopy(
  repository: BackupRepository,
  { name, hash }: { readonly name: string; readonly hash: string },
  key: OperatorKey,
): Promise<PictureCopy> {
  try {
    const source = { name, chunks: repository.read(name) }
    return await openSealed<z.infer<typeof pictureSchema>, PictureCopy>(
      sealedPicture,
      source,
      key,
      async ({ sha256 }, content) =>
        sha256 === hash
          ? { bytes: await buffer(content) }
          : { problem: `${name} was swapped for another picture.` },
    )
  } catch (error) {
    if (error instanceof DamagedBackup || error instanceof WrongKey) {
      return { problem: `${name} is damaged or forged.` }
    }
    if (error instanceof NewerData) return { problem: error.message }
    if (!(error instanceof AppError)) throw error
    if ((await repository.list(name)).some((file) => file.name === name)) throw error
    return { problem: `${name} is missing.` }
  }
}

export type Copies = { readonly repository: BackupRepository; readonly key: OperatorKey }

/** Finds the copies of the marketplace that these groups are of, by their pictures' hashes. */
export async function copiesIn(
  { repository, key }: Copies,
  groups: readonly PictureGroup[],
): Promise<(hash: string) => Promise<PictureCopy>> {
  const names = new PictureNames(key.machineKey, await lineageOf(groups))
  return (hash) => readCopy(repository, { name: names.of(hash), hash }, key)
}
