/** The office's operations for the consortium. Its commands are in operations/cli/consortium/. */
import { z } from 'zod'
import { marketplaceNamePattern, monthPattern } from '../../common/trades.ts'
import { formatPartner, nameRule } from '../../integrations/consortium/config.ts'
import { readOverview } from '../../integrations/consortium/operator.ts'
import type { Overview, PaidStatement } from '../../integrations/consortium/views.ts'
import { month } from '../../seller/api/money-fields.ts'
import { partnerPayment } from '../api/money/requests.ts'
import { bookPartnerPayment, readPaidStatement } from '../work/money/statements.ts'
import * as work from '../work/partners.ts'
import { serverOperationsOf } from './visit.ts'

const define = serverOperationsOf('Consortium')

/** The document names only some of its fields. integrations/consortium/views.ts describes them all. */
const view = <View>(known: z.ZodObject): z.ZodType<View> => known as unknown as z.ZodType<View>

const named = z.looseObject({ name: z.string() })

export const listPartners = define({
  route: 'GET /v1/partners',
  summary: 'List the partners, with what is owed this month',
  answer: view<Overview>(named.extend({ month: z.string(), partners: z.array(named) })),
  run: async ({ office }) => readOverview(await office.home()),
})

const name = z.string().regex(marketplaceNamePattern, { error: `must have ${nameRule}` })

const ofPartner = z.strictObject({ name })

export const getStatement = define({
  route: 'GET /v1/partners/{name}/statements/{month}',
  summary: "Compare our list of a month's trades with the partner's",
  params: ofPartner.extend({
    month: z.string().regex(monthPattern, { error: 'must be a month such as 2026-03' }),
  }),
  answer: view<PaidStatement>(z.looseObject({ partner: z.string(), month: z.string() })),
  // The page does not show the whole list.
  run: async (call, key) => ({ ...(await readPaidStatement(call, key)), purchases: [] }),
})

export const recordPartnerPayment = define({
  route: 'POST /v1/partners/{name}/statements/{month}/payments',
  summary: 'Record that money has moved for a statement',
  description: 'The same amount in the other direction corrects a mistake.',
  params: ofPartner.extend({ month }),
  body: partnerPayment,
  answer: z.object({
    id: z.string(),
    amount: z.int().meta({ description: 'What we have paid. Negative: what we have got.' }),
    reference: z.string(),
    recordedAt: z.iso.datetime(),
  }),
  problems: ['ID_TAKEN', 'PAYOUT_REFUSED'],
  run: bookPartnerPayment,
})

export const getOwnLine = define({
  route: 'GET /v1/line',
  summary: 'Tell the line with which a partner adds this marketplace',
  answer: z.object({ line: z.string().nullable().meta({ description: 'Null: no name yet.' }) }),
  async run({ office }, _, { ownEntry }) {
    const { self } = await office.home()
    return { line: self.name === '' ? null : formatPartner(ownEntry(self.name)) }
  },
})

export const nameMarketplace = define({
  route: 'POST /v1/name',
  summary: 'Choose the name by which partners know this marketplace',
  body: ofPartner,
  answer: named,
  problems: ['ILLEGAL_TRANSITION'],
  async run(call, fields) {
    await work.nameMarketplace(call, fields.name)
    return fields
  },
})

export const addPartner = define({
  route: 'POST /v1/partners',
  summary: 'Add a partner by its line',
  body: z.strictObject({ line: z.string() }),
  answer: named,
  problems: ['ILLEGAL_TRANSITION'],
  async run(call, { line }, { keepOwnKey }) {
    const added = await work.addPartner(call, line)
    keepOwnKey()
    return added
  },
})

export const changePartner = define({
  route: 'POST /v1/partners/{name}/change',
  summary: "Change a partner's addresses, key and limits",
  params: ofPartner,
  body: z.strictObject({
    urls: z.array(z.string()),
    key: z.string(),
    units: z.string(),
    debt: z
      .string()
      .meta({ description: 'How much it may owe us. Default: as before.', examples: ['2500.00'] })
      .optional(),
  }),
  answer: named,
  problems: ['ILLEGAL_TRANSITION'],
  async run(call, { name, ...change }, { keepOwnKey }) {
    const changed = await work.changePartner(call, name, change)
    keepOwnKey()
    return changed
  },
})

export const resumePartners = define({
  route: 'POST /v1/resume',
  summary: 'Trade again with the partners that a restore has paused',
  answer: z.object({
    resumed: z.array(z.string()),
    settled: z.array(z.object({ purchaseId: z.string(), steps: z.array(z.string()) })),
    unread: z.array(z.object({ name: z.string(), problem: z.string() })),
  }),
  run: (call) => work.resumePartners(call),
})

const anyEnding = {
  params: ofPartner,
  answer: z.object({ purchases: z.int(), units: z.int(), unconfirmed: z.array(z.string()) }),
  problems: ['ILLEGAL_TRANSITION'],
} as const

export const revokePartner = define({
  ...anyEnding,
  route: 'POST /v1/partners/{name}/revoke',
  summary: 'Free the units that a partner holds, if it cannot be reached',
  run: (call, { name }) => work.revokePartner(call, name, { force: false }),
})

export const removePartner = define({
  ...anyEnding,
  route: 'POST /v1/partners/{name}/remove',
  summary: 'Remove a partner, and withdraw its items',
  run: (call, { name }) => work.removePartner(call, name, { force: false }),
})
