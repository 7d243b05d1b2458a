/** Moves pictures into the bucket, checks it and prunes it: step by step, in each products group. */
import { randomUUID } from 'node:crypto'
import { AppError } from '../../common/errors.ts'
import { picturePath } from '../../common/pictures.ts'
import { counted } from '../../common/plural.ts'
import type { LostPicture__Output } from '../../db-products/api.ts'
import { type BucketStatus, untilChecked } from '../../platform/s3/check.ts'
import type { ProductGroup } from '../../roles/server/groups.ts'
import { withAuditLog } from './audit-log.ts'
import type { OfficeCall } from './office.ts'
import { ownItems } from './pictures.ts'
import { inSteps, type Step } from './slow-bucket.ts'

/** All of these commands can be repeated. */
const newWrite = () => ({ requestId: randomUUID(), fingerprint: '', keepForADay: false })

/** `damaged`: the paths of pictures that stay in the rows, because they have wrong bytes there. */
export type Moved = { pictures: number; sizeBytes: number; readonly damaged: string[] }

/** If it is interrupted, the next run goes on with what is left. */
export async function movePictures(
  call: OfficeCall,
  onProgress: (moved: Moved) => void = () => undefined,
): Promise<Moved> {
  const moved: Moved = { pictures: 0, sizeBytes: 0, damaged: [] }
  await withAuditLog(call, { action: 'move pictures', subject: 'items' }, async () => {
    for (const group of call.office.productGroups) {
      await inSteps(async (step) => {
        const { damaged, nextCursor, pictures, sizeBytes } = await moveSome(call, group, step)
        moved.pictures += pictures
        moved.sizeBytes += sizeBytes
        moved.damaged.push(...damaged.map(picturePath))
        onProgress(moved)
        return nextCursor
      })
    }
  })
  return moved
}

/** If a prune ends the generation meanwhile, it copies them again. */
async function moveSome(call: OfficeCall, group: ProductGroup, step: Step) {
  for (;;) {
    const opening = { context: newWrite() }
    const { generation } = await group.openPictureGeneration(opening, call.withDeadline())
    const copied = await group.copyPictures({ ...step, generation }, call.withDeadline())
    const request = { context: newWrite(), generation, pictures: copied.pictures }
    try {
      return { ...copied, ...(await group.movePictures(request, call.withDeadline())) }
    } catch (error) {
      if (!(error instanceof AppError && error.details.generationEnded)) throw error
    }
  }
}

type Lost = Omit<LostPicture__Output, 'hash'> & {
  readonly path: string
  readonly itemIds: string[]
  /** Why its copy in the store of backups is of no use, if that was looked for. */
  readonly copyProblem?: string
}

/** `lost` lacks those that were put back. `putBack` is there if copies were looked for. */
export type Checked = {
  readonly pictures: number
  readonly lost: readonly Lost[]
  readonly putBack?: number
}

/** A picture's copy in the store of backups. `problem` is a sentence that names the file. */
export type PictureCopy =
  | { readonly bytes: Buffer; readonly problem?: undefined }
  | { readonly bytes?: undefined; readonly problem: string }

type Checking = {
  /** Only look for the missing ones. */
  readonly isQuick: boolean
  /** With this, the lost ones are put back. */
  readonly findCopy?: ((hash: string) => Promise<PictureCopy>) | undefined
  readonly onProgress?: (pictures: number) => void
}

/** Finds the pictures that the bucket has lost. */
export async function checkPictures(
  call: OfficeCall,
  { isQuick, findCopy, onProgress }: Checking,
): Promise<Checked> {
  let pictures = 0
  let putBack = 0
  const lost: Lost[] = []
  async function stillLost(group: ProductGroup, { hash, ...about }: LostPicture__Output) {
    const picture: Lost = { path: picturePath(hash), ...about, itemIds: [] }
    if (findCopy === undefined) return [picture]
    const { bytes, problem } = await findCopy(hash)
    if (bytes === undefined) return [{ ...picture, copyProblem: problem }]
    await group.putPictureBack({ context: {}, bytes }, call.withDeadline())
    putBack += 1
    return []
  }
  for (const group of call.office.productGroups) {
    await inSteps(async (step) => {
      const found = await group.checkPictures({ ...step, isQuick }, call.withDeadline())
      lost.push(...(await Promise.all(found.lost.map((one) => stillLost(group, one)))).flat())
      pictures += found.pictures
      onProgress?.(pictures)
      return found.nextCursor
    })
  }
  if (lost.length > 0) await addItems(call, lost)
  return { pictures, lost, ...(findCopy && { putBack }) }
}

async function addItems(call: OfficeCall, lost: readonly Lost[]): Promise<void> {
  const byPath = new Map(lost.map(({ path }) => [path, [] as string[]]))
  for await (const { id, pictures } of ownItems(call)) {
    for (const hash of pictures) byPath.get(picturePath(hash))?.push(id)
  }
  for (const { path, itemIds } of lost) itemIds.push(...(byPath.get(path) ?? []))
}

type Pruning = {
  readonly unusedDays: number
  readonly isDryRun: boolean
  /** Also the objects from before a restore. */
  readonly takesOver: boolean
}

const counts = ['deleted', 'deletedBytes', 'inherited', 'foreign'] as const

/** Numbers of objects: see PicturesPruned in products.proto. */
export type Pruned = Record<(typeof counts)[number], number>

export async function prunePictures(call: OfficeCall, pruning: Pruning): Promise<Pruned> {
  const pruned: Pruned = { deleted: 0, deletedBytes: 0, inherited: 0, foreign: 0 }
  const pruneAll = async (): Promise<void> => {
    for (const group of call.office.productGroups) await pruneGroup(call, group, pruning, pruned)
  }
  const note = `unused for ${pruning.unusedDays} days${pruning.takesOver ? ', taking over' : ''}`
  if (pruning.isDryRun) await pruneAll()
  else await withAuditLog(call, { action: 'prune pictures', subject: 'items', note }, pruneAll)
  return pruned
}

async function pruneGroup(
  call: OfficeCall,
  group: ProductGroup,
  pruning: Pruning,
  pruned: Pruned,
): Promise<void> {
  const { isDryRun, takesOver } = pruning
  if (!isDryRun) {
    const raising = { context: newWrite(), raises: true, takesOver }
    await group.openPictureGeneration(raising, call.withDeadline())
  }
  let unusedSinceMs = Number.POSITIVE_INFINITY
  await inSteps(async (step) => {
    const found = await group.prunePictures({ ...step, ...pruning }, call.withDeadline())
    for (const name of counts) pruned[name] += found[name]
    unusedSinceMs = Math.min(unusedSinceMs, found.unusedSinceMs)
    return found.nextCursor
  })
  for (let isDone = isDryRun; !isDone;) {
    const request = { context: newWrite(), unusedSinceMs }
    isDone = (await group.forgetPictures(request, call.withDeadline())).isDone
  }
}

/**
 * Whether deleted objects still take space, because the bucket keeps their old versions. The
 * replicas have the keys to ask. Null if they may not, or are too old to tell.
 */
export async function bucketKeepsOldVersions(call: OfficeCall): Promise<boolean | null> {
  const answers = await Promise.all(
    call.office.productGroups.map(async (group) => {
      const ask = async (): Promise<{ readonly bucket?: BucketStatus }> =>
        JSON.parse((await group.getStatus({ details: true }, call.withDeadline())).json)
      return (await untilChecked(ask)).bucket?.keepsOldVersions
    }),
  )
  if (answers.includes(true)) return true
  return answers.includes(undefined) ? null : false
}

/** What was put back, a line for each picture that is still lost, and what to do. */
export function describeLosses({ pictures, lost, putBack }: Checked): string[] {
  const lines = lost.flatMap(({ key, problem, itemIds, copyProblem }) => [
    `${problem}  ${key}  ${itemIds.join(', ')}`,
    ...(copyProblem === undefined ? [] : [`  Its copy ${copyProblem}`]),
  ])
  if (putBack) lines.push(`Put ${counted(putBack, 'picture')} back into the bucket.`)
  if (lost.length === 0) return lines
  const upload = 'the sellers of these items upload them again.'
  const advice =
    putBack === undefined
      ? `Put them back from the store of backups with ./agora items check-pictures --key KEYFILE, or let ${upload}`
      : `Let ${upload}`
  return [...lines, `The bucket has lost ${lost.length} of ${pictures} pictures. ${advice}`]
}
