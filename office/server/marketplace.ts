/** The routes about the marketplace as a whole: the overview, finding and mail. */
import type { Request } from 'express'
import * as operations from '../api/operations/marketplace.ts'
import { find } from '../work/find.ts'
import { markApplicants } from '../work/look-alikes.ts'
import { listDueMails, listOutbox, resendMail } from '../work/mails.ts'
import { overview } from '../work/overview.ts'
import type { Routes } from './routes.ts'

export function addOverviewRoutes(
  route: Routes,
  clusterPage: (request: Request) => string | undefined,
): void {
  route(operations.overview, (call, { query }) => overview(call, query))
  route(operations.find, async (call, { query }) => {
    const found = await find(call, query.text)
    return { ...found, accounts: await markApplicants(call, found.accounts) }
  })
  route(operations.links, async (_call, { request }) => ({
    clusterPage: clusterPage(request) ?? null,
  }))
  route(operations.listDueMails, listDueMails)
  route(operations.listOutbox, (call, { query }) => listOutbox(call, query))
  route(operations.resendMail, (call, { body }) => resendMail(call, body))
}
