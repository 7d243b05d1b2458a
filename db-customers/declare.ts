/**
 * How the customers group declares its calls. replication/replica/declarations.ts has the parts,
 * and screening/calls.ts is a short example.
 */
import { declarersFor } from '../replication/replica/declarations.ts'
import type { NameIndex } from './shops/name-index.ts'

export type Context = {
  /** Group time at this replica as a date (replication/state-machine/date.ts), Unix ms. */
  groupTimeMs(): number
  readonly shopNames: NameIndex
}

export const { command, query } = declarersFor<Context>()
