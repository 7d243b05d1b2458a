/** Which sellers have something on sale. The directory of shops lists them. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { IdSet } from '../../common/id-set.ts'
import { thoseThatAnswer } from '../ask-groups.ts'
import { declarersWith } from '../declare.ts'
import type { SellingSellers__Output } from '../gen/index.ts'
import { readMarkings, unmarkedSellers } from '../items/hidden.ts'
import type { ProductGroup } from '../route.ts'
import type { WithFollower } from '../search/follower.ts'

const { query } = declarersWith<WithFollower>()

export const sellingQueries = {
  listSellingSellers: query({
    callers: ['buyers'],
    route: mergedSellers,
    shape: z.object({}),
    async answer(_, source, { follower }) {
      const unmarked = unmarkedSellers(await readMarkings(source))
      const sellers = new IdSet((await follower.current()).offerCounts.sellers.blocks())
      for (const id of unmarked) sellers.set(id, false)
      return { blocks: sellers.blocks() }
    },
  }),
}

async function mergedSellers(
  groups: readonly ProductGroup[],
  request: object,
  deadline: Deadline,
): Promise<SellingSellers__Output> {
  const replies = await thoseThatAnswer(groups, deadline, (group, options) =>
    group.listSellingSellers(request, options),
  )
  const blocks = replies.flatMap((reply) => reply?.blocks ?? [])
  return { blocks, lacksGroups: replies.includes(undefined) }
}
