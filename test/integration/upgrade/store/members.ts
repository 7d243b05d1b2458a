/** Changes the members of both groups, so that the stored protocol state is not that of a new group. */
import { groups } from '../old-data.ts'
import type { Scene } from './people.ts'

/**
 * Members 0 to 2 have founded each group. Member 3 joins, and then all but member 0 leave.
 * A version that forgets these changes finds no majority in member 0, whose data is stored.
 */
export function changeMembers({ own, agora }: Scene, freePort: number): void {
  for (const [place, group] of groups.entries()) {
    agora(own, ['members', group, 'add', `3-127.0.0.1:${freePort + 5 * place}`])
    for (const id of ['1', '2', '3']) agora(own, ['members', group, 'remove', id])
  }
}
