/** The gRPC service with which a replica serves the feed of its group. */
import { setTimeout as sleep } from 'node:timers/promises'
import { z } from 'zod'
import type { ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import { type Reader, type ReadRequest, readCall } from '../replica/write-and-read.ts'
import { integer } from '../replica/requests.ts'
import { feedDefinition, pageChangesMax, waitMs } from './client.ts'
import type { Feed, Kind } from './feed.ts'
import { type Page, type PageQuery, readPage } from './page.ts'
import { readExtent } from './read.ts'

/** How often a replica looks for new changes, as long as a reader waits. */
const lookEveryMs = 50

export function feedService(context: Reader, feed: Feed): RpcService {
  let looking: Promise<number> | undefined
  /** Waits a moment, then reads the number of the latest change. Waiting readers share this. */
  const latestSoon = (): Promise<number> => {
    looking ??= sleep(lookEveryMs).then(async () => {
      looking = undefined
      return (await readExtent(context.reads))?.last ?? 0
    })
    return looking
  }

  const answer = async (source: ReadSource, query: PageQuery & { wait: boolean }) => {
    const giveUpAtMs = performance.now() + (query.wait ? waitMs : 0)
    let page = await readPage(source, query)
    while (hasNothingNew(page) && performance.now() < giveUpAtMs) {
      if ((await latestSoon()) === page.position) continue
      page = await readPage(source, { ...query, cursor: page.cursor, withState: false })
    }
    return page
  }
  const read = (kinds: readonly Kind[], owner: z.ZodType<number | undefined>) =>
    readCall<ReadRequest, PageQuery & { wait: boolean }, Page>(
      context,
      z.object({
        cursor: z.string(),
        kinds: kindsAmong(kinds),
        owner,
        limit: integer(0, pageChangesMax),
        wait: z.boolean(),
        withState: z.boolean(),
      }),
      answer,
    )

  const owned = feed.kinds.filter(({ owner }) => owner !== undefined)
  const everybody = z.literal(0).transform(() => undefined)
  return {
    definition: feedDefinition(),
    implementation: {
      Read: read(feed.kinds, everybody),
      ReadOwn: read(owned, integer(1, Number.MAX_SAFE_INTEGER)),
    },
    callers: ['partners', ...(feed.callers ?? [])],
    callersOf: { ReadOwn: feed.ownerCallers },
  }
}

function hasNothingNew({ changes, phase }: Page): boolean {
  return changes.length === 0 && phase === 'CAUGHT_UP'
}

/** From names to kinds. No names: all. */
function kindsAmong(kinds: readonly Kind[]) {
  return z
    .array(z.enum(kinds.map(({ name }) => name)))
    .transform((names) => kinds.filter(({ name }) => names.length === 0 || names.includes(name)))
}
