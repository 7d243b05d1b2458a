/** A light load generator. Agora's own client would cost more than the servers that are measured. */
import { setMaxListeners } from 'node:events'
import { Agent, get } from 'node:http'
import { type RunSummary, runClosedLoop, summariseRecordings } from '../measure.ts'

export type Visitor = {
  readonly server: string
  readonly headers: Readonly<Record<string, string>>
}

export type Load = {
  readonly name: string
  readonly visitors: readonly Visitor[]
  /** Default: the answers are JSON. */
  readonly isHtml?: true
  nextPath(): string
}

/** Each visitor asks again as soon as it has an answer. Only the status 200 counts. */
export async function visit(load: Load, seconds: number, signal: AbortSignal): Promise<RunSummary> {
  const agent = new Agent({ keepAlive: true })
  setMaxListeners(0, signal)
  const read = load.isHtml ? productIn : JSON.parse
  const loops = load.visitors.map(({ server, headers }) =>
    runClosedLoop({
      name: load.name,
      outstanding: 1,
      warmUpMs: 500,
      measuredMs: seconds * 1_000,
      call: async () => read(await textAt(server + load.nextPath(), { agent, headers })),
      codeOf: String,
      signal,
    }),
  )
  try {
    return summariseRecordings(await Promise.all(loops))
  } finally {
    agent.destroy()
  }
}

/** Throws unless the page has the JSON-LD of its item. */
function productIn(html: string): unknown {
  return JSON.parse(/<script type="application\/ld\+json">([^<]*)/.exec(html)?.[1] ?? '')
}

function textAt(
  url: string,
  options: Pick<Visitor, 'headers'> & { agent: Agent },
): Promise<string> {
  return new Promise((resolve, reject) => {
    get(url, options, (response) => {
      let text = ''
      response.setEncoding('utf8').on('error', reject)
      response.on('data', (part: string) => {
        text += part
      })
      response.on('end', () =>
        response.statusCode === 200 ? resolve(text) : reject(new Error(`${response.statusCode}`)),
      )
    }).on('error', reject)
  })
}
