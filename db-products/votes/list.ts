/** The votes of one buyer, for the download of their data. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { cutPage, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type { GivenVote__Output, ListVotesRequest, VoteList__Output } from '../gen/index.ts'
import type { ProductGroup } from '../route.ts'

/** The serial of the last item on the page before. */
const cursor = z.string().regex(/^\d{0,16}$/, { error: 'must be empty or an earlier cursor' })

const votesSql = `
  SELECT category || '-' || serial AS "itemId", serial, vote = 'up' AS up
  FROM state.bought JOIN state.items USING (serial)
  WHERE buyer_id = $1 AND serial > $2 AND vote IS NOT NULL ORDER BY serial LIMIT $3`

export const voteQueries = {
  listVotes: query({
    callers: ['buyers'],
    route: inAllGroups,
    shape: z.object({ buyerId: field.accountId, cursor, limit: pageLimit }),
    async answer({ buyerId, cursor, limit }, { pool }) {
      const values = [buyerId, Number(cursor), limit + 1]
      const found = await selectRows<GivenVote__Output>(pool, 'votes', votesSql, values)
      const { page, last } = cutPage(found, limit)
      return { votes: [...page], nextCursor: String(last?.serial ?? '') }
    },
  }),
}

/** The page ends at the lowest cursor of a group that has more. */
async function inAllGroups(
  groups: readonly ProductGroup[],
  request: ListVotesRequest,
  deadline: Deadline,
): Promise<VoteList__Output> {
  const pages = await Promise.all(groups.map((group) => group.listVotes(request, { deadline })))
  const end = Math.min(...pages.map(({ nextCursor }) => Number(nextCursor) || Infinity))
  const votes = pages.flatMap((page) => page.votes).filter(({ serial }) => serial <= end)
  const nextCursor = end === Infinity ? '' : String(end)
  return { votes: votes.sort((a, b) => a.serial - b.serial), nextCursor }
}
