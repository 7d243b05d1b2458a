/**
 * Reads the bodies of requests: JSON as a value, XML as text. Accepts the spellings of real
 * clients, and says what is wrong with everything else.
 */
import { promisify, TextDecoder } from 'node:util'
import { brotliDecompress, gunzip, inflate } from 'node:zlib'
import type { Request, RequestHandler } from 'express'
import { AppError } from '../../common/errors.ts'
import { jsonIn } from '../../common/json.ts'
import { isLenient, requireAllowedOrigin } from './lenient.ts'

/**
 * `picture` and `table`: JSON, or the file itself, which the route gets as `{ base64 }`. `signed`:
 * JSON, which the route gets as text, to check it first.
 */
export type BodyKind = 'json' | 'signed' | 'xml' | 'picture' | 'table'

const fileTypes: Partial<Record<BodyKind, string[]>> = {
  picture: ['image/*'],
  table: [
    'text/csv',
    'text/tab-separated-values',
    'application/vnd.ms-excel',
    'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
    'application/octet-stream',
  ],
}

const mediaTypes = {
  json: ['application/json', 'application/*+json'],
  signed: ['application/json'],
  xml: ['text/xml', 'application/xml'],
  picture: ['application/json', 'image/*'],
  table: ['application/json', 'text/csv', 'application/octet-stream'],
}

/** An empty body is undefined, whatever the headers say about it. */
export function readBodies(kind: BodyKind, limitBytes: number): RequestHandler {
  return async (request, response, next) => {
    // Only these headers announce a body (RFC 9112, section 6.3).
    const { 'content-length': length, 'transfer-encoding': transfer } = request.headers
    if (transfer === undefined && Number(length ?? 0) === 0) return next()
    const sent = await receive(request, limitBytes)
    const bytes = sent.length === 0 ? sent : await unpack(request, sent, limitBytes)
    const ofFile = fileTypes[kind]
    if (ofFile !== undefined && request.is(ofFile)) {
      request.body = { base64: bytes.toString('base64') }
    } else if (bytes.length > 0) {
      if (isLenient(request) && request.is('text/plain')) requireAllowedOrigin(request, response)
      else requireMediaType(request, kind)
      const text = decode(bytes, charsetOf(request), kind)
      request.body = kind === 'xml' || kind === 'signed' ? text : parseJson(text)
    }
    next()
  }
}

/** A chunk takes some 200 bytes more than it contains, and clients may send a byte in each. */
const CHUNKS_MAX = 64

/**
 * The body as it was sent. Reads all of it even if it is too large, because many clients read the
 * response only then. Never resolves if the client goes away.
 */
function receive(request: Request, limitBytes: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    let chunks: Buffer[] = []
    let length = 0
    request.on('data', (chunk: Buffer) => {
      length += chunk.length
      if (length > limitBytes) chunks = []
      else if (chunks.push(chunk) === CHUNKS_MAX) chunks = [Buffer.concat(chunks)]
    })
    request.on('end', () => {
      if (length > limitBytes) reject(new AppError('BODY_TOO_LARGE'))
      else resolve(Buffer.concat(chunks))
    })
  })
}

const unpackers = {
  gzip: promisify<Buffer, object, Buffer>(gunzip),
  deflate: promisify<Buffer, object, Buffer>(inflate),
  br: promisify<Buffer, object, Buffer>(brotliDecompress),
}

async function unpack(request: Request, bytes: Buffer, limitBytes: number): Promise<Buffer> {
  const encoding = (request.get('Content-Encoding') ?? 'identity').toLowerCase()
  if (encoding === 'identity') return bytes
  if (!Object.hasOwn(unpackers, encoding)) {
    const message = `The Content-Encoding of the body must be gzip, deflate or br, not ${encoding}`
    throw new AppError('UNSUPPORTED_MEDIA_TYPE', { message })
  }
  try {
    const options = { maxOutputLength: limitBytes }
    return await unpackers[encoding as keyof typeof unpackers](bytes, options)
  } catch (cause) {
    const isTooLarge = (cause as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
    throw new AppError(isTooLarge ? 'BODY_TOO_LARGE' : 'MALFORMED_BODY', { cause })
  }
}

function requireMediaType(request: Request, kind: BodyKind): void {
  const types = mediaTypes[kind]
  if (request.is(types)) return
  const given = request.get('Content-Type') ?? 'no Content-Type'
  throw new AppError('UNSUPPORTED_MEDIA_TYPE', {
    message: `The body must be ${types.join(' or ')}, not ${given}`,
  })
}

function charsetOf(request: Request): string {
  const given = /;\s*charset\s*=\s*["']?([^\s;"']+)/i.exec(request.get('Content-Type') ?? '')?.[1]
  // ASCII is a part of UTF-8, but TextDecoder takes it for Latin-1.
  return given === undefined || /^(us-)?ascii$/i.test(given) ? 'UTF-8' : given
}

/** Without the byte order mark. Refuses damaged text, because it would be stored. */
function decode(bytes: Buffer, charset: string, kind: BodyKind): string {
  // Old clients name another charset, although they only send ASCII.
  const isAscii = /^(iso-8859|windows-)/i.test(charset) && bytes.every((byte) => byte < 0x80)
  const decoder = decoderFor(isAscii ? 'UTF-8' : charset)
  if (decoder === undefined || (kind !== 'xml' && decoder.encoding !== 'utf-8')) {
    const message = `The charset of the body must be UTF-8, not ${charset}`
    throw new AppError('UNSUPPORTED_MEDIA_TYPE', { message })
  }
  try {
    return decoder.decode(bytes)
  } catch {
    throw new AppError('MALFORMED_BODY', { message: `The body is not valid ${charset}` })
  }
}

/** Undefined if the charset is unknown. `utf8` is one of several names of UTF-8. */
function decoderFor(charset: string): TextDecoder | undefined {
  try {
    return new TextDecoder(charset, { fatal: true })
  } catch {
    return undefined
  }
}

/** An object or a list; or null, which some clients send instead of an empty body. */
function parseJson(text: string): unknown {
  // Without the parser's message: it repeats a part of the body, which may contain a password.
  const value = jsonIn(text)
  if (typeof value === 'object') return value
  throw new AppError('MALFORMED_BODY', { message: 'The body is not a JSON object' })
}
