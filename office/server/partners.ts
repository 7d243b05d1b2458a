/** The routes about the consortium. consortium/views.ts describes their answers. */
import { z } from 'zod'
import { marketplaceNamePattern, monthPattern } from '../../common/trades.ts'
import { formatPartner, nameRule, type Partner } from '../../consortium/config.ts'
import { readOverview } from '../../consortium/operator.ts'
import { paidMonth, partnerPayment } from '../api/money/requests.ts'
import { getStatement, recordPartnerPayment } from '../work/money/statements.ts'
import * as work from '../work/partners.ts'
import type { Routes } from './routes.ts'

/** What only whoever has the cluster's directory can do. */
export type OwnPlace = {
  /** What a partner needs to know of us, if we have this name. */
  ownEntry(name: string): Partner
  /** Called when a partner has come to trust our key, so the secret must not get lost. */
  keepOwnKey(): void
}

const name = z.string().regex(marketplaceNamePattern, { error: `must have ${nameRule}` })
const ofPartner = z.strictObject({ name })
const change = z.strictObject({ urls: z.array(z.string()), key: z.string(), units: z.string() })
const named = z.looseObject({ name: z.string() })
const payment = z.object({
  id: z.string(),
  amount: z.int().meta({ description: 'What we have paid. Negative: what we have got.' }),
  reference: z.string(),
  recordedAt: z.iso.datetime(),
})
const freed = z.object({ purchases: z.int(), units: z.int(), unconfirmed: z.array(z.string()) })

export function addPartnerRoutes(route: Routes, own: OwnPlace): void {
  addViews(route, own)
  addJoining(route, own)
  addEndings(route)
}

function addViews(route: Routes, own: OwnPlace): void {
  route(
    {
      method: 'get',
      path: '/v1/partners',
      id: 'listPartners',
      summary: 'List the partners, with what is owed this month',
      answer: named.extend({ month: z.string(), partners: z.array(named) }),
    },
    async ({ office }) => readOverview(await office.home()),
  )
  route(
    {
      method: 'get',
      path: '/v1/partners/{name}/statements/{month}',
      id: 'getStatement',
      summary: "Compare our list of a month's trades with the partner's",
      params: ofPartner.extend({
        month: z.string().regex(monthPattern, { error: 'must be a month such as 2026-03' }),
      }),
      answer: z.looseObject({ partner: z.string(), month: z.string() }),
    },
    async (call, { params }) => ({
      ...(await getStatement(call, params)),
      // The page does not show the whole list.
      purchases: [],
    }),
  )
  route(
    {
      method: 'post',
      path: '/v1/partners/{name}/statements/{month}/payments',
      id: 'recordPartnerPayment',
      summary: 'Record that money has moved for a statement',
      description: 'The same amount in the other direction corrects a mistake.',
      params: ofPartner.extend(paidMonth.shape),
      body: partnerPayment,
      answer: payment,
      problems: ['ID_TAKEN'],
    },
    (call, { params, body }) => recordPartnerPayment(call, params, body),
  )
  route(
    {
      method: 'get',
      path: '/v1/line',
      id: 'getOwnLine',
      summary: 'Tell the line with which a partner adds this marketplace',
      answer: z.object({ line: z.string().nullable().meta({ description: 'Null: no name yet.' }) }),
    },
    async ({ office }) => {
      const { self } = await office.home()
      return { line: self.name === '' ? null : formatPartner(own.ownEntry(self.name)) }
    },
  )
}

function addJoining(route: Routes, own: OwnPlace): void {
  const shared = { method: 'post', answer: named, problems: ['ILLEGAL_TRANSITION'] } as const
  route(
    {
      ...shared,
      path: '/v1/name',
      id: 'nameMarketplace',
      summary: 'Choose the name by which partners know this marketplace',
      body: ofPartner,
    },
    async (call, { body }) => {
      await work.nameMarketplace(call, body.name)
      return body
    },
  )
  route(
    {
      ...shared,
      path: '/v1/partners',
      id: 'addPartner',
      summary: 'Add a partner by its line',
      body: z.strictObject({ line: z.string() }),
    },
    async (call, { body: { line } }) => {
      const added = await work.addPartner(call, line)
      own.keepOwnKey()
      return added
    },
  )
  route(
    {
      ...shared,
      path: '/v1/partners/{name}/change',
      id: 'changePartner',
      summary: "Change a partner's addresses, key and limit",
      params: ofPartner,
      body: change,
    },
    async (call, { params, body }) => {
      const changed = await work.changePartner(call, params.name, body)
      own.keepOwnKey()
      return changed
    },
  )
  route(
    {
      method: 'post',
      path: '/v1/resume',
      id: 'resumePartners',
      summary: 'Trade again with the partners that a restore has paused',
      answer: z.object({ resumed: z.array(z.string()) }),
    },
    async (call) => ({ resumed: await work.resumePartners(call) }),
  )
}

function addEndings(route: Routes): void {
  const shared = {
    method: 'post',
    params: ofPartner,
    answer: freed,
    problems: ['ILLEGAL_TRANSITION'],
  } as const
  route(
    {
      ...shared,
      path: '/v1/partners/{name}/revoke',
      id: 'revokePartner',
      summary: 'Free the units that a partner holds, if it cannot be reached',
    },
    (call, { params }) => work.revokePartner(call, params.name, { force: false }),
  )
  route(
    {
      ...shared,
      path: '/v1/partners/{name}/remove',
      id: 'removePartner',
      summary: 'Remove a partner, and withdraw its items',
    },
    (call, { params }) => work.removePartner(call, params.name, { force: false }),
  )
}
