/** Sends HTTP requests with any body and headers, from any loopback address. */
import { Agent, type IncomingHttpHeaders, request as httpRequest } from 'node:http'

export type RawRequest = {
  readonly url: string
  readonly method: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string | Buffer | undefined
  /** The loopback address to send from, which the limits count. */
  readonly from?: string | undefined
}

export type RawAnswer = {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly text: string
}

const agent = new Agent({ keepAlive: true, maxSockets: 512 })
/** Far longer than any answer takes, on a slow machine as well. */
const hungAfterMs = 60_000

/** Rejects when there is no complete response in time. */
export async function send(request: RawRequest): Promise<RawAnswer> {
  const answer = await sendOnce(request)
  // A crowded machine has held the request back for too long. The server has done nothing with it.
  return answer.status === 408 ? await sendOnce(request) : answer
}

function sendOnce({ url, method, headers, body, from }: RawRequest): Promise<RawAnswer> {
  return new Promise((resolve, reject) => {
    const options = { method, agent, headers: { ...headers }, ...(from && { localAddress: from }) }
    const outgoing = httpRequest(url, options, (response) => {
      const chunks: Buffer[] = []
      response.on('data', (chunk: Buffer) => chunks.push(chunk))
      response.on('error', reject)
      response.on('end', () => {
        clearTimeout(timer)
        const text = Buffer.concat(chunks).toString('utf8')
        resolve({ status: response.statusCode ?? 0, headers: response.headers, text })
      })
    })
    const timer = setTimeout(() => {
      outgoing.destroy(new Error(`no response within ${hungAfterMs / 1_000} s: ${method} ${url}`))
    }, hungAfterMs)
    outgoing.on('error', (error) => {
      clearTimeout(timer)
      reject(error)
    })
    if (body === undefined) outgoing.end()
    else {
      outgoing.setHeader('Content-Length', Buffer.byteLength(body))
      outgoing.end(body)
    }
  })
}
