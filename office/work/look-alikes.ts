/** The shops whose names look like that of another shop, or of the marketplace. */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { pagesOf } from '../../common/pages.ts'
import { acceptedName, acceptNameAction } from '../../common/shops.ts'
import { mixedScripts } from '../../common/unicode.ts'
import type { LookAlikes__Output, NamedShop__Output } from '../../db-customers/api.ts'
import { page } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { printResult, type ShownColumn, shownTime } from '../../roles/cli/output.ts'
import { timeOf } from '../../roles/server/wire.ts'
import { lookAlike, type LookAlikeBody, type ManagedAccountBody } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { wordsColumn } from '../cli/columns.ts'
import type { Connection } from '../cli/connection.ts'
import { noteFlag } from '../cli/terms.ts'
import { accountNamed, readAccount } from './accounts.ts'
import { withAuditLog } from './audit-log.ts'
import { operationsOf } from './define.ts'
import { type OfficeCall, pageOf } from './office.ts'

const define = operationsOf('Accounts')

export async function readLookAlikes(
  { office, withDeadline }: OfficeCall,
  { cursor, limit }: { readonly cursor: string; readonly limit: number },
): Promise<LookAlikes__Output & { readonly marketplaceName: string }> {
  const { name } = await office.customers.getSettings({ context: {} }, withDeadline())
  const marketplaceName = name || office.config.shopName
  const request = { context: {}, marketplaceName, cursor, limit }
  return { ...(await office.customers.listLookAlikes(request, withDeadline())), marketplaceName }
}

const columns: readonly ShownColumn<LookAlikeBody>[] = [
  { title: 'seller', value: ({ shop }) => shop.account.username },
  wordsColumn('name', ({ shop }) => nameText(shop)),
  wordsColumn('looks like', originalText),
  { title: 'first', value: firstText },
]

export const listLookAlikes = define({
  route: 'GET /v1/look-alikes',
  summary: "List the shops whose names look like another shop's, or the marketplace's",
  description:
    'Of two shops, it lists the one that took its present name later. Accepted names, and ' +
    'suspended, refused and deleted sellers, are left out. The newest sellers come first.',
  query: requests.page,
  answer: page(lookAlike),
  async run(call, query) {
    const { cursor = '', limit } = query
    const { lookAlikes, marketplaceName, nextCursor } = await readLookAlikes(call, {
      cursor,
      limit,
    })
    async function bodyOf(shop: NamedShop__Output | null): Promise<LookAlikeBody['shop']> {
      assert(shop !== null, 'a look-alike has a shop')
      const account = await readAccount(call, { role: 'seller', id: shop.sellerId })
      const isRenamed = shop.nameNumber > 1
      const namedAt = timeOf(shop.namedAtMs)
      return { account, namedAt, isRenamed, mixedScripts: mixedScripts(account.name) }
    }
    const items = lookAlikes.map(async ({ shop, other, isLikeMarketplace, isOtherFirst }) => ({
      shop: await bodyOf(shop),
      marketplace: isLikeMarketplace ? marketplaceName : null,
      other: other && (await bodyOf(other)),
      isOtherFirst,
    }))
    return pageOf(await Promise.all(items), '/v1/look-alikes', query, nextCursor)
  },
  command: {
    name: 'look-alikes',
    description: 'list the shops whose names look like another',
    list: { columns, whenEmpty: 'No shop has a name that looks like another.' },
  },
})

/** Adds `looksLike` to those who wait for approval, and are on either side of a pair in that list. */
export async function markApplicants(
  call: OfficeCall,
  accounts: readonly ManagedAccountBody[],
): Promise<ManagedAccountBody[]> {
  const waits = ({ standing }: ManagedAccountBody): boolean => standing === 'unapproved'
  if (!accounts.some(waits)) return [...accounts]
  const marks = new Map<number, ManagedAccountBody['looksLike']>()
  const named = ({ sellerId, name }: NamedShop__Output) => ({ sellerId, name })
  const pages = pagesOf((cursor) => readLookAlikes(call, { cursor, limit: field.PAGE_LIMIT_MAX }))
  for await (const { lookAlikes, marketplaceName } of pages) {
    for (const { shop, other, isLikeMarketplace } of lookAlikes) {
      assert(shop !== null, 'a look-alike has a shop')
      const marketplace = isLikeMarketplace ? marketplaceName : null
      marks.set(shop.sellerId, { marketplace, shop: other && named(other) })
      if (other !== null && !marks.has(other.sellerId)) {
        marks.set(other.sellerId, { marketplace: null, shop: named(shop) })
      }
    }
  }
  return accounts.map((account) => {
    const looksLike = waits(account) ? marks.get(account.id) : undefined
    return looksLike ? { ...account, looksLike } : account
  })
}

/** The entry in the audit log is the whole effect, because the list reads that log. */
export const acceptName = define({
  route: 'POST /v1/look-alikes/{id}/accept',
  summary: 'Take the seller with this id off that list, for as long as the name stays the same',
  params: requests.numbered,
  body: z.strictObject({
    name: z.string(field.notText).meta({
      description: 'The name that you have seen, because the seller may change it at any time.',
      examples: ['Corner Bakery'],
    }),
    note: requests.note,
  }),
  answer: z.object({
    wasListed: z.boolean().meta({ description: 'False: there was nothing to accept.' }),
  }),
  problems: ['ACCOUNT_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  harmless: true,
  async run(call, { id, name, note }) {
    const account = { role: 'seller', id } as const
    // A page begins below its cursor.
    const [first] = (await readLookAlikes(call, { cursor: String(account.id + 1), limit: 1 }))
      .lookAlikes
    if (first?.shop?.sellerId !== account.id) {
      await readAccount(call, account)
      return { wasListed: false }
    }
    const { shop, isLikeMarketplace } = first
    if (shop.name !== name) {
      const message = `This shop is called ${shop.name} now. Nothing is accepted. Look at it again.`
      throw new AppError('ILLEGAL_TRANSITION', { message })
    }
    const subject = acceptedName(account.id, shop.nameNumber, isLikeMarketplace)
    return await withAuditLog(
      call,
      { action: acceptNameAction, subject, note, account },
      async () => ({
        wasListed: true,
      }),
    )
  },
  command: {
    name: 'accept-name',
    description: 'take a seller off that list',
    arguments: { username: '' },
    flags: { note: noteFlag },
    action: accept,
  },
})

function nameText({ account, namedAt, mixedScripts }: LookAlikeBody['shop']): string {
  const mixture = mixedScripts.length > 0 ? `, mixes ${mixedScripts.join(' and ')}` : ''
  return `${account.name} (since ${shownTime(namedAt)}${mixture})`
}

function originalText({ marketplace, other }: LookAlikeBody): string {
  const ofShop = other && `${other.account.username}: ${nameText(other)}`
  return [marketplace && 'the marketplace', ofShop].filter(Boolean).join(', and ')
}

function firstText({ other, isOtherFirst }: LookAlikeBody): string {
  if (other === null) return ''
  return isOtherFirst ? other.account.username : 'not known'
}

async function accept(
  connection: Connection,
  { username, note }: { readonly username: string; readonly note?: string },
): Promise<void> {
  const key = await accountNamed(connection.call(), { role: 'seller', username })
  const { name } = await readAccount(connection.call(), key)
  const input = acceptName.validate({ id: key.id, name, note }, { note: '--reason' })
  const result = await acceptName.run(connection.call(), input)
  const text = result.wasListed
    ? `The name ${name} of the seller ${username} is accepted.`
    : `The seller ${username} is not on the list of \`./agora accounts look-alikes\`. Nothing is changed.`
  printResult(connection, result, text)
}
