/** The tables of schema.sql for pictures. An item names its pictures by their hashes. */
import type { PictureType } from '../../common/pictures.ts'
import { defineTable } from '../../platform/postgres/tables/tables.ts'

export type PictureRow = { hash: string; type: PictureType; bytes: Uint8Array }

export const pictures = defineTable<PictureRow>()({
  name: 'state.pictures',
  key: ['hash'],
  columns: { hash: 'text', type: 'text', bytes: 'bytea' },
  isReadOnce: true,
})

export const pictureUses = defineTable<{ hash: string; size_bytes: number; items: number }>()({
  name: 'state.picture_uses',
  key: ['hash'],
  columns: { hash: 'text', size_bytes: 'integer', items: 'bigint' },
})
