import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { describe, expect, it, onTestFinished } from 'vitest'
import { issueCertificate } from '../../secrets/certificates.ts'
import { listenHttp } from '../listen.ts'

const credentials = issueCertificate('the secret of this test', 'buyer', ['127.0.0.1'])
const flooded =
  'closes all connections of an address: a request body in too many chunks on one of them'

type Stage = {
  readonly socket: Socket
  readonly warnings: readonly string[]
  /** The bodies of all answers so far. */
  answers(): string[]
}

/** The server answers with the length of the body. It answers `/early` without reading it. */
async function start(scheme: 'http' | 'https'): Promise<Stage> {
  const warnings: string[] = []
  const logger = { warn: (_details: object, text = '') => void warnings.push(text) }
  const host = '127.0.0.1'
  const server = await listenHttp(
    (request, response) => {
      if (request.url === '/early') return void response.end('<early>')
      let bytes = 0
      request.on('data', (part: Buffer) => {
        bytes += part.length
      })
      request.on('end', () => response.end(`<${bytes}>`))
    },
    { host, port: 0, logger, tls: scheme === 'https' ? credentials : undefined },
  )
  const address = { host, port: server.port }
  const socket =
    scheme === 'https' ? connectTls({ ...address, ca: credentials.ca }) : connect(address)
  onTestFinished(async () => {
    socket.destroy()
    await server.close(0)
  })
  let received = ''
  socket.on('data', (part) => {
    received += part
  })
  await once(socket, scheme === 'https' ? 'secureConnect' : 'connect')
  socket.on('error', () => undefined)
  return { socket, warnings, answers: () => received.match(/(?<=<)\w+(?=>)/g) ?? [] }
}

const head = (path: string, more = '') =>
  `POST ${path} HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n${more}\r\n`
const chunks = (count: number, bytes: number) =>
  `${bytes.toString(16)}\r\n${'a'.repeat(bytes)}\r\n`.repeat(count)
const last = '0\r\n\r\n'
const withLength = (path: string, bytes: number) =>
  `POST ${path} HTTP/1.1\r\nHost: a\r\nContent-Length: ${bytes}\r\n\r\n${'a'.repeat(bytes)}`

describe.each(['http', 'https'] as const)('bodies in chunks, over %s', (scheme) => {
  it('are read, whatever the connection has carried before', async () => {
    const { socket, warnings, answers } = await start(scheme)
    const requests: [sent: string, answer: string][] = [
      [head('/') + chunks(1_000, 1) + last, '1000'],
      [head('/') + chunks(1_000, 1_000) + last, '1000000'],
      [head('/') + chunks(1, 500_000) + last, '500000'],
      [withLength('/', 100_000), '100000'],
      [head('/', `Cookie: ${'a'.repeat(15_000)}\r\n`) + chunks(990, 1) + last, '990'],
      [withLength('/early', 20_000), 'early'],
      [head('/early') + chunks(1, 100) + last, 'early'],
      [head('/') + chunks(30, 4_096) + last, '122880'],
    ]
    for (const [index, [sent, answer]] of [...requests, ...requests].entries()) {
      socket.write(sent)
      await expect.poll(() => warnings[0] ?? answers()[index]).toBeDefined()
      expect({ answer: answers()[index], warnings }).toEqual({ answer, warnings: [] })
    }
  })

  it('may arrive together with another request, as after an early answer', async () => {
    const { socket, warnings, answers } = await start(scheme)
    socket.write(head('/early'))
    await expect.poll(answers).toEqual(['early'])
    socket.write(chunks(100, 4_096) + last + withLength('/early', 20_000))
    socket.write(head('/') + chunks(3, 4_096) + last)
    await expect.poll(() => warnings[0] ?? answers()[2]).toBeDefined()
    expect({ answer: answers()[2], warnings }).toEqual({ answer: '12288', warnings: [] })
  })

  const floods: [name: string, before: string, sent: string][] = [
    ['tiny chunks', '', head('/') + chunks(2_000, 1) + last],
    ['tiny chunks after a large request', withLength('/', 100_000), head('/') + chunks(2_000, 1)],
    ['tiny chunks after the answer', head('/early'), chunks(2_000, 1)],
    ['a size that never ends', '', head('/') + '0'.repeat(10_000)],
  ]
  it.each(floods)('are a flood with %s', async (_, before, sent) => {
    const { socket, warnings, answers } = await start(scheme)
    if (before !== '') {
      socket.write(before)
      await expect.poll(answers).toHaveLength(1)
    }
    const closed = new Promise((resolve) => socket.once('close', resolve))
    socket.write(sent)
    await closed
    expect(warnings).toEqual([flooded])
  })
})
