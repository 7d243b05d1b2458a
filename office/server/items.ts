/** The routes about items, and about what buyers have reported. */
import * as operations from '../api/operations/items.ts'
import { dismissReports, hideItem, unhideItem } from '../work/hiding.ts'
import { getItem, listItems, listReports } from '../work/items.ts'
import type { Routes } from './routes.ts'

export function addItemRoutes(route: Routes): void {
  route(operations.listItems, (call, { query }) => listItems(call, query))
  route(operations.getItem, (call, { params }) => getItem(call, params.id))
  route(operations.hideItem, (call, { params, body }) => hideItem(call, params.id, body))
  route(operations.unhideItem, (call, { params, body }) => unhideItem(call, params.id, body))
  route(operations.listReports, (call, { query }) => listReports(call, query))
  route(operations.dismissReports, (call, { params, body }) =>
    dismissReports(call, params.id, body),
  )
}
