/** How a replica asks the other members of its group something, outside of the protocol. */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { HostPort } from '../../common/host-port.ts'
import type { RpcClientOptions } from '../../platform/rpc/channel.ts'
import { RpcClient } from '../../platform/rpc/client.ts'

/**
 * Calls `ask` for each of the other members. A call that rejects with an AppError is no answer.
 * Resolves with whether those that have answered are a majority with this replica: as soon as they
 * are, unless `wantsAll` then says to wait for the rest.
 */
export type AskOthers = (
  ask: (client: RpcClient, deadline: Deadline) => Promise<void>,
  wantsAll?: () => boolean,
) => Promise<boolean>

/** The other members, and how many voters among them make a majority with this replica. */
export type Others = {
  readonly members: readonly (HostPort & { readonly isVoter: boolean })[]
  readonly needed: number
  /** Of the group, once all members know it. Then a disk of another group gives no answer. */
  readonly identity: string | undefined
}

const answerWithinMs = 2_000

/** With new connections, because a used one waits before it connects again. */
export function askingOthers(others: () => Others, options: RpcClientOptions): AskOthers {
  return async (ask, wantsAll = () => false) => {
    const { members, needed, identity } = others()
    if (needed <= 0 && !wantsAll()) return true
    const clients = members.map(
      ({ host, port }) => new RpcClient({ host, port }, options, identity),
    )
    const deadline = { atUnixMs: Date.now() + answerWithinMs }
    let answered = 0
    try {
      return await new Promise<boolean>((resolve, reject) => {
        const count = (place: number): void => {
          if (members[place]?.isVoter) answered += 1
          if (answered >= needed && !wantsAll()) resolve(true)
        }
        const unlessSilent = (error: unknown): void => {
          if (!(error instanceof AppError)) reject(error)
        }
        const calls = clients.map((client, place) =>
          ask(client, deadline).then(() => count(place), unlessSilent),
        )
        void Promise.all(calls).then(() => resolve(answered >= needed))
      })
    } finally {
      for (const client of clients) client.close()
    }
  }
}
