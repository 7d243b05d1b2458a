/** The requests of sellers as messages of the products group, and its replies as answers. */
import { assert } from '../../../common/assert.ts'
import { AppError } from '../../../common/errors.ts'
import { detailsIn } from '../../../common/item-details.ts'
import { pictureHashIn } from '../../../common/pictures.ts'
import type { Edit, ItemReply__Output } from '../../../db-products/api.ts'
import type { Reply } from '../../../platform/http/operation.ts'
import { invalid } from '../../../platform/http/route.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { conditions, etagOf, given, ownItemBody } from '../../../roles/server/wire.ts'
import type { ItemEdit, ItemRequest } from '../../api/item-requests.ts'

export function newItemMessage(item: ItemRequest) {
  const { name, category, price, quantity, sku = '', handle = '', countId = '' } = item
  return {
    name,
    category,
    price,
    quantity,
    sku,
    handle,
    countId,
    keywords: [...item.keywords],
    condition: conditions[item.condition],
    details: detailsIn(item),
    options: [...(item.options ?? [])],
    ...(item.isDraft && { isDraft: true }),
    ...(item.imported && { imported: given(item.imported) }),
  }
}

export function editMessage(itemId: string, edit: ItemEdit): Edit {
  const { name, category, price, sku, handle, count, keywords, options, pictures } = edit
  return given({
    itemId,
    name,
    category,
    price,
    sku,
    handle,
    isDraft: edit.isDraft,
    count: count && given(count),
    condition: edit.condition && conditions[edit.condition],
    details: detailsIn(edit),
    keywords: keywords && { values: [...keywords] },
    options: options && { values: [...options] },
    pictures: pictures && { values: pictures.map(pictureHashIn) },
  })
}

export function itemReply({ item, replayed }: ItemReply__Output): Reply<ItemBody> {
  assert(item !== null, 'the group returns the changed item')
  return { body: ownItemBody(item), headers: { ETag: etagOf(item) }, replayed }
}

/** A field that the group refuses is reported like one that the server refuses. */
export function refuseField(error: unknown): never {
  const { path, problem } = error instanceof AppError ? error.details : {}
  if (typeof path !== 'string' || typeof problem !== 'string') throw error
  throw invalid([{ path, message: problem }])
}
