/** The feed as MQTT messages. Their `data` is what the portals answer, and always has its id. */
import { idOfKey } from '../../common/businesses.ts'
import { AppError } from '../../common/errors.ts'
import { type Change, type FollowOptions, follow } from '../../db-products/api.ts'
import { clientDocument, orderDocument, productDocument } from '../documents.ts'
import type { Feeds } from './everything.ts'
import { type HiddenAt, HiddenProducts } from './hidden.ts'

const kindOf = { clients: 'client', products: 'item', orders: 'order' } as const

export type Topic = keyof typeof kindOf
export const topics = Object.keys(kindOf) as readonly Topic[]

/** Carries RESET and READY for the other topics. */
export const noticeTopic = 'feed'

export type Message = {
  readonly topic: Topic | typeof noticeTopic
  readonly payload: string
  /** Set if only this business may get it. */
  readonly business?: string | undefined
}

/** `cursor` points just after the messages. */
export type Messages = {
  readonly messages: readonly Message[]
  readonly cursor: string
  /** Store it with the cursor. */
  readonly hidden: HiddenAt | undefined
}

type TopicOptions = Pick<FollowOptions, 'cursor' | 'signal' | 'onProblem'> & {
  /** Sends the present state once more, without a RESET and without a gap. */
  readonly withState?: boolean
  /** As it was stored with the cursor. */
  readonly hidden?: HiddenAt | undefined
}

const startTimeoutMs = 10_000

/**
 * Goes on after the cursor, or begins with a RESET if there is none. The first step has no rows, so
 * that its cursor can be stored before any are sent. Throws as follow() does.
 */
export async function* followTopics(
  { products: feed, currencyDecimals }: Pick<Feeds, 'products' | 'currencyDecimals'>,
  wanted: readonly Topic[],
  { cursor, withState = false, hidden: stored, ...options }: TopicOptions,
): AsyncGenerator<Messages, void> {
  const kinds = wanted.map((topic) => kindOf[topic])
  const notices = (op: string): Message[] =>
    wanted.map((key) => ({ topic: noticeTopic, payload: JSON.stringify({ op, key, data: null }) }))
  const deadline = { atUnixMs: Date.now() + startTimeoutMs }
  const start = await feed.read({ cursor, kinds, withState, limit: 0 }, deadline)
  const hidden = new HiddenProducts(cursor, stored)
  const step = (messages: Message[], after: string): Messages => {
    return { messages, cursor: after, hidden: hidden.at(after) }
  }
  yield step(cursor === '' ? notices('RESET') : [], start.cursor)
  let isReady = false
  for await (const page of follow(feed, { ...options, kinds, cursor: start.cursor })) {
    const becomesReady: boolean = !isReady && page.phase === 'CAUGHT_UP'
    isReady ||= becomesReady
    const changes = page.changes
      .flatMap((one) => hidden.pass(one))
      .map((one) => messageOf(one, currencyDecimals))
    yield step([...changes, ...(becomesReady ? notices('READY') : [])], page.cursor)
  }
}

/** The cursor has expired, or is not valid. There is no caller to tell, so one must begin anew. */
export function isBadCursor(error: unknown): boolean {
  if (!(error instanceof AppError)) return false
  return error.code === 'CURSOR_EXPIRED' || error.fields[0]?.path === 'cursor'
}

export function messageOf(
  { kind, op, key, data }: Omit<Change, 'position'>,
  decimals: number,
): Message {
  const shown = JSON.parse(data)
  const { business, id } = idOfKey(key)
  const message = (topic: Topic, key: string, data: object): Message => {
    return { topic, payload: JSON.stringify({ op, key, data }), business }
  }
  if (kind === 'client') return message('clients', id, { ...clientDocument(shown), CID: id })
  if (kind === 'order') return message('orders', id, orderDocument(shown, decimals))
  const product = productDocument(shown, decimals)
  return message('products', product.PID, product)
}
