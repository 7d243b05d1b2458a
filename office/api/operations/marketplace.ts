/** The office's operations for the overview, finding and mail. */
import { found } from '../bodies.ts'
import * as body from '../marketplace-bodies.ts'
import * as requests from '../requests.ts'
import { operationsOf } from './define.ts'

const define = operationsOf('Overview and mail')

export const overview = define({
  method: 'get',
  path: '/v1/overview',
  id: 'overview',
  summary: 'Show what waits for a decision, and the sales per day',
  query: requests.overview,
  answer: body.overview,
})

export const find = define({
  method: 'get',
  path: '/v1/search',
  id: 'find',
  summary: 'Find accounts, items, a purchase or orders',
  description:
    'By an id, the start of a name, a username or an email address, a pickup code, a tracking ' +
    'number, or the words of an item that is on sale. It finds no account that was erased.',
  query: requests.search,
  answer: found,
})

export const links = define({
  method: 'get',
  path: '/v1/links',
  id: 'links',
  summary: 'Tell the address of the cluster page',
  answer: body.links,
})

export const listDueMails = define({
  method: 'get',
  path: '/v1/mails',
  id: 'listDueMails',
  summary: 'List the emails that have yet to be sent',
  answer: body.dueMails,
})

export const listOutbox = define({
  method: 'get',
  path: '/v1/outbox',
  id: 'listOutbox',
  summary: 'List the emails that no mail server has taken, newest first',
  query: requests.page,
  answer: body.outbox,
})

export const resendMail = define({
  method: 'post',
  path: '/v1/mails',
  id: 'resendMail',
  summary: 'Send an email again that was given up',
  description: "It leaves the outbox, is written anew, and goes to the account's present address.",
  body: requests.resending,
  problems: ['MAIL_NOT_FOUND'],
})
