/** The tables of what the operator has set. The large values stand apart from those that are polled. */
import { defineTable, jsonb, nullable, type RowOf } from '../../platform/postgres/tables/tables.ts'

export const theOne = { one: true } as const

/** Whatever is empty has its default. */
export const settings = defineTable({
  name: 'state.settings',
  key: ['one'],
  columns: {
    one: 'boolean',
    name: 'text',
    colour: 'text',
    categories: jsonb<readonly { readonly id: number; readonly name: string }[]>(),
    sellers_need_approval: 'boolean',
    logo_hash: 'text',
    /** In the order in which they were added. */
    pages: jsonb<readonly { readonly slug: string; readonly title: string }[]>(),
    /** Null until it is set, so that stored results stay as in older versions. */
    sellers_need_setup: nullable('boolean'),
  },
})

export type SettingsRow = RowOf<typeof settings>

/** At most one row. */
export const logos = defineTable({
  name: 'state.logos',
  key: ['hash'],
  columns: { hash: 'text', type: 'text', bytes: 'bytea' },
})

export const legalPages = defineTable({
  name: 'state.legal_pages',
  key: ['slug'],
  columns: { slug: 'text', title: 'text', text: 'text' },
})
