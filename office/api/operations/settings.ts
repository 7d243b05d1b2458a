/** The office's operations for the settings, the logo, the front page and the legal pages. */
import * as body from '../marketplace-bodies.ts'
import * as requests from '../requests.ts'
import { operationsOf } from './define.ts'

const define = operationsOf('Settings')

const ofSettings = { path: '/v1/settings', answer: body.settings } as const

export const getSettings = define({
  ...ofSettings,
  method: 'get',
  id: 'getSettings',
  summary: 'Show them',
})

export const changeSettings = define({
  ...ofSettings,
  method: 'patch',
  id: 'changeSettings',
  summary: 'Change those that are given. All servers follow within seconds',
  body: requests.settings,
})

const logo = { ...ofSettings, path: '/v1/settings/logo' } as const

export const setLogo = define({
  ...logo,
  method: 'put',
  id: 'setLogo',
  summary: 'Set the logo',
  description: 'The body may also be the file itself, with a Content-Type such as image/png.',
  body: requests.logo,
})

export const removeLogo = define({
  ...logo,
  method: 'delete',
  id: 'removeLogo',
  summary: 'Remove the logo',
})

export const changeFrontPage = define({
  ...ofSettings,
  path: '/v1/settings/front',
  method: 'patch',
  id: 'changeFrontPage',
  summary: 'Change what the front page of the shop says above the items',
  body: requests.frontPage,
})

const page = {
  ...ofSettings,
  path: '/v1/settings/pages/{slug}',
  params: requests.legalPageKey,
  problems: ['PAGE_NOT_FOUND'],
} as const

export const getLegalPage = define({
  ...page,
  method: 'get',
  id: 'getLegalPage',
  summary: 'Show a page',
  answer: body.legalPage,
})

export const setLegalPage = define({
  ...page,
  method: 'put',
  id: 'setLegalPage',
  summary: 'Add or replace a legal page, such as the terms',
  body: requests.legalPage,
  problems: ['QUANTITY_LIMIT'],
})

export const removeLegalPage = define({
  ...page,
  method: 'delete',
  id: 'removeLegalPage',
  summary: 'Remove a legal page',
})
