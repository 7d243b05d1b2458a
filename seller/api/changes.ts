/** The method of a seller's client that follows the changes of items and sales. */
import { type ApiClient, pathWithQuery } from '../../roles/api/http-client.ts'
import type { ChangePageBody } from './change-bodies.ts'

/** `wait`: up to two seconds, if there is nothing new. */
export type ChangesQuery = {
  readonly cursor?: string | undefined
  readonly limit?: number
  readonly wait?: boolean
}

export function changeMethods(api: ApiClient) {
  return {
    /** Without a cursor, the present state first. CURSOR_EXPIRED: begin again without one. */
    listChanges({ wait = false, ...query }: ChangesQuery = {}): Promise<ChangePageBody> {
      const path = pathWithQuery('/v1/changes', { ...query, wait: String(wait) })
      return api.call({ method: 'get', path, isPatient: wait })
    },
  }
}
