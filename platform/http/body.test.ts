import { request } from 'node:http'
import { Readable } from 'node:stream'
import { text as allOf } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import type { NextFunction, Request, Response } from 'express'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { memoryInUse } from '../testing/garbage.ts'
import { readBodies } from './body.ts'
import type { HttpServer } from './listen.ts'
import { serveApp } from './testing.ts'

const servers = new Map<'json' | 'xml', HttpServer>()

beforeAll(async () => {
  for (const bodies of ['json', 'xml'] as const) {
    const echo = await serveApp(
      (app) => {
        app.post('/', (request, response) => {
          response.json({ got: request.body ?? 'nothing' })
        })
      },
      { bodiesAt: () => bodies },
    )
    servers.set(bodies, echo)
  }
})
afterAll(async () => {
  for (const server of servers.values()) await server.close(0)
})

type Headers = Readonly<Record<string, string>>

/** Sends exactly these headers. Without a length, the body is sent in chunks. */
async function post(kind: 'json' | 'xml', body: string | Buffer, headers: Headers) {
  const answer = await new Promise<{ status: number; text: string }>((resolve, reject) => {
    const url = servers.get(kind)?.url ?? ''
    const call = request(url, { method: 'POST', headers }, (response) => {
      const { statusCode: status = 0 } = response
      allOf(response).then((text) => resolve({ status, text }), reject)
    })
    call.on('error', reject)
    call.flushHeaders()
    call.end(body)
  })
  return { status: answer.status, body: JSON.parse(answer.text) as Record<string, unknown> }
}

const json = (rest = ''): Headers => ({ 'Content-Type': `application/json${rest}` })
const tea = '{"name":"Thé"}'
const got = { status: 200, body: { got: { name: 'Thé' } } }

describe('JSON', () => {
  it.each([
    'application/json',
    'Application/JSON',
    'application/json;',
    'application/json;charset=UTF-8',
    'application/json; charset=utf8',
    'application/json; charset="utf-8"',
    'application/json; Charset=UTF8',
    'application/json; charset=utf-8; profile="x"',
    'application/json ; charset = utf-8',
    'application/merge-patch+json',
    'application/vnd.api+json; charset=utf-8',
  ])('may be sent as %s', async (type) => {
    expect(await post('json', tea, { 'Content-Type': type })).toEqual(got)
  })

  it('may begin with a byte order mark, be compressed, and wait for 100 Continue', async () => {
    expect(await post('json', `\uFEFF${tea}`, json())).toEqual(got)
    const packed = { ...json(), 'Content-Encoding': 'gzip' }
    expect(await post('json', gzipSync(tea), packed)).toEqual(got)
    expect(await post('json', tea, { ...json(), Expect: '100-continue' })).toEqual(got)
  })

  it.each<[string, string, Headers]>([
    ['with a type', '', json()],
    ['without a type', '', {}],
    ['with a length of 0', '', { 'Content-Length': '0' }],
    ['written as null', 'null', json()],
  ])('may be an empty body %s', async (_, body, headers) => {
    expect(await post('json', body, headers)).toEqual({ status: 200, body: { got: 'nothing' } })
  })

  it.each([
    [415, 'application/json; charset=iso-8859-1', /must be UTF-8, not iso-8859-1/],
    [415, 'application/json; charset=klingon', /must be UTF-8, not klingon/],
    [415, 'text/plain', /must be application\/json .*not text\/plain/],
    [400, 'application/json', /not valid UTF-8/],
  ])('is refused with %i in other encodings: %s', async (status, type, detail) => {
    const latin = Buffer.from(tea, 'latin1')
    const answer = await post('json', latin, { 'Content-Type': type })
    expect(answer).toMatchObject({ status, body: { detail: expect.stringMatching(detail) } })
  })
})

describe('XML', () => {
  const xml = '<a>Thé</a>'
  it.each([
    ['text/xml', Buffer.from(`\uFEFF${xml}`)],
    ['Text/XML; charset=utf8', Buffer.from(xml)],
    ['application/xml; charset="UTF-8"', Buffer.from(xml)],
    ['text/xml; charset=ISO-8859-1', Buffer.from(xml, 'latin1')],
  ])('may be sent as %s', async (type, body) => {
    expect(await post('xml', body, { 'Content-Type': type })).toEqual({
      status: 200,
      body: { got: xml },
    })
  })

  it('is refused in a charset that nobody knows', async () => {
    const answer = await post('xml', xml, { 'Content-Type': 'text/xml; charset=klingon' })
    expect(answer).toMatchObject({
      status: 415,
      body: { detail: expect.stringMatching(/klingon/) },
    })
  })
})

describe('any body', () => {
  it.each([
    ['gzip', 413, gzipSync(`{"a":"${'x'.repeat(1_000_000)}"}`)],
    ['gzip', 400, Buffer.from(tea)],
    ['rot13', 415, Buffer.from(tea)],
  ])('packed with %s may be refused with %i', async (encoding, status, body) => {
    const answer = await post('json', body, { ...json(), 'Content-Encoding': encoding })
    expect(answer.status).toBe(status)
  })

  it('takes little memory while it arrives, however small its parts are', async () => {
    const headers = { 'content-type': 'application/json', 'transfer-encoding': 'chunked' }
    const bodies = Array.from({ length: 10 }, () => new Readable({ read: () => undefined }))
    const next = (() => undefined) as NextFunction
    const before = memoryInUse().heapUsed
    for (const body of bodies) {
      const incoming = Object.assign(body, { headers }) as unknown as Request
      readBodies('json', 65_536)(incoming, {} as Response, next)
      for (let sent = 0; sent < 60_000; sent += 1) body.push(Buffer.from('1'))
      await expect.poll(() => body.readableLength).toBe(0)
    }
    // Ten times what the bodies contain.
    expect(memoryInUse().heapUsed - before).toBeLessThan(6_000_000)
    expect(bodies.every(({ destroyed }) => !destroyed)).toBe(true)
  })
})
