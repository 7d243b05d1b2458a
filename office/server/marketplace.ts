/** The routes about the marketplace as a whole: the overview, finding, mail and the settings. */
import { found } from '../api/bodies.ts'
import * as body from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import { find } from '../work/find.ts'
import { listDueMails, listOutbox } from '../work/mails.ts'
import { overview } from '../work/overview.ts'
import * as work from '../work/settings.ts'
import type { Routes } from './routes.ts'

export const LOGO_PATH = '/v1/settings/logo'
export const PAGES_PATH = '/v1/settings/pages/'

export function addOverviewRoutes(route: Routes, clusterPage: () => string | undefined): void {
  route(
    {
      method: 'get',
      path: '/v1/overview',
      id: 'overview',
      summary: 'Show what waits for a decision, and the sales per day',
      query: requests.overview,
      answer: body.overview,
    },
    (call, { query }) => overview(call, query),
  )
  route(
    {
      method: 'get',
      path: '/v1/search',
      id: 'find',
      summary: 'Find accounts, items, a purchase or an order',
      description:
        'By an id, the start of a username, a confirmed e-mail address, or the words of an item ' +
        'that is on sale.',
      query: requests.search,
      answer: found,
    },
    (call, { query }) => find(call, query.text),
  )
  route(
    {
      method: 'get',
      path: '/v1/links',
      id: 'links',
      summary: 'Tell the address of the cluster page',
      answer: body.links,
    },
    async () => ({ clusterPage: clusterPage() ?? null }),
  )
  route(
    {
      method: 'get',
      path: '/v1/mails',
      id: 'listDueMails',
      summary: 'List the mails that have yet to be sent',
      answer: body.dueMails,
    },
    listDueMails,
  )
  route(
    {
      method: 'get',
      path: '/v1/outbox',
      id: 'listOutbox',
      summary: 'List the mails that no mail server has taken, newest first',
      query: requests.page,
      answer: body.outbox,
    },
    (call, { query }) => listOutbox(call, query),
  )
}

export function addSettingsRoutes(route: Routes): void {
  const all = { path: '/v1/settings', answer: body.settings } as const
  route({ ...all, method: 'get', id: 'getSettings', summary: 'Show them' }, work.getSettings)
  route(
    {
      ...all,
      method: 'patch',
      id: 'changeSettings',
      summary: 'Change those that are given. All servers follow within seconds',
      body: requests.settings,
    },
    (call, input) => work.changeSettings(call, input.body),
  )
  const logo = { ...all, path: LOGO_PATH } as const
  route(
    {
      ...logo,
      method: 'put',
      id: 'setLogo',
      summary: 'Set the logo',
      description: 'The body may also be the file itself, with a Content-Type such as image/png.',
      body: requests.logo,
    },
    (call, input) => work.setLogo(call, input.body.base64),
  )
  route(
    { ...logo, method: 'delete', id: 'removeLogo', summary: 'Remove the logo' },
    work.removeLogo,
  )
  const page = {
    ...all,
    path: `${PAGES_PATH}{slug}`,
    params: requests.legalPageKey,
    problems: ['PAGE_NOT_FOUND'],
  } as const
  route(
    { ...page, method: 'get', id: 'getLegalPage', summary: 'Show a page', answer: body.legalPage },
    (call, { params }) => work.getLegalPage(call, params.slug),
  )
  route(
    {
      ...page,
      method: 'put',
      id: 'setLegalPage',
      summary: 'Add or replace a legal page, such as the terms',
      body: requests.legalPage,
      problems: ['QUANTITY_LIMIT'],
    },
    (call, input) => work.setLegalPage(call, input.params.slug, input.body),
  )
  route(
    { ...page, method: 'delete', id: 'removeLegalPage', summary: 'Remove a legal page' },
    (call, { params }) => work.removeLegalPage(call, params.slug),
  )
}
