/** The method of a seller's client that follows the changes of items and sales. */
import type { QueryOf } from '../../platform/http/operation.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type { ChangePageBody } from './change-bodies.ts'
import type * as operations from '../operations/changes.ts'

/** `wait`: up to two seconds, if there is nothing new. */
export type ChangesQuery = Omit<QueryOf<typeof operations.listChanges>, 'wait'> & {
  readonly wait?: boolean
}

export function changeMethods(api: ApiClient) {
  const { call } = typedCalls<typeof operations>(api)
  return {
    /** Without a cursor, the present state first. CURSOR_EXPIRED: begin again without one. */
    listChanges: ({ wait = false, ...query }: ChangesQuery = {}): Promise<ChangePageBody> =>
      call('GET /v1/changes', { ...query, wait: `${wait}` }, { isPatient: wait }),
  }
}
