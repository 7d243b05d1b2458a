/** The REST operations for what the marketplace says about itself, to both roles. */
import { z } from 'zod'
import { slugPattern } from '../../common/office/settings.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import { category } from '../api/bodies.ts'
import { legalPage, marketplace, outages } from '../api/marketplace-bodies.ts'

export const listCategories = defineOperation({
  method: 'get',
  path: '/v1/categories',
  id: 'listCategories',
  tag: 'Items',
  summary: 'List the categories that have a name. Items can also have other numbers',
  replies: {
    200: { description: 'By number', schema: z.object({ items: z.array(category) }) },
  },
})

export const showMarketplace = defineOperation({
  method: 'get',
  path: '/v1/marketplace',
  id: 'showMarketplace',
  tag: 'Marketplace',
  summary: "Show the marketplace's name, colour and logo, and list its legal pages",
  replies: { 200: { description: 'As the operator has set them', schema: marketplace } },
})

const slug = z
  .string()
  .regex(slugPattern, { error: 'must be the name of a page, such as terms' })
  .meta({ examples: ['terms'] })

export const showLegalPage = defineOperation({
  method: 'get',
  path: '/v1/marketplace/pages/{slug}',
  id: 'showLegalPage',
  tag: 'Marketplace',
  summary: 'Show a legal page, such as the terms',
  params: z.strictObject({ slug }),
  replies: { 200: { description: 'The page', schema: legalPage } },
  problems: ['PAGE_NOT_FOUND'],
})

export const listOutages = defineOperation({
  method: 'get',
  path: '/v1/outages',
  id: 'listOutages',
  tag: 'Marketplace',
  summary: 'List the groups that are known to have no majority',
  description: 'Requests that need one of them get 503 at once, with `outage: true`.',
  replies: { 200: { description: 'As this server sees it', schema: outages } },
})
