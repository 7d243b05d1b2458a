/**
 * Follows the feeds of both groups as one. Its cursor names a position in each. The changes of one
 * group keep their order, but the groups are not ordered against each other.
 */
import { anySignal } from '../../platform/abort.ts'
import {
  type Change,
  type FeedClient,
  type FollowOptions,
  follow,
  fromNow,
  notACursor,
  type Page,
} from '../../db-products/api.ts'

const groups = ['customers', 'products'] as const

export type Feeds = Readonly<Record<(typeof groups)[number], Pick<FeedClient, 'read'>>> & {
  /** Of the amounts in their changes. */
  readonly currencyDecimals: number
}

export type Batch = {
  readonly changes: readonly Change[]
  readonly cursor: string
  readonly isCaughtUp: boolean
}

const separator = '~'
const startTimeoutMs = 10_000

/**
 * The first batch has only a cursor. Throws as follow() does, and also if a group does not answer
 * at the start.
 */
export async function* followEverything(
  feeds: Feeds,
  { cursor, signal, onProblem }: Pick<FollowOptions, 'cursor' | 'signal' | 'onProblem'>,
): AsyncGenerator<Batch, void> {
  const given = cursor === '' || cursor === fromNow ? [cursor, cursor] : inTwo(cursor)
  if (cursor !== '' && given.includes('')) throw notACursor()
  const deadline = { atUnixMs: Date.now() + startTimeoutMs }
  const latest: Page[] = await Promise.all(
    groups.map((group, place) =>
      feeds[group].read({ cursor: given[place] ?? '', limit: 0 }, deadline),
    ),
  )
  const batchOf = (changes: readonly Change[]): Batch => ({
    changes,
    cursor: latest.map((page) => page.cursor).join(separator),
    isCaughtUp: latest.every(({ phase }) => phase === 'CAUGHT_UP'),
  })
  yield batchOf([])

  const ended = new AbortController()
  const options = { signal: anySignal(signal, ended.signal), onProblem }
  try {
    const sources = groups.map((group, place) =>
      follow(feeds[group], { ...options, cursor: latest[place]?.cursor ?? '' }),
    )
    for await (const { place, value } of merged(sources)) {
      latest[place] = value
      yield batchOf(value.changes)
    }
  } finally {
    ended.abort()
  }
}

/** The second part has a position for each products group. */
function inTwo(cursor: string): string[] {
  const [customers = '', ...products] = cursor.split(separator)
  return [customers, products.join(separator)]
}

/** Whatever comes first, until a source ends or throws. Each source is at most one value ahead. */
async function* merged<T>(sources: readonly AsyncIterator<T, void>[]) {
  const arrived: (() => { place: number; result: IteratorResult<T, void> })[] = []
  let wake = (): void => {}
  // Not Promise.race(): it would keep every value for as long as another source is silent.
  const ask = (place: number): void =>
    void sources[place]
      ?.next()
      .then(
        (result) => arrived.push(() => ({ place, result })),
        (error) =>
          arrived.push(() => {
            throw error
          }),
      )
      .then(() => wake())
  for (const place of sources.keys()) ask(place)
  for (;;) {
    const take = arrived.shift()
    if (take === undefined) {
      await new Promise<void>((resolve) => {
        wake = resolve
      })
      continue
    }
    const { place, result } = take()
    if (result.done) return
    yield { place, value: result.value }
    ask(place)
  }
}

/** A change as JSON. `data` is JSON already. */
export function changeAsJson({ kind, op, key, position, data }: Change, more: object = {}): string {
  return `${JSON.stringify({ kind, op, key, position, ...more }).slice(0, -1)},"data":${data}}`
}
