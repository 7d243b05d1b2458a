/**
 * Serves the operations of a REST API (operation.ts). /openapi.json and /docs come from the same
 * declarations as the checks of requests, so they always match what the server does.
 */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Express } from 'express'
import { beLenientAt } from './lenient.ts'
import { type ApiTitle, documentOf } from './openapi.ts'
import type { Operation, ReplyOf } from './operation.ts'
import { type RouteInput, type RouteReply, type RouteSchemas, route } from './route.ts'
import { addShortcut, type Shortcut } from './shortcut.ts'

export type Api = {
  /** Adds an operation to the server and to the documentation. */
  operation<const Op extends Operation>(
    operation: Op,
    work: NoInfer<(input: RouteInput<Op>) => Promise<ReplyOf<Op>>>,
  ): void
  /** For answers of its operations that lie ready. */
  addShortcut(shortcut: Shortcut): void
  /** Serves /openapi.json and /docs. Call it after the last operation. */
  serveDocs(): void
}

const require = createRequire(import.meta.url)

/** The page at /docs may run its script and call the API, but load nothing from other servers. */
const contentSecurityPolicy = [
  "default-src 'none'",
  "script-src 'self'",
  "connect-src 'self'",
  "style-src 'unsafe-inline'",
  "img-src 'self' data:",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ')

const docsPage = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Agora API</title>
<script type="module" src="/docs/rapidoc.js"></script>
<rapi-doc spec-url="/openapi.json" render-style="read" theme="light" load-fonts="false"
  regular-font="system-ui, sans-serif" show-header="false" show-method-in-nav-bar="as-colored-text"
  schema-style="table" schema-description-expanded="true" allow-server-selection="false"
  allow-spec-file-load="false"></rapi-doc>
</html>
`

export function createApi(app: Express, info: ApiTitle): Api {
  const operations: Operation[] = []
  return {
    operation(operation, work) {
      const { method, path, lenient } = operation
      if (lenient) beLenientAt(app, path)
      // The route checks by the schemas of `operation`, so the input has the type that `work` expects.
      const untyped = work as unknown as (input: RouteInput<RouteSchemas>) => Promise<RouteReply>
      app[method](path.replace(/\{(\w+)\}/g, ':$1'), route<RouteSchemas>(operation, untyped))
      operations.push(operation)
    },
    addShortcut: (shortcut) => addShortcut(app, shortcut),
    serveDocs() {
      let json: string | undefined
      app.get('/openapi.json', (_request, response) => {
        // Only now, because it would delay the start.
        json ??= JSON.stringify(documentOf(operations, info))
        response.type('application/json').send(json)
      })
      serveDocs(app)
    },
  }
}

/**
 * Serves the documentation of an API at /docs: RapiDoc, which shows /openapi.json in the browser.
 */
function serveDocs(app: Express): void {
  app.get('/docs', (_request, response) => {
    response.setHeader('Content-Security-Policy', contentSecurityPolicy)
    response.type('html').send(docsPage)
  })
  // Read once. All answers share it, however slowly clients read them.
  let script: Buffer | undefined
  app.get('/docs/rapidoc.js', (_request, response) => {
    script ??= readFileSync(require.resolve('rapidoc'))
    response.type('js').setHeader('Cache-Control', 'max-age=3600')
    response.send(script)
  })
}
