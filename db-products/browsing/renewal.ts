/**
 * Lets a server keep items without reading them again (docs/internals/decisions/0057). An item comes
 * with its *basis*: a position in the feed, and the *subjects* on which it depends. It is still the
 * same as long as `listChangedSubjects` names none of them.
 */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import type { ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { ChangeRow, Extent } from '../../replication/feed/feed.ts'
import { fieldsOf } from '../../replication/feed/long-texts.ts'
import { goesOnFrom, readChanges, readExtent, withoutMemory } from '../../replication/feed/read.ts'
import { integer } from '../../replication/replica/requests.ts'
import { groupAt } from '../ask-groups.ts'
import { query } from '../declare.ts'
import type {
  Basis__Output,
  ChangedSubjects__Output,
  FeedPosition__Output,
  SubjectsRequest,
} from '../gen/index.ts'
import type { ShownItem } from '../items/feed.ts'
import { readMarkings } from '../items/hidden.ts'
import type { ItemRow, Marking } from '../items/tables.ts'
import type { ProductGroup } from '../route.ts'

/** After more changes it is cheaper to read the items again. */
const CHANGES_MAX = 1_000

const sellerSubject = (sellerId: number): string => `seller ${sellerId}`
const listingSubject = (sellerId: number, handle: string): string => `listing ${sellerId} ${handle}`

const count = integer(0, Number.MAX_SAFE_INTEGER)

export const renewalQueries = {
  listChangedSubjects: query({
    callers: ['buyers'],
    route: askNamedGroup,
    shape: z.object({ after: z.object({ epoch: count, number: count }) }),
    async answer({ after }, source): Promise<ChangedSubjects__Output> {
      // A marking hides items before the feed says so. If it has ended by now, the feed has it all.
      const due = await readMarkings(withoutMemory(source))
      const feed = await readExtent(withoutMemory(source))
      const unknown = { upTo: null, subjects: [] }
      if (!feed || !goesOnFrom(after, feed) || feed.last - after.number > CHANGES_MAX)
        return unknown
      const changed = await changedSubjects(source, after, feed.last)
      if (changed === undefined) return unknown
      const marked = due.map(({ sellerId }) => sellerSubject(sellerId))
      const subjects = new Set([...marked, ...changed])
      return { upTo: { epoch: feed.epoch, number: feed.last }, subjects: [...subjects] }
    },
  }),
}

function askNamedGroup(
  groups: readonly ProductGroup[],
  request: SubjectsRequest,
  deadline: Deadline,
): Promise<ChangedSubjects__Output> {
  return groupAt(groups, request.group ?? 1).listChangedSubjects(request, { deadline })
}

/** Undefined if the feed has dropped some of the changes meanwhile. */
async function changedSubjects(
  source: ReadSource,
  from: FeedPosition__Output,
  upTo: number,
): Promise<string[] | undefined> {
  const subjects: string[] = []
  const selection = { kinds: ['item'], owner: undefined }
  try {
    for (let after = from; after.number < upTo;) {
      const range = { after, upTo, limit: CHANGES_MAX }
      const { found, reached } = await readChanges(source, selection, range)
      subjects.push(...found.flatMap(subjectsOf))
      after = { ...after, number: reached }
    }
    return subjects
  } catch (error) {
    if (error instanceof AppError && error.code === 'CURSOR_EXPIRED') return undefined
    throw error
  }
}

function subjectsOf(change: ChangeRow): string[] {
  const { key } = change
  const { sellerId, handle } = fieldsOf<ShownItem>(change)
  return handle === undefined ? [key] : [key, listingSubject(sellerId, handle)]
}

/** Undefined if the feed would not tell of every change to what buyers see of the item. */
export function basisOf(
  item: ItemRow,
  variants: readonly ItemRow[],
  { feed, due }: { readonly feed: Extent | undefined; readonly due: readonly Marking[] },
): Basis__Output | undefined {
  const { seller_id: sellerId, listing } = item
  if (feed === undefined || item.is_removed || item.origin !== null) return undefined
  if (due.some((marking) => marking.sellerId === sellerId)) return undefined
  // The feed shows the listing only of an item that has options.
  if (variants.length > 0 && listing?.options.length === 0) return undefined
  // A variant that leaves is found by its id, and one that joins by the listing.
  const ids = new Set([item, ...variants].map(({ category, serial }) => itemId(category, serial)))
  const listed = listing ? [listingSubject(sellerId, listing.handle)] : []
  return {
    position: { epoch: feed.epoch, number: feed.last },
    subjects: [...ids, ...listed, sellerSubject(sellerId)],
  }
}
