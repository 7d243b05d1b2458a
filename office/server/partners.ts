/** The routes about the consortium. integrations/consortium/views.ts describes their answers. */
import { formatPartner, type Partner } from '../../integrations/consortium/config.ts'
import { readOverview } from '../../integrations/consortium/operator.ts'
import * as operations from '../api/operations/partners.ts'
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

export function addPartnerRoutes(route: Routes, own: OwnPlace): void {
  addViews(route, own)
  addJoining(route, own)
  addEndings(route)
}

function addViews(route: Routes, own: OwnPlace): void {
  route(operations.listPartners, async ({ office }) => readOverview(await office.home()))
  route(operations.getStatement, async (call, { params }) => ({
    ...(await getStatement(call, params)),
    // The page does not show the whole list.
    purchases: [],
  }))
  route(operations.recordPartnerPayment, (call, { params, body }) =>
    recordPartnerPayment(call, params, body),
  )
  route(operations.getOwnLine, async ({ office }) => {
    const { self } = await office.home()
    return { line: self.name === '' ? null : formatPartner(own.ownEntry(self.name)) }
  })
}

function addJoining(route: Routes, own: OwnPlace): void {
  route(operations.nameMarketplace, async (call, { body }) => {
    await work.nameMarketplace(call, body.name)
    return body
  })
  route(operations.addPartner, async (call, { body: { line } }) => {
    const added = await work.addPartner(call, line)
    own.keepOwnKey()
    return added
  })
  route(operations.changePartner, async (call, { params, body }) => {
    const changed = await work.changePartner(call, params.name, body)
    own.keepOwnKey()
    return changed
  })
  route(operations.resumePartners, (call) => work.resumePartners(call))
}

function addEndings(route: Routes): void {
  route(operations.revokePartner, (call, { params }) =>
    work.revokePartner(call, params.name, { force: false }),
  )
  route(operations.removePartner, (call, { params }) =>
    work.removePartner(call, params.name, { force: false }),
  )
}
