/**
 * Adds the lines of a guest's cart to the cart of the buyer who has logged in, each exactly once.
 *
 * Servers recognize a repeated idempotency key only within one session, and two tabs that log in at
 * once have two sessions. So the tabs first agree on one session, and all of them send the same
 * requests in it. If that session ends, its unsaved changes end with it, and the next session tells
 * from the quantities which lines were saved.
 */
import type { BuyerClient, CartBody } from '../../../buyer/api.ts'
import { ApiProblem, isPaused } from '../../../roles/api/api-problem.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { hasCode, isolated, problemText } from '../../kit/words.ts'
import { GUEST_LINES_MAX, type GuestLine, isGuestLine } from './guest-line.ts'
import type { Update } from './shared-value.ts'

/** `before`: the quantity in the buyer's cart, recorded before the first request for the line. */
type JoiningLine = GuestLine & { readonly before?: number }

/** What one buyer has left in this browser. No other buyer sees it. */
type Joining = {
  readonly lines: readonly JoiningLine[]
  /** Of the session in which the lines are added. */
  readonly token?: string | undefined
  /** About lines that did not fit. They stay until the buyer dismisses them. */
  readonly notes: readonly string[]
}

type Ledger = {
  /** The keys of the latest lines that were given to a buyer. A tab may still show these. */
  readonly taken: readonly string[]
  readonly buyers: Readonly<Record<number, Joining>>
}

export type CartSession = Pick<BuyerClient, 'cart' | 'addToCart' | 'mergeCart'>

export type Joiner = {
  readonly buyerId: number
  /** Of this tab's session. */
  readonly token: string
  readonly update: Update
  readonly sessionOf: (token: string) => CartSession
}

const listIn = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])
const isText = (value: unknown): value is string => typeof value === 'string'

function ledgerIn(value: unknown): Ledger {
  const { taken, buyers } = Object(value)
  return { taken: listIn(taken).filter(isText), buyers: Object(buyers) }
}

function joiningIn({ buyers }: Ledger, buyerId: number): Joining {
  const { lines, token, notes } = Object(buyers[buyerId])
  return {
    lines: listIn(lines).filter(isGuestLine),
    token: isText(token) ? token : undefined,
    notes: listIn(notes).filter(isText),
  }
}

function withJoining(ledger: Ledger, buyerId: number, joining: Joining): Ledger {
  const { [buyerId]: _, ...others } = ledger.buyers
  const isEmpty = joining.lines.length + joining.notes.length === 0
  return { ...ledger, buyers: isEmpty ? others : { ...others, [buyerId]: joining } }
}

async function change(
  { buyerId, update }: Pick<Joiner, 'buyerId' | 'update'>,
  next: (joining: Joining) => Joining,
): Promise<Joining> {
  const ledger = await update((value) => {
    const before = ledgerIn(value)
    return withJoining(before, buyerId, next(joiningIn(before, buyerId)))
  })
  return joiningIn(ledger, buyerId)
}

/** Gives the lines to this buyer, unless somebody has got them. The guest's cart can then drop them. */
export async function take(
  { buyerId, update }: Joiner,
  lines: readonly GuestLine[],
): Promise<void> {
  await update((value) => {
    const ledger = ledgerIn(value)
    const fresh = lines.filter(({ key }) => !ledger.taken.includes(key))
    const taken = [...ledger.taken, ...fresh.map(({ key }) => key)].slice(-2 * GUEST_LINES_MAX)
    const own = joiningIn(ledger, buyerId)
    return withJoining({ ...ledger, taken }, buyerId, { ...own, lines: [...own.lines, ...fresh] })
  })
}

export type Joined = {
  readonly notes: readonly string[]
  /** Lines that join later: a purchase locks the cart, or their products group is away. */
  readonly waiting: readonly GuestLine[]
}

/** Adds the lines that were taken. If it rejects, they stay, and a later call goes on. */
export async function join(joiner: Joiner): Promise<Joined> {
  for (;;) {
    const { lines, token, notes } = await change(joiner, (now) => ({
      ...now,
      token: now.lines.length > 0 ? (now.token ?? joiner.token) : undefined,
    }))
    if (token === undefined) return { notes, waiting: [] }
    try {
      const rest = await joinIn(joiner.sessionOf(token), lines, joiner)
      if (rest !== undefined) return { notes: rest.notes, waiting: rest.lines }
    } catch (error) {
      const hasEnded = error instanceof ApiProblem && error.status === 401
      if (!hasEnded || token === joiner.token) throw error
      await change(joiner, (now) => (now.token === token ? { ...now, token: undefined } : now))
    }
  }
}

export async function dismiss(joiner: Pick<Joiner, 'buyerId' | 'update'>): Promise<void> {
  await change(joiner, (now) => ({ ...now, notes: [] }))
}

const quantityIn = ({ lines }: CartBody, itemId: string): number =>
  lines.find((line) => line.itemId === itemId)?.quantity ?? 0

/** The servers have said no, and would say so again. */
const isRefusal = (error: unknown): error is ApiProblem =>
  error instanceof ApiProblem && error.status < 500 && ![401, 429].includes(error.status)

const isLocked = (error: unknown): boolean => hasCode(error, 'PURCHASE_IN_PROGRESS')

const refusalIn = (error: unknown): Promise<ApiProblem> =>
  isRefusal(error) ? Promise.resolve(error) : Promise.reject(error)

/** Resolves with what is left if a line has to wait. */
async function joinIn(
  session: CartSession,
  all: readonly GuestLine[],
  joiner: Joiner,
): Promise<Joining | undefined> {
  // After an interruption, an item can have a second line. That one waits for the next round.
  const isDue = ({ itemId, key }: GuestLine): boolean =>
    all.find((line) => line.itemId === itemId)?.key === key
  const cart = await session
    .mergeCart()
    .catch((error) => refusalIn(error).then(() => session.cart()))
  if (cart.purchaseId !== null) return await change(joiner, (now) => now)
  const { lines } = await change(joiner, (now) => ({
    ...now,
    lines: now.lines.map((line) =>
      isDue(line) ? { before: quantityIn(cart, line.itemId), ...line } : line,
    ),
  }))
  const notes = new Map<string, string | undefined>()
  /** The key for the next try of each line that waits. */
  const nextKeys = new Map<string, string>()
  for (const line of lines.filter(isDue)) {
    const hasJoined = quantityIn(cart, line.itemId) >= (line.before ?? 0) + line.quantity
    try {
      notes.set(line.key, hasJoined ? undefined : await add(session, line))
    } catch (error) {
      // A refusal is stored, and the same key would get it again.
      if (isLocked(error)) nextKeys.set(line.key, newKey())
      else if (isPaused(error)) nextKeys.set(line.key, line.key)
      else throw error
    }
  }
  await session.mergeCart().catch(refusalIn)
  const rest = await change(joiner, (now) => ({
    ...now,
    lines: now.lines
      .filter(({ key }) => !notes.has(key))
      .map((line) => ({ ...line, key: nextKeys.get(line.key) ?? line.key })),
    notes: [...now.notes, ...now.lines.flatMap(({ key }) => notes.get(key) ?? [])],
  }))
  return nextKeys.size > 0 ? rest : undefined
}

/** Adds as many units as there are. Resolves with a note for the buyer if that is not all. */
async function add(session: CartSession, line: GuestLine): Promise<string | undefined> {
  const { itemId, quantity, key } = line
  const refusalOf = (units: number): Promise<ApiProblem | undefined> =>
    session.addToCart(itemId, units, { idempotencyKey: `${key}:${units}` }).then(
      () => undefined,
      (error) => (isLocked(error) ? Promise.reject(error) : refusalIn(error)),
    )
  const refusal = await refusalOf(quantity)
  if (refusal === undefined) return undefined
  // A repeat gets the same refusal, and so asks for the same number.
  const { available, inCart } = refusal.body
  const fewer = Number(available) - Number(inCart)
  const last = refusal.code === 'OUT_OF_STOCK' && fewer > 0 ? await refusalOf(fewer) : refusal
  const name = isolated(line.name)
  if (last === undefined) {
    return `${name}: only ${available} left, so ${fewer} of your ${quantity} could be added.`
  }
  return `${name} was not added to your cart. ${reasonOf(last)}`
}

function reasonOf(refusal: ApiProblem): string {
  const { code, body } = refusal
  if (code === 'ITEM_NOT_FOUND') return 'It is no longer for sale.'
  if (code !== 'OUT_OF_STOCK') return problemText(refusal)
  return Number(body.available) > 0
    ? `Only ${body.available} left, and your cart has ${body.inCart} already.`
    : 'It is sold out, or not for sale at the moment.'
}
