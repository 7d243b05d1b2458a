/** The guest who orders at POST /checkout: a tier, an account, a session, and where the goods go. */
import { randomBytes } from 'node:crypto'
import type { Request, Response } from 'express'
import { assert } from '../../../common/assert.ts'
import type { RequestDeadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import type { Tier } from '../../../common/fair-queue.ts'
import { type Recipient, recipientLimits } from '../../../common/orders/address.ts'
import { UNKNOWN_COUNTRY } from '../../../common/orders/countries.ts'
import { countryIn } from '../../../common/orders/country-names.ts'
import { orderLimits } from '../../../common/orders/orders.ts'
import { foldCase } from '../../../common/unicode.ts'
import type { Idempotency } from '../../../platform/http/idempotency.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { deriveKey, signText } from '../../../platform/secrets/cluster-key.ts'
import { optionalFormText } from '../../../roles/api/order-fields.ts'
import { writeContext, writeOnce } from '../../../roles/server/groups.ts'
import { tokenHash } from '../../../roles/server/sessions.ts'
import type { BuyerOptions } from '../options.ts'
import type { BookOrder } from './bodies.ts'

export type Call = BuyerOptions & {
  readonly request: Request
  readonly response: Response
  readonly body: BookOrder
  readonly idempotency: Idempotency
  readonly deadline: RequestDeadline
}

const tiersOfCards: ReadonlyMap<string, Tier> = new Map([
  ['premium', 'premium'],
  ['basic', 'standard'],
])

export function tierOfGuest({ config, body: { clientCard } }: Call): Tier {
  if (!config.trustsClientCard || typeof clientCard !== 'string') return 'guest'
  return tiersOfCards.get(clientCard.trim().toLowerCase()) ?? 'guest'
}

/** Resolves with the hash of its token. Nobody gets the token, and the session ends by itself. */
export async function openSession(call: Call): Promise<Buffer> {
  const { groups, idempotency, deadline, config } = call
  const session = {
    role: 'BUYER',
    tokenHash: tokenHash(idempotency.requestIdFor('token')),
    context: writeContext(idempotency, 'session'),
    accountId: await guestAccount(call),
    idleTimeoutSeconds: config.sessionIdleSeconds,
    sessionsMax: config.sessionsMax,
  } as const
  await groups.customers.createSession(session, { deadline })
  return session.tokenHash
}

/**
 * There is one for each contact and address. Anybody can name any contact, and must not be able to
 * give its owner a bad record in screening. The queue goes by the tier of an account, so each tier
 * has its own. Nobody knows the password.
 */
async function guestAccount(call: Call): Promise<number> {
  const { groups, request, body, idempotency, deadline, config, passwords } = call
  const address = clientAddressOf(request)
  const tier = tierOfGuest(call)
  const guest = JSON.stringify([tier, foldCase(body.user.contact), address])
  const signed = signText(deriveKey(config.clusterSecret, 'fingerprint'), guest)
  const username = `guest-${Buffer.from(signed, 'base64url').toString('hex', 0, 12)}`
  const named = { role: 'BUYER', usernameKey: username } as const
  const find = async () =>
    (await groups.customers.getCredentials({ ...named, context: {} }, { deadline })).account
  const create = async () => {
    const { accountsPerWindow: limit, windowSeconds } = config.rateLimits
    const passwordHash = await passwords.hash(randomBytes(32).toString('base64url'), address)
    const wanted = { ...named, username, name: 'Guest', tier, passwordHash, address }
    const created = await writeOnce(idempotency, 'account', (context) =>
      groups.customers.createAccount({ ...wanted, context, limit, windowSeconds }, { deadline }),
    )
    return created.account
  }
  const findIfTaken = (error: unknown) => {
    if (error instanceof AppError && error.code === 'USERNAME_TAKEN') return find()
    throw error
  }
  const account = (await find()) ?? (await create().catch(findIfTaken))
  assert(account !== null, 'a username that is taken has an account')
  return account.id
}

const anyLine = optionalFormText(Number.MAX_SAFE_INTEGER, '')

/** What fits of a text or a number. Anything else counts as left out. */
function cut(value: unknown, lengthMax: number): string {
  const { data = '' } = anyLine.safeParse(typeof value === 'number' ? String(value) : value)
  return [...data].slice(0, lengthMax).join('').trim()
}

const fitted = (value: unknown, field: keyof typeof recipientLimits): string =>
  cut(value, recipientLimits[field])

/** A checkbox arrives as true, or as the text that a form sends. */
export function noteOf({ userComment, giftWrapping }: BookOrder): string {
  const isGift = giftWrapping === true || /^(true|on|yes|1)$/i.test(cut(giftWrapping, 5))
  const wrapping = isGift ? 'Please wrap it as a gift.' : ''
  return cut(`${wrapping} ${cut(userComment, orderLimits.note)}`, orderLimits.note)
}

export type Destination = {
  readonly recipient: Recipient
  /** As the guest has written it. */
  readonly country: string
}

export function destinationOf(body: BookOrder): Destination {
  const { user, billingAddress, shippingAddress, shippingMethod } = body
  const to = shippingAddress?.street ? shippingAddress : billingAddress
  const country = to.country || billingAddress.country
  const code = countryIn(country)
  const region = [fitted(to.state, 'region'), code ? '' : country].filter(Boolean).join(', ')
  const recipient = {
    name: user.name,
    line1: to.street ?? '',
    city: fitted(to.city, 'city'),
    region: fitted(region, 'region'),
    postalCode: fitted(to.zip, 'postalCode'),
    country: code ?? UNKNOWN_COUNTRY,
    contact: user.contact,
    shippingMethod: fitted(shippingMethod, 'shippingMethod'),
  }
  return { recipient, country }
}
