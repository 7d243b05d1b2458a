/** The tables of schema.sql for pictures. An item names its pictures by their hashes. */
import type { PictureType } from '../../common/pictures.ts'
import { defineTable, text } from '../../platform/postgres/tables/tables.ts'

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
