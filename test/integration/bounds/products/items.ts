/** Items: variants × description, items × stores, and all items of a seller. */
import { createHash } from 'node:crypto'
import {
  HANDLE_LENGTH_MAX,
  itemLimits,
  OPTION_LENGTH_MAX,
  OPTIONS_MAX,
  PICTURES_MAX,
  VARIANTS_MAX,
} from '../../../../common/listings.ts'
import { photo } from '../../../../common/metadata/photo.fixture.ts'
import { REASON_LENGTH_MAX } from '../../../../common/office/standing.ts'
import { PICTURE_MAX_BYTES } from '../../../../common/pictures.ts'
import { storeLimits } from '../../../../common/stores.ts'
import { LINES_MAX } from '../../../../db-products/fields.ts'
import { LISTED_MAX } from '../../../../db-products/items/listings.ts'
import { OBJECTS_AT_ONCE } from '../../../../db-products/pictures/bucket-calls.ts'
import { pictureHistory, releasedObjects } from '../../../../db-products/pictures/tables.ts'
import { bytes, letters, text, times, usd } from '../values.ts'
import {
  addDetails,
  details,
  handOut,
  idOf,
  keywords,
  newItem,
  purchaseOf,
  putUp,
  sellerId,
  story,
} from './goods.ts'

const optionNames = times(OPTIONS_MAX, () => text(OPTION_LENGTH_MAX))
/** The options take the rest of a variant's name. */
const listingName = () => text(itemLimits.itemNameMax - OPTIONS_MAX * (OPTION_LENGTH_MAX + 3))

const variantOf = (handle: string) => ({
  ...newItem(),
  name: listingName(),
  handle,
  options: optionNames.map((name) => ({ name, value: text(OPTION_LENGTH_MAX) })),
})

/** All that the variants share. */
const editOf = (serial: number) => ({
  itemId: idOf(serial),
  name: listingName(),
  price: usd(99),
  keywords: { values: keywords() },
  details: details(),
})

const seller = { sellerId, picturesMaxBytes: 0 }
const own = { ...seller, itemId: idOf(1), ifVersion: 0 }

export const listingStory = story({
  name: 'a listing of the most variants, in the most stores',
  commands: [
    ...['createItem', 'editItem', 'changePrice', 'changeUnits'],
    ...['setPicture', 'addPicture', 'replacePicture', 'removePicture', 'setItemHidden'],
    ...['cleanPicture', 'endPicturePage'],
  ] as const,
  async run(group) {
    const handle = text(HANDLE_LENGTH_MAX)
    const items = times(VARIANTS_MAX - 1, () => variantOf(handle))
    await group.prepare('createItems', { sellerId, items })
    const upload = (size: number) => ({
      ...own,
      picture: { type: 'image/png', bytes: bytes(size) },
    })
    await group.prepare('addPicture', ...times(PICTURES_MAX - 1, () => upload(100)))
    await group.prepare('editItem', { ...own, edit: editOf(1) })
    await group.check('small', 'createItem', { sellerId, ...variantOf(handle) })
    await handOut(group, { stores: storeLimits.stores, shelves: VARIANTS_MAX, online: 1 })

    await group.check('large', 'addPicture', upload(PICTURE_MAX_BYTES))
    const first = upload(PICTURE_MAX_BYTES)
    await group.check('large', 'setPicture', first)
    const hash = createHash('sha256').update(first.picture.bytes).digest('hex')
    await group.check('large', 'replacePicture', { ...upload(PICTURE_MAX_BYTES), hash })
    const old = { type: 'image/jpeg', bytes: Buffer.concat([await photo()], PICTURE_MAX_BYTES) }
    await group.prepare('setPicture', { ...own, picture: old })
    await group.check('large', 'cleanPicture', { owner: idOf(1), ...old })
    await group.check('small', 'endPicturePage', { after: 0, next: 0 })
    await group.check('medium', 'changePrice', { ...own, price: usd(98) })
    await group.check('large', 'editItem', { ...own, edit: editOf(1) })
    await group.checkTime('medium', 1_000, 'SELECT FROM state.shelves WHERE position = 1')
    await group.check('small', 'changeUnits', { ...own, change: 1 })
    const hiding = { itemId: idOf(1), isHidden: true, reason: text(REASON_LENGTH_MAX) }
    await group.check('small', 'setItemHidden', hiding)
    await group.check('large', 'removePicture', own)
  },
})

export const bucketStory = story({
  name: 'pictures that move into a bucket',
  commands: ['openPictureGeneration', 'movePictures', 'forgetPictures', 'agePictureHistory'],
  async run(group) {
    const type = 'image/png'
    const own = (serial: number) => ({ ...seller, itemId: idOf(serial), ifVersion: 0 })
    const files = times(OBJECTS_AT_ONCE, () => bytes(PICTURE_MAX_BYTES))
    await group.prepare('createItems', { sellerId, items: files.map(() => newItem()) })
    const uploads = files.map((bytes, place) => ({ ...own(place + 1), picture: { type, bytes } }))
    await group.prepare('addPicture', ...uploads)
    const opening = { raises: true, takesOver: true }
    const opened = await group.check<object>('small', 'openPictureGeneration', opening)
    const hashes = files.map((file) => createHash('sha256').update(file).digest('hex'))
    const pictures = hashes.map((hash) => ({ hash, type }))
    await group.check('medium', 'movePictures', { ...opened, pictures })

    await group.prepare('agePictureHistory', { serial: 1, oldestSerial: 0 })
    await group.prepare('removePicture', own(1))
    await group.copyRow(pictureHistory, 250, { hash: "lpad(n::text, 64, '0')" })
    const aging = { serial: 2, oldestSerial: 3 }
    await group.checkSteps<{ isDone: boolean }>(
      'medium',
      'agePictureHistory',
      aging,
      ({ isDone }) => (isDone ? undefined : aging),
    )
    await group.copyRow(releasedObjects, 250, { hash: "lpad(n::text, 64, '0')" })
    const request = { unusedSinceMs: group.nowMs }
    await group.checkSteps<{ isDone: boolean }>(
      'medium',
      'forgetPictures',
      request,
      ({ isDone }) => (isDone ? undefined : request),
    )
  },
})

export const galleryStory = story({
  name: 'a thousand items that give up the most pictures',
  commands: ['editItems', 'removeItems'],
  async run(group) {
    await putUp(group, 2 * LISTED_MAX)
    await group.prepare('openPictureGeneration', { raises: false, takesOver: false })
    await group.prepare('agePictureHistory', { serial: 1, oldestSerial: 0 })
    await group.alter(`
      UPDATE state.items SET pictures = (
        SELECT jsonb_agg(lpad((serial * ${PICTURES_MAX} + n)::text, 64, '0'))
        FROM generate_series(1, ${PICTURES_MAX}) AS n);
      INSERT INTO state.picture_uses SELECT jsonb_array_elements_text(pictures), 1, 1 FROM state.items;
      INSERT INTO state.picture_objects SELECT hash, 'image/png', 'old' FROM state.picture_uses;
      UPDATE state.sellers SET picture_bytes = (SELECT count(*) FROM state.picture_uses)`)
    const edits = times(LISTED_MAX, (serial) => ({
      itemId: idOf(serial),
      pictures: { values: [] },
    }))
    await group.check('large', 'editItems', { ...seller, edits })
    const itemIds = times(LISTED_MAX, (serial) => idOf(LISTED_MAX + serial))
    await group.check('large', 'removeItems', { sellerId, itemIds })
    await group.checkTime('medium', 1_000, 'SELECT FROM state.picture_uses LIMIT 1')
  },
})

export const batchStory = story({
  name: 'a thousand items in one command',
  commands: ['createItems', 'editItems', 'bookSale', 'removeItems'],
  async run(group) {
    const handles = times(LISTED_MAX / VARIANTS_MAX, () => letters(8))
    const sized = (size: number) => [{ name: 'Size', value: String(size) }]
    const firsts = handles.map((handle) => ({
      ...variantOf(handle),
      details: details(),
      options: sized(0),
    }))
    await group.prepare('createItems', { sellerId, items: firsts })
    // Each is small, and takes the texts of its listing.
    const joining = handles.flatMap((handle) =>
      times(VARIANTS_MAX - 1, (number) => ({
        ...newItem(),
        name: 'Shoe',
        keywords: [],
        handle,
        options: sized(number),
      })),
    )
    await group.check('huge', 'createItems', { sellerId, items: joining })
    // The feed stores a description that a listing shares only once.
    await addDetails(group)
    const edits = times(LISTED_MAX, (serial) => ({ itemId: idOf(serial), price: usd(99) }))
    await group.check('huge', 'editItems', { ...seller, edits })

    // The shape of a reservation allows more lines than any server sends.
    await group.check('huge', 'bookSale', purchaseOf(LINES_MAX))
    await group.check('huge', 'removeItems', { sellerId, itemIds: times(LISTED_MAX, idOf) })
  },
})
