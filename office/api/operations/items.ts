/** The office's operations for items, and what buyers have reported. */
import { page } from '../../../roles/api/bodies.ts'
import { item, itemDetail, itemsChanged, report, reportsDismissed } from '../bodies.ts'
import * as requests from '../requests.ts'
import { operationsOf } from './define.ts'

const define = operationsOf('Items and reports')

export const listItems = define({
  method: 'get',
  path: '/v1/items',
  id: 'listItems',
  summary: 'List items, also hidden ones, newest first',
  query: requests.items,
  answer: page(item),
})

const ofItem = { params: requests.itemKey, problems: ['ITEM_NOT_FOUND'] } as const

export const getItem = define({
  ...ofItem,
  method: 'get',
  path: '/v1/items/{id}',
  id: 'getItem',
  summary: 'Show an item, with its seller, variants and reports',
  answer: itemDetail,
})

export const hideItem = define({
  ...ofItem,
  method: 'post',
  path: '/v1/items/{id}/hide',
  id: 'hideItem',
  summary: 'Take an item off sale, and close its reports. Its seller sees the reason',
  body: requests.hiding,
  answer: itemsChanged,
})

export const unhideItem = define({
  ...ofItem,
  method: 'post',
  path: '/v1/items/{id}/unhide',
  id: 'unhideItem',
  summary: 'Bring a hidden item back',
  body: requests.unhiding,
  answer: itemsChanged,
})

export const listReports = define({
  method: 'get',
  path: '/v1/reports',
  id: 'listReports',
  summary: 'List the open reports, oldest first',
  query: requests.reports,
  answer: page(report),
})

export const dismissReports = define({
  ...ofItem,
  method: 'post',
  path: '/v1/items/{id}/dismiss-reports',
  id: 'dismissReports',
  summary: 'Close the reports of an item, and leave it on sale',
  body: requests.withNote,
  answer: reportsDismissed,
})
