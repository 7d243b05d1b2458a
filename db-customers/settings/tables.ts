/** The tables of what the operator has set. The large values stand apart from those that are polled. */
import { defineTable, jsonb, nullable, type RowOf } from '../../platform/postgres/tables/tables.ts'

export const theOne = { one: true } as const

export type StoredFrontPage = {
  readonly headline: string
  readonly text: string
  readonly pictureHash: string
  readonly hidesSellWithUs: boolean
}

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
    /** Likewise. */
    front_page: nullable(jsonb<StoredFrontPage>()),
  },
})

export type SettingsRow = RowOf<typeof settings>

/** The logo and the picture of the front page. They share a row if they are the same. */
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
