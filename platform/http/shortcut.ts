/**
 * Sends answers that lie ready, such as those of a cache, before any other middleware runs. That
 * would cost as much as all the rest of such a request. Only the limit of its address applies.
 */
import type { Application, Request, RequestHandler } from 'express'
import { type AddressLimiter, clientAddressOf } from './rate-limit.ts'

/** With the status 200. `headers` are complete: a name, its value, the next name, and so on. */
export type ReadyAnswer = {
  readonly headers: string[]
  readonly body: string | Buffer
  /** In the metrics. Default: one that counts as part of the API. */
  readonly route?: string
}

/** Gets only GET requests without a body and without an Origin. Undefined: it goes the usual way. */
export type Shortcut = (request: Request) => ReadyAnswer | undefined

const shortcuts = new WeakMap<Application, readonly Shortcut[]>()

export function addShortcut(app: Application, shortcut: Shortcut): void {
  shortcuts.set(app, [...(shortcuts.get(app) ?? []), shortcut])
}

function readyAnswer(app: Application, request: Request): ReadyAnswer | undefined {
  for (const shortcut of shortcuts.get(app) ?? []) {
    const answer = shortcut(request)
    if (answer !== undefined) return answer
  }
  return undefined
}

export function takeShortcut(
  app: Application,
  limiter: AddressLimiter | undefined,
  onSent: (durationMs: number, route?: string) => void,
): RequestHandler {
  return (request, response, next) => {
    const startedAtMs = performance.now()
    const answer = isPlain(request) ? readyAnswer(app, request) : undefined
    if (answer === undefined) return next()
    // Without a token, the usual way refuses it.
    if (limiter && limiter.take(clientAddressOf(request), startedAtMs).waitMs > 0) return next()
    response.writeHead(200, answer.headers).end(answer.body)
    onSent(performance.now() - startedAtMs, answer.route)
  }
}

function isPlain({ method, headers }: Request): boolean {
  const { origin, 'content-length': length, 'transfer-encoding': transfer } = headers
  return method === 'GET' && (origin ?? length ?? transfer) === undefined
}
