/** The tables of what the operator has set. The large values stand apart from those that are polled. */
import { defineTable } from '../../platform/postgres/tables/tables.ts'

/** Whatever is empty has its default. */
export type SettingsRow = {
  one: boolean
  name: string
  colour: string
  categories: readonly { readonly id: number; readonly name: string }[]
  sellers_need_approval: boolean
  logo_hash: string
  /** In the order in which they were added. */
  pages: readonly { readonly slug: string; readonly title: string }[]
}

export const theOne = { one: true } as const

export const settings = defineTable<SettingsRow>()({
  name: 'state.settings',
  key: ['one'],
  columns: {
    one: 'boolean',
    name: 'text',
    colour: 'text',
    categories: 'jsonb',
    sellers_need_approval: 'boolean',
    logo_hash: 'text',
    pages: 'jsonb',
  },
})

/** At most one row. */
export const logos = defineTable<{ hash: string; type: string; bytes: Uint8Array }>()({
  name: 'state.logos',
  key: ['hash'],
  columns: { hash: 'text', type: 'text', bytes: 'bytea' },
})

export const legalPages = defineTable<{ slug: string; title: string; text: string }>()({
  name: 'state.legal_pages',
  key: ['slug'],
  columns: { slug: 'text', title: 'text', text: 'text' },
})
