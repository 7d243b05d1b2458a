/** The routes about the accounts of sellers and buyers. */
import * as operations from '../api/operations/accounts.ts'
import { listAccounts, recoverAccount } from '../work/accounts.ts'
import { getAccount } from '../work/find.ts'
import { acceptName, listLookAlikes, markApplicants } from '../work/look-alikes.ts'
import * as work from '../work/standing.ts'
import type { Routes } from './routes.ts'

export function addAccountRoutes(route: Routes): void {
  route(operations.listAccounts, async (call, { query }) => {
    const page = await listAccounts(call, query)
    return { ...page, items: await markApplicants(call, page.items) }
  })
  route(operations.getAccount, async (call, { params }) => {
    const detail = await getAccount(call, params)
    const [account = detail.account] = await markApplicants(call, [detail.account])
    return { ...detail, account }
  })
  route(operations.suspendAccount, (call, { params, body }) =>
    work.suspendAccount(call, params, body),
  )
  route(operations.reinstateAccount, (call, { params, body }) =>
    work.reinstateAccount(call, params, body),
  )
  route(operations.approveAccount, (call, { params, body }) =>
    work.approveAccount(call, params, body),
  )
  route(operations.refuseAccount, (call, { params, body }) =>
    work.refuseAccount(call, params, body),
  )
  route(operations.recoverAccount, (call, { params, body }) => recoverAccount(call, params, body))
  route(operations.deleteAccount, (call, { params, body }) =>
    work.deleteAccount(call, params, body),
  )
  route(operations.setTier, (call, { params, body }) => work.setTier(call, params.id, body))
  route(operations.listLookAlikes, (call, { query }) => listLookAlikes(call, query))
  route(operations.acceptName, (call, { params, body }) => acceptName(call, params.id, body))
}
