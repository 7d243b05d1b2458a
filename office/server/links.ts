/** The office's links to other pages. */
import * as body from '../api/marketplace-bodies.ts'
import { serverOperationsOf } from './visit.ts'

const define = serverOperationsOf('Overview and mail')

export const links = define({
  route: 'GET /v1/links',
  summary: 'Tell the address of the cluster page',
  answer: body.links,
  run: async (_call, _fields, { clusterPage, request }) => ({
    clusterPage: clusterPage(request) ?? null,
  }),
})
