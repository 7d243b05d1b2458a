/**
 * Serves the operations of a REST API (operation.ts). /openapi.json and /docs come from the same
 * declarations as the checks of requests, so they always match what the server does.
 */
import type { Express } from 'express'
import { serveDocs } from './docs.ts'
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
