/** Which methods a path accepts: for the answers to OPTIONS, and for 405 (RFC 9110, 9.3.7, 15.5.6). */
import type { Application, Request, RequestHandler } from 'express'
import { AppError } from '../../common/errors.ts'

type MethodsFinder = (request: Request) => readonly string[]

const finders = new WeakMap<Application, MethodsFinder[]>()

/** For paths that a middleware serves, of whose methods the router knows nothing. */
export function declareMethods(app: Application, find: MethodsFinder): void {
  finders.set(app, [...(finders.get(app) ?? []), find])
}

/** `passesPreflights`: the next handler answers those of CORS. */
export function answerOptions(passesPreflights: boolean): RequestHandler {
  return (request, response, next) => {
    if (request.method !== 'OPTIONS') return next()
    const allowed = allowedFor(request)
    if (allowed !== '') response.setHeader('Allow', allowed)
    // Also at an unknown path. Otherwise the page could not read the 404.
    if (passesPreflights && request.get('Access-Control-Request-Method')) return next()
    if (allowed === '') throw nothingAt(request)
    response.status(204).end()
  }
}

export const refuseUnknownRoute: RequestHandler = (request, response) => {
  const allowed = allowedFor(request)
  if (allowed === '') throw nothingAt(request)
  response.setHeader('Allow', allowed)
  const message = `${request.path} accepts ${allowed}, not ${request.method}`
  throw new AppError('METHOD_NOT_ALLOWED', { message })
}

function nothingAt({ app, path }: Request): AppError {
  const usual = path
    .toLowerCase()
    .replace(/\/+/g, '/')
    .replace(/(?<=.)\/$/, '')
  const isKnown = usual !== path && methodsOfRoutes(app, usual).length > 0
  const hint = isKnown ? `. Do you mean ${usual}?` : ''
  return new AppError('ROUTE_NOT_FOUND', { message: `There is nothing at ${path}${hint}` })
}

/** As in the header Allow. Empty: there is nothing at this path. */
function allowedFor(request: Request): string {
  const { app, path, method } = request
  const declared = (finders.get(app) ?? []).flatMap((find) => find(request))
  const methods = new Set([...methodsOfRoutes(app, path), ...declared])
  if (methods.has('GET')) methods.add('HEAD')
  // A route has passed the request on: it has the method, but not what the path names.
  if (methods.size === 0 || methods.has(method)) return ''
  return [...methods, 'OPTIONS'].sort().join(', ')
}

type RouterLayer = {
  readonly route?: { readonly methods: Readonly<Record<string, boolean>> }
  match(path: string): boolean
}

/** The path `*` asks about the whole server. */
function methodsOfRoutes(app: Application, path: string): string[] {
  return (app.router.stack as unknown as RouterLayer[])
    .filter((layer) => layer.route !== undefined && (path === '*' || layer.match(path)))
    .flatMap(({ route }) => Object.keys(route?.methods ?? {}))
    .map((method) => method.toUpperCase())
}
