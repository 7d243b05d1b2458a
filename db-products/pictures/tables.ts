/** The tables of schema.sql for pictures. An item names its pictures by their hashes. */
import type { PictureType } from '../../common/pictures.ts'
import {
  defineTable,
  jsonb,
  nullable,
  type RowOf,
  text,
} from '../../platform/postgres/tables/tables.ts'

export const pictures = defineTable({
  name: 'state.pictures',
  key: ['hash'],
  columns: { hash: 'text', type: text<PictureType>(), bytes: 'bytea' },
  isReadOnce: true,
})

export const pictureUses = defineTable({
  name: 'state.picture_uses',
  key: ['hash'],
  columns: { hash: 'text', size_bytes: 'integer', items: 'bigint' },
})

// The pruner reads the next two in this order, so neither may come from a cache.

/** A picture that is in use has a row either here or in `pictures`. */
export const pictureObjects = defineTable({
  name: 'state.picture_objects',
  key: ['hash'],
  columns: { hash: 'text', type: text<PictureType>(), generation: 'text' },
  isReadOnce: true,
})

/** Objects that were in use until then. Backups may still name them. */
export const releasedObjects = defineTable({
  name: 'state.released_objects',
  key: ['hash', 'generation'],
  columns: { hash: 'text', generation: 'text', released_at_ms: 'bigint' },
  isReadOnce: true,
})

/** See generations.ts. It has no row until the group first uses a bucket. */
export const pictureGeneration = defineTable({
  name: 'state.picture_generation',
  key: ['one'],
  columns: {
    one: 'boolean',
    /** Random. Null after a restore, until the next upload. */
    owner: nullable('text'),
    number: 'bigint',
    /** The owners before a restore. They may still be running. */
    inherited: jsonb<readonly string[]>(),
    /** Those that the operator has declared gone. */
    taken_over: jsonb<readonly string[]>(),
  },
})

export type GenerationRow = RowOf<typeof pictureGeneration>

/** See history.ts. */
export const pictureHistory = defineTable({
  name: 'state.picture_history',
  key: ['hash'],
  columns: {
    hash: 'text',
    generation: 'text',
    /** The number of its last upload. 0: it has come into the bucket in another way, or earlier. */
    upload: 'bigint',
    /** Its stamp: no backup with a higher serial names it. Null while it is in use. */
    unused_after: nullable('bigint'),
  },
  isReadOnce: true,
})

/** See leftovers.ts. The places go from 1 to the counter `leftover_pictures`. */
export const leftoverPictures = defineTable({
  name: 'state.leftover_pictures',
  key: ['place'],
  columns: { place: 'bigint', hashes: jsonb<readonly string[]>() },
  isReadOnce: true,
})
