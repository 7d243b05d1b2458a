/** The marketplace's name, colour, logo, front page, categories and legal pages. Servers poll them. */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { AppError, type Outcome, refuse, succeed } from '../../common/errors.ts'
import { CATEGORY_MAX } from '../../common/ids.ts'
import { colourPattern, settingLimits, slugPattern } from '../../common/office/settings.ts'
import { pictureTypes } from '../../common/pictures.ts'
import { isPlainText } from '../../common/unicode.ts'
import { findRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Settings } from '../gen/index.ts'
import { findShopLogo } from '../shops/queries.ts'
import {
  legalPages,
  logos,
  settings,
  type SettingsRow,
  type StoredFrontPage,
  theOne,
} from './tables.ts'

const defaults: SettingsRow = {
  ...theOne,
  name: '',
  colour: '',
  categories: [],
  sellers_need_approval: false,
  logo_hash: '',
  pages: [],
  sellers_need_setup: null,
  front_page: null,
}

const usualFrontPage: StoredFrontPage = {
  headline: '',
  text: '',
  pictureHash: '',
  hidesSellWithUs: false,
}

const categories = z
  .array(
    z.object({ id: integer(0, CATEGORY_MAX), name: field.text(1, settingLimits.categoryName) }),
  )
  .refine((all) => new Set(all.map(({ id }) => id)).size === all.length, {
    error: 'must not name a number twice',
  })

const change = z.object({
  name: field.text(0, settingLimits.name).optional(),
  colour: z.string().regex(colourPattern).or(z.literal('')).optional(),
  categories: z.object({ names: categories }).nullable(),
  sellersNeedApproval: z.boolean().optional(),
})

const logo = z
  .object({
    type: z.enum(pictureTypes),
    bytes: z.instanceof(Buffer).refine(({ length }) => length <= settingLimits.logoBytes, {
      error: `must be at most ${settingLimits.logoBytes} bytes`,
    }),
  })
  .transform(({ type, bytes }) => ({
    hash: createHash('sha256').update(bytes).digest('hex'),
    type,
    base64: bytes.toString('base64'),
  }))

const frontPageChange = z.object({
  headline: field.text(0, settingLimits.headline).optional(),
  text: field.text(0, settingLimits.frontText).optional(),
  sellWithUs: z.boolean().optional(),
  picture: logo.nullable(),
  removesPicture: z.boolean(),
})

const slug = z.string().regex(slugPattern, { error: 'must be a word such as terms' })

const page = z.object({
  slug,
  title: field.text(1, settingLimits.pageTitle),
  text: z
    .string()
    .refine((text) => text.split('\n').every(isPlainText), { error: 'must be plain text' })
    .refine((text) => text !== '' && Buffer.byteLength(text) <= settingLimits.pageBytes, {
      error: `must be 1 to ${settingLimits.pageBytes} bytes`,
    }),
})

export const settingsCalls = {
  getSettings: query({
    callers: ['sellers', 'buyers', 'partners'],
    shape: z.object({}),
    async answer(_, source) {
      const [row = defaults] = await findRows(source, settings, [theOne])
      return settingsMessage(row)
    },
  }),

  changeSettings: command('changeSettings', {
    callers: [],
    shape: change,
    async apply({ name, colour, categories, sellersNeedApproval }, tables) {
      const before = await settingsIn(tables)
      const row = {
        ...before,
        name: name ?? before.name,
        colour: colour ?? before.colour,
        categories: categories?.names.toSorted((a, b) => a.id - b.id) ?? before.categories,
        sellers_need_approval: sellersNeedApproval ?? before.sellers_need_approval,
      }
      return stored(row, tables)
    },
    reply: (message) => message,
  }),

  /** Not a field of `changeSettings`: stored logs have it as a command of its own. */
  requireSetup: command('requireSetup', {
    callers: [],
    shape: z.object({ isRequired: z.boolean() }),
    apply: async ({ isRequired }, tables) =>
      stored({ ...(await settingsIn(tables)), sellers_need_setup: isRequired }, tables),
    reply: (message) => message,
  }),

  setLogo: command('setLogo', {
    callers: [],
    shape: z.object({ logo: logo.nullable() }),
    async apply({ logo }, tables) {
      const before = await settingsIn(tables)
      const hashes = { replaced: before.logo_hash, kept: before.front_page?.pictureHash }
      return stored({ ...before, logo_hash: putPicture(logo, hashes, tables) }, tables)
    },
    reply: (message) => message,
  }),

  changeFrontPage: command('changeFrontPage', {
    callers: [],
    shape: frontPageChange,
    async apply({ headline, text, sellWithUs, picture, removesPicture }, tables) {
      const before = await settingsIn(tables)
      const page = before.front_page ?? usualFrontPage
      const hashes = { replaced: page.pictureHash, kept: before.logo_hash }
      const changed = {
        headline: headline ?? page.headline,
        text: text ?? page.text,
        pictureHash:
          picture || removesPicture ? putPicture(picture, hashes, tables) : page.pictureHash,
        hidesSellWithUs: sellWithUs === undefined ? page.hidesSellWithUs : !sellWithUs,
      }
      return stored({ ...before, front_page: changed }, tables)
    },
    reply: (message) => message,
  }),

  getLogo: query({
    callers: ['sellers', 'buyers'],
    refusals: ['PAGE_NOT_FOUND'],
    shape: z.object({ hash: field.ascii(1, 64), viewerId: z.number().optional() }),
    async answer({ hash, viewerId }, source) {
      const [own] = await findRows(source, logos, [{ hash }])
      const found = own ?? (await findShopLogo(source, hash, viewerId))
      if (!found) throw new AppError('PAGE_NOT_FOUND', { message: 'There is no such logo' })
      return { type: found.type, bytes: found.bytes }
    },
  }),

  setLegalPage: command('setLegalPage', {
    callers: [],
    refusals: ['QUANTITY_LIMIT'],
    shape: z.object({ page }),
    async apply({ page }, tables) {
      const before = await settingsIn(tables)
      const listed = { slug: page.slug, title: page.title }
      const place = before.pages.findIndex((one) => one.slug === page.slug)
      const pages = place < 0 ? [...before.pages, listed] : before.pages.with(place, listed)
      if (pages.length > settingLimits.pages) {
        const message = `There can be at most ${settingLimits.pages} pages`
        return refuse('QUANTITY_LIMIT', { message })
      }
      tables.put(legalPages, page)
      return stored({ ...before, pages }, tables)
    },
    reply: (message) => message,
  }),

  removeLegalPage: command('removeLegalPage', {
    callers: [],
    refusals: ['PAGE_NOT_FOUND'],
    shape: z.object({ slug }),
    async apply({ slug }, tables) {
      const before = await settingsIn(tables)
      const pages = before.pages.filter((one) => one.slug !== slug)
      if (pages.length === before.pages.length) return refuse('PAGE_NOT_FOUND')
      tables.remove(legalPages, { slug })
      return stored({ ...before, pages }, tables)
    },
    reply: (message) => message,
  }),

  getLegalPage: query({
    callers: ['sellers', 'buyers'],
    refusals: ['PAGE_NOT_FOUND'],
    shape: z.object({ slug }),
    async answer(key, source) {
      const [found] = await findRows(source, legalPages, [key])
      if (found === undefined) throw new AppError('PAGE_NOT_FOUND')
      return found
    },
  }),
}

export async function settingsIn(tables: TableSession): Promise<SettingsRow> {
  return (await tables.get(settings, theOne)) ?? defaults
}

/** Returns its hash, or an empty one for none. `kept`: the other picture of the settings. */
function putPicture(
  picture: z.output<typeof logo> | null,
  { replaced, kept }: { readonly replaced: string; readonly kept: string | undefined },
  tables: TableSession,
): string {
  if (replaced !== '' && replaced !== kept) tables.remove(logos, { hash: replaced })
  if (picture === null) return ''
  const { hash, type, base64 } = picture
  tables.put(logos, { hash, type, bytes: Buffer.from(base64, 'base64') })
  return hash
}

function stored(row: SettingsRow, tables: TableSession): Outcome<Settings> {
  tables.put(settings, row)
  return succeed(settingsMessage(row))
}

function settingsMessage(row: SettingsRow): Settings {
  return {
    name: row.name,
    colour: row.colour,
    categories: [...row.categories],
    sellersNeedApproval: row.sellers_need_approval,
    logoHash: row.logo_hash,
    pages: row.pages.map((one) => ({ ...one, text: '' })),
    ...(row.sellers_need_setup !== null && { sellersNeedSetup: row.sellers_need_setup }),
    ...(row.front_page !== null && { frontPage: row.front_page }),
  }
}
