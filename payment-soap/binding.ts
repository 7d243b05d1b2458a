/** Serves the ledger's binding, which says whose payments it has (common/binding.ts). */
import { type RequestHandler, Router } from 'express'
import { z } from 'zod'
import { marketplacePattern, meets } from '../common/binding.ts'
import { AppError } from '../common/errors.ts'
import { EXPECTS_HEADER } from './client.ts'
import { answering } from './ledger-pages.ts'
import type { Payments } from './payments.ts'

const progress = z.int().min(0)
const bindRequest = z.object({
  marketplace: z.string().regex(marketplacePattern),
  reached: z.array(z.object({ part: z.literal('customers'), progress })).max(1),
  settles: z.boolean().default(false),
  skipTo: progress.default(0),
})

/** Its paths lie below that of the ledger. Each answers a POST of JSON. */
export function bindingRoutes(payments: Payments): Router {
  const read = answering(z.object({}), () => payments.durableBinding())
  const bind = answering(bindRequest, (request) => payments.bind(request))
  return Router().post('/binding', read).post('/bind', bind)
}

/** Other programs than Agora's servers expect nothing. */
export function requireExpected(payments: Payments): RequestHandler {
  return (request, _response, next) => {
    const expected = request.get(EXPECTS_HEADER)
    if (expected !== undefined && !meets(payments.binding(), expected)) {
      const message = 'Its ledger does not belong to this marketplace. See ./agora status'
      throw new AppError('UNAVAILABLE', { message })
    }
    next()
  }
}
