/** The routes about items, and about what buyers have reported. */
import { page } from '../../roles/api/bodies.ts'
import { item, itemDetail, itemsChanged, report, reportsDismissed } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { dismissReports, hideItem, unhideItem } from '../work/hiding.ts'
import { getItem, listItems, listReports } from '../work/items.ts'
import type { Routes } from './routes.ts'

const ofItem = { params: requests.itemKey, problems: ['ITEM_NOT_FOUND'] } as const

export function addItemRoutes(route: Routes): void {
  route(
    {
      method: 'get',
      path: '/v1/items',
      id: 'listItems',
      summary: 'List items, also hidden ones, newest first',
      query: requests.items,
      answer: page(item),
    },
    (call, { query }) => listItems(call, query),
  )
  route(
    {
      ...ofItem,
      method: 'get',
      path: '/v1/items/{id}',
      id: 'getItem',
      summary: 'Show an item, with its seller, variants and reports',
      answer: itemDetail,
    },
    (call, { params }) => getItem(call, params.id),
  )
  route(
    {
      ...ofItem,
      method: 'post',
      path: '/v1/items/{id}/hide',
      id: 'hideItem',
      summary: 'Take an item off sale, and close its reports. Its seller sees the reason',
      body: requests.hiding,
      answer: itemsChanged,
    },
    (call, { params, body }) => hideItem(call, params.id, body),
  )
  route(
    {
      ...ofItem,
      method: 'post',
      path: '/v1/items/{id}/unhide',
      id: 'unhideItem',
      summary: 'Bring a hidden item back',
      body: requests.unhiding,
      answer: itemsChanged,
    },
    (call, { params, body }) => unhideItem(call, params.id, body),
  )
  route(
    {
      method: 'get',
      path: '/v1/reports',
      id: 'listReports',
      summary: 'List the open reports, oldest first',
      query: requests.reports,
      answer: page(report),
    },
    (call, { query }) => listReports(call, query),
  )
  route(
    {
      ...ofItem,
      method: 'post',
      path: '/v1/items/{id}/dismiss-reports',
      id: 'dismissReports',
      summary: 'Close the reports of an item, and leave it on sale',
      body: requests.withNote,
      answer: reportsDismissed,
    },
    (call, { params, body }) => dismissReports(call, params.id, body),
  )
}
