/** What the copies of pictures need from the products groups. */
import { pagesOf } from '../../../common/pages.ts'
import type { NeededPicture__Output, ProductGroup } from '../../../db-products/api.ts'
import { withDeadline } from '../../cluster/office/calls.ts'
import type { Lineage } from './names.ts'

export type PictureGroup = Pick<
  ProductGroup,
  | 'getBinding'
  | 'getPictureHistory'
  | 'agePictureHistory'
  | 'listPictureUploads'
  | 'listNeededPictures'
  | 'readPictureObject'
>

/** A picture that is in use, or that a kept backup may name, and the group that says so. */
export type Needed = NeededPicture__Output & { readonly group: PictureGroup }

/** All groups have the same, but one that was added later lacks the former ids. */
export function lineageOf([first]: readonly PictureGroup[]): Promise<Lineage> {
  return (first as PictureGroup).getBinding({ context: {} }, withDeadline())
}

/** Those of the bucket that are in use. */
export async function countPictures(groups: readonly PictureGroup[]): Promise<number> {
  const ask = (group: PictureGroup) => group.getPictureHistory({ context: {} }, withDeadline())
  return (await Promise.all(groups.map(ask))).reduce((sum, { objects }) => sum + objects, 0)
}

/** In pages. `prefix`: the first digits of their hashes. Several groups may have the same picture. */
export async function* neededPictures(
  groups: readonly PictureGroup[],
  prefix = '',
): AsyncGenerator<Needed[]> {
  for (const group of groups) {
    const pages = pagesOf((cursor) =>
      group.listNeededPictures({ context: {}, prefix, cursor }, withDeadline()),
    )
    for await (const { pictures } of pages) yield pictures.map((one) => ({ ...one, group }))
  }
}
