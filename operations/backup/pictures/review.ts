/**
 * Finds out from the names of the backups which copies of pictures must stay. It goes by serials, and
 * by no clock. While nothing changes, it writes nothing, neither to the repository nor to a group.
 */
import { Readable } from 'node:stream'
import { newWrite, withDeadline } from '../../cluster/office/calls.ts'
import { backupsAmong, type StoredFile } from '../repository/names.ts'
import type { BackupRepository } from '../repository/repository.ts'
import type { PictureGroup } from './groups.ts'
import type { PictureNames } from './names.ts'

type Reviewing = {
  readonly groups: readonly PictureGroup[]
  readonly repository: BackupRepository
  readonly names: PictureNames
  readonly marketplace: string
  /** Those whose names begin with `agora-`. */
  readonly files: readonly StoredFile[]
  /** The highest serial that a backup may have which has begun by now. */
  readonly latestSerial: () => number
  /** Called if the repository may lack copies, or have too many. */
  readonly needsComparison: () => void
}

/**
 * `alone`: the groups know all that a backup in the repository may name, so other copies may be
 * deleted. `shared`: it has backups of the family that they do not know. `no backup`: nothing was
 * done.
 */
export type Standing = 'alone' | 'shared' | 'no backup'

const markerText = Buffer.from('Backups of Agora need the files whose names begin with picture-.\n')

export async function review(reviewing: Reviewing): Promise<Standing> {
  const { groups, marketplace, files } = reviewing
  const own = backupsAmong(files).filter((one) => one.marketplace === marketplace)
  const [newest, oldest] = [own.at(0), own.at(-1)]
  if (newest === undefined || oldest === undefined) return 'no backup'
  const serials = {
    latest: () => Math.max(1, newest.serial, reviewing.latestSerial()),
    oldest: oldest.serial,
  }
  for (const group of groups) await age(group, serials, reviewing)
  return (await isAlone(reviewing, serials)) ? 'alone' : 'shared'
}

/** Of the latest cut, and of the oldest backup. */
type Serials = { readonly latest: () => number; readonly oldest: number }

/** Lets the group forget the pictures that no backup names. */
async function age(
  group: PictureGroup,
  { latest, oldest }: Serials,
  { needsComparison }: Reviewing,
): Promise<void> {
  const history = await group.getPictureHistory({ context: {} }, withDeadline())
  const { lastUpload, lowestStamp, hasUnstamped } = history
  const changesNeeds = lastUpload === 0 || (lowestStamp > 0 && lowestStamp < oldest)
  if (changesNeeds) needsComparison()
  for (let isDone = !changesNeeds && !hasUnstamped; !isDone;) {
    const request = { context: newWrite(), serial: latest(), oldestSerial: oldest }
    isDone = (await group.agePictureHistory(request, withDeadline())).isDone
  }
}

/**
 * Whether all backups that name the family's copies are of this marketplace and era. It writes the
 * marketplace's marker, and deletes the others once their backups are gone.
 */
async function isAlone(
  { repository, names, marketplace, files, needsComparison }: Reviewing,
  { latest, oldest }: Serials,
): Promise<boolean> {
  const markers = names.markersAmong(files)
  const ofMarketplace = markers.filter((one) => one.marketplace === marketplace)
  const highest = Math.max(0, ...ofMarketplace.map(({ serial }) => serial))
  let own = ofMarketplace.find(({ era, serial }) => era === names.era && serial === highest)
  if (own === undefined) {
    // The repository is new or was emptied, or this era has just begun.
    needsComparison()
    own = names.marker(marketplace, Math.max(highest + 1, latest()))
    await repository.write(own.name, Readable.from([markerText]), markerText.length)
  }
  const { name: ownName, serial: sinceSerial } = own
  const withBackups = new Set(backupsAmong(files).map((one) => one.marketplace))
  const others = markers.filter(({ name }) => name !== ownName)
  const ended = others.filter((one) =>
    one.marketplace === marketplace ? oldest > sinceSerial : !withBackups.has(one.marketplace),
  )
  for (const { name } of ended) {
    // A marker that stays does no harm, and is tried again.
    await repository.remove(name).then(needsComparison, () => undefined)
  }
  return ended.length === others.length
}
