import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { shopConfig } from '../../config.ts'
import * as download from '../../operations/download.ts'
import { fakeGroups, goodSession } from '../../testing/fake-groups.ts'
import { roleOptions, serveInTest, testConfig } from '../../testing/role.ts'
import { TOKEN } from '../../testing/serve.ts'
import { addOperations, roleServer } from '../add-operations.ts'
import { listPart, pagedEntries } from './download.ts'

const LONG = 'x'.repeat(100_000)

/** `pageAt` gives the entries of each page, and undefined after the last. */
async function serverWith(pageAt: (index: number) => readonly string[] | undefined) {
  const groups = fakeGroups({
    ...goodSession(),
    getContacts: async () => ({ contacts: [] }),
    listSessions: async () => ({ sessions: [], nextCursor: '' }),
  })
  const options = roleOptions('SELLER', groups, testConfig(shopConfig))
  const read = async ({ cursor }: { readonly cursor: string }) => {
    const entries = pageAt(Number(cursor))
    return { entries: entries ?? [], nextCursor: entries ? String(Number(cursor) + 1) : '' }
  }
  const words = listPart(z.string(), () => pagedEntries(read, ({ entries }) => entries))
  const { http, url } = await serveInTest('seller', options.config, (api) =>
    addOperations(api, { ...roleServer(options), dataParts: { words } }, [download]),
  )
  /** Reads nothing of the body. */
  async function begin(): Promise<IncomingMessage> {
    const headers = { authorization: `Bearer ${TOKEN}` }
    return (await once(get(`${url}/v1/me/data`, { headers }), 'response'))[0]
  }
  return { download: () => http.get('/v1/me/data'), begin }
}

it('joins the pages into one JSON file', async () => {
  const pages = [[], ['a', '"b"'], [LONG], [], ['c']]
  const { data, headers } = await (await serverWith((index) => pages[index])).download()
  expect(data).toMatchObject({ account: { id: 7 }, sessions: [], words: pages.flat() })
  expect(headers).toMatchObject({
    'content-disposition': 'attachment; filename=seller-7.json',
    'content-type': 'application/json; charset=utf-8',
    'cache-control': 'no-store',
  })
})

const failingAfter = (entry: string) => (index: number) => {
  if (index > 2) throw new AppError('UNAVAILABLE')
  return [entry]
}

it('answers with a problem if a group fails before anything is sent', async () => {
  const { status, headers } = await (await serverWith(failingAfter('short'))).download()
  expect([status, headers['content-disposition']]).toEqual([503, undefined])
})

it('breaks the connection if a group fails later', async () => {
  const response = await (await serverWith(failingAfter(LONG))).begin()
  expect(response.statusCode).toBe(200)
  await expect(text(response)).rejects.toThrow('aborted')
})

it('waits for a client that does not read, and allows it no second download', async () => {
  let pagesRead = 0
  let isEndless = true
  const { begin, download } = await serverWith(() => {
    pagesRead += 1
    return isEndless && pagesRead < 2_000 ? [LONG] : undefined
  })
  const response = await begin()
  expect((await download()).data.code).toBe('RATE_LIMITED')
  // The buffers of the sockets take a few megabytes.
  expect(pagesRead).toBeLessThan(500)
  response.destroy()
  isEndless = false
  await expect.poll(async () => (await download()).status).toBe(200)
})
