/** The REST operations for what the marketplace says about itself, to both roles. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { slugPattern } from '../../common/office/settings.ts'
import { category } from '../api/bodies.ts'
import { legalPage, marketplace } from '../api/marketplace-bodies.ts'
import type { RoleServer } from '../server/add-operations.ts'
import { type CurrentSettings, type KeptSettings, SETTINGS_READ_MS } from '../server/settings.ts'
import { operationsOf } from './define.ts'

const define = operationsOf<RoleServer>('Marketplace')

export const listCategories = define({
  route: 'GET /v1/categories',
  tag: 'Items',
  summary: 'List the categories that have a name. Items can also have other numbers',
  replies: {
    200: { description: 'By number', schema: z.object({ items: z.array(category) }) },
  },
  async run({ deadline }, { settings }) {
    const { categoryNames } = await (deadline.older ? settings.read(deadline) : known(settings))
    const items = Object.entries(categoryNames).map(([id, name]) => ({ id: Number(id), name }))
    return { body: { items } }
  },
})

/** It waits longer than a page: with old names, an import would sort items wrongly. */
async function known(settings: KeptSettings): Promise<CurrentSettings> {
  const current = await settings.current(SETTINGS_READ_MS)
  if (!settings.areKnown()) throw new AppError('UNAVAILABLE')
  return current
}

export const showMarketplace = define({
  route: 'GET /v1/marketplace',
  summary: "Show the marketplace's name, colour and logo, and list its legal pages",
  replies: { 200: { description: 'As the operator has set them', schema: marketplace } },
  async run({ deadline }, { settings }) {
    const reading = deadline.older ? settings.read(deadline) : settings.current()
    const { categoryNames: _, front: __, ...body } = await reading
    return { body }
  },
})

const slug = z
  .string()
  .regex(slugPattern, { error: 'must be the name of a page, such as terms' })
  .meta({ examples: ['terms'] })

export const showLegalPage = define({
  route: 'GET /v1/marketplace/pages/{slug}',
  summary: 'Show a legal page, such as the terms',
  params: z.strictObject({ slug }),
  replies: { 200: { description: 'The page', schema: legalPage } },
  problems: ['PAGE_NOT_FOUND'],
  async run({ params, deadline }, { groups }) {
    const { slug, title, text } = await groups.customers.getLegalPage(
      { context: {}, ...params },
      { deadline },
    )
    return { body: { slug, title, text } }
  },
})
