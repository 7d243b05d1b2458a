/** What the operations that put items up or change them have in common. */
import type { Request } from 'express'
import { type Idempotency, idempotencyOf } from '../../platform/http/idempotency.ts'
import type { Groups } from '../../roles/server/groups.ts'
import type { Session, Sessions } from '../../roles/server/sessions.ts'
import type { SellerConfig } from '../config.ts'

export type SellerOptions = {
  readonly groups: Groups
  readonly sessions: Sessions
  readonly config: Pick<
    SellerConfig,
    'clusterSecret' | 'currency' | 'categoryNames' | 'itemLimits' | 'itemsMax' | 'picturesMaxBytes'
  >
}

export function keyOf(
  request: Request,
  { account }: Session,
  { clusterSecret }: Pick<SellerConfig, 'clusterSecret'>,
): Idempotency {
  return idempotencyOf(request, { role: 'SELLER', accountScope: account.id, secret: clusterSecret })
}
