/**
 * Serves the documentation of an API at /docs: RapiDoc, which shows /openapi.json in the browser.
 */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Express } from 'express'

const require = createRequire(import.meta.url)

/** The page may run its script and call the API, but load nothing from other servers. */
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

const page = `<!doctype html>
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

export function serveDocs(app: Express): void {
  app.get('/docs', (_request, response) => {
    response.setHeader('Content-Security-Policy', contentSecurityPolicy)
    response.type('html').send(page)
  })
  // Read once. All answers share it, however slowly clients read them.
  let script: Buffer | undefined
  app.get('/docs/rapidoc.js', (_request, response) => {
    script ??= readFileSync(require.resolve('rapidoc'))
    response.type('js').setHeader('Cache-Control', 'max-age=3600')
    response.send(script)
  })
}
