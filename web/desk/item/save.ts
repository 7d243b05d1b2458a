/** Saves the edit page. Each request holds only for the version that the one before it has left. */
import type { Currency } from '../../../common/money.ts'
import type { ItemVersion, SellerClient } from '../../../seller/api.ts'
import { type Draft, type DraftPicture, draftOf, editBetween } from './draft.ts'
import { atSku } from './put-up.ts'

type Client = Pick<SellerClient, 'editItem' | 'addPicture' | 'changeUnits'>

/**
 * Resolves with the version that it has left. VERSION_MISMATCH if the item is no longer `seen`.
 * After a failure, a part may be saved.
 */
export async function save(
  seller: Client,
  seen: ItemVersion,
  draft: Draft,
  currency: Currency,
): Promise<ItemVersion> {
  const { id, quantity } = seen.item
  const before = draftOf(seen.item, currency)
  const kept = draft.pictures.filter((picture) => typeof picture === 'string')
  // Pictures are removed first, to make room for the new ones.
  const edit = {
    ...editBetween(before, draft, currency),
    ...(kept.join() !== before.pictures.join() && { pictures: kept }),
  }
  const edited =
    Object.keys(edit).length === 0
      ? seen
      : await seller.editItem(id, edit, { ifMatch: seen.etag }).catch(atSku)
  const pictured = await withNewPictures(seller, edited, draft.pictures)
  // As a difference, so that units which are sold while the seller types are not sold twice.
  const change = Number(draft.quantity) - quantity
  return change === 0 ? pictured : await seller.changeUnits(id, change, { ifMatch: pictured.etag })
}

async function withNewPictures(
  seller: Client,
  version: ItemVersion,
  wanted: readonly DraftPicture[],
): Promise<ItemVersion> {
  const { id } = version.item
  const pictures: string[] = []
  let now = version
  for (const picture of wanted) {
    if (typeof picture === 'string') pictures.push(picture)
    else {
      const had = now.item.pictures ?? []
      now = await seller.addPicture(id, picture.base64, { ifMatch: now.etag })
      // None, if the item had this picture already.
      pictures.push(...(now.item.pictures ?? []).filter((path) => !had.includes(path)))
    }
  }
  const isInOrder = pictures.join() === (now.item.pictures ?? []).join()
  return isInOrder ? now : await seller.editItem(id, { pictures }, { ifMatch: now.etag })
}
