/** The office's links to other pages. */
import { z } from 'zod'
import { serverOperationsOf } from './visit.ts'

const define = serverOperationsOf('Overview and mail')

export const links = define({
  route: 'GET /v1/links',
  summary: 'Tell the address of the cluster page',
  answer: z.object({
    clusterPage: z
      .string()
      .nullable()
      .meta({ description: 'With its key. Null: this office does not know it.' }),
  }),
  run: async (_call, _fields, { clusterPage, request }) => ({
    clusterPage: clusterPage(request) ?? null,
  }),
})
