/**
 * Finds accounts by the beginning of a name or an email address. Each place that has one is a sorted
 * index of schema.sql, of which a search reads a few entries, however many match.
 */
import { domainToUnicode } from 'node:url'
import { z } from 'zod'
import { fold, spellingsOf } from '../../common/fold.ts'
import { EMAIL_LENGTH_MAX, UNNAMED_BUYER } from '../../common/office/mail.ts'
import { isPlainText } from '../../common/unicode.ts'
import {
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { type AccountRow, accounts, isErased, type Role } from '../accounts/tables.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type { FoundAccounts__Output } from '../gen/index.ts'
import { withEmails } from './accounts.ts'

/** With room for punycode, and for characters that are two code units. */
const typed = z
  .string()
  .min(1)
  .max(4 * EMAIL_LENGTH_MAX)
  .refine(isPlainText, { error: 'must be plain text' })

const search = z.object({ role: field.role, text: typed, email: typed, limit: pageLimit })

/** A name or an email address in a table. All is SQL, and must agree with an index. */
type Place = {
  readonly table: string
  readonly where: string
  readonly value: string
  readonly id: string
}

type Index = Place & { readonly key: string; readonly starts: 'names' | 'emails' }

function indexesOf(role: Role): Index[] {
  const ofBuyers = (...places: Place[]): Place[] => (role === 'buyer' ? places : [])
  const own = (table: string, value: string, where = 'true'): Place => ({
    table,
    value,
    where: `role = '${role}' AND ${where}`,
    id: table === 'accounts' ? 'id' : 'account_id',
  })
  const inNotes = (detail: string): Place => {
    const value = `details ->> '${detail}'`
    return { table: 'notes', where: `${value} <> ''`, value, id: 'buyer_id' }
  }
  const recipients = { where: 'buyer_id IS NOT NULL', value: "recipient ->> 'name'" }
  const names = [
    own('accounts', 'name', `username_key <> '' AND name <> '${UNNAMED_BUYER}'`),
    ...ofBuyers({ table: 'addresses', ...recipients, id: 'buyer_id' }, inNotes('collector')),
  ]
  const emails = [
    own('emails', 'address'),
    own('emails', 'pending', 'address IS NULL'),
    own('former_emails', 'address'),
    ...ofBuyers(inNotes('email')),
  ]
  const byWord = (place: Place, word: number): Index => {
    const key = `state.name_key(${place.value}, ${word})`
    const where = `${place.where} AND ${key} IS NOT NULL`
    return { ...place, where, key: `${key} COLLATE "C"`, starts: 'names' }
  }
  return [
    ...names.flatMap((place) => [1, 2, 3, 4, 5].map((word) => byWord(place, word))),
    ...emails.map(
      (place): Index => ({
        ...place,
        key: `lower((${place.value}) COLLATE "C")`,
        starts: 'emails',
      }),
    ),
  ]
}

/**
 * Steps from one pair of key and account to the next. A buyer has a note for each of her pickups,
 * and a plain scan would read them all.
 */
function walkSql({ table, where, value, id, key, starts }: Index, place: number): string {
  const first = (condition: string): string => `(
    SELECT ${key} AS key, ${id} AS id, (${value}) COLLATE "C" AS value FROM state.${table}
    WHERE ${where} AND ${condition} ORDER BY 1, 2 LIMIT 1)`
  return `
    SELECT hit.*, rank, ${place} AS place, ${starts === 'emails'} AS is_email FROM ${starts}, LATERAL (
      WITH RECURSIVE walk AS (
        SELECT *, 1 AS step FROM ${first(`${key} >= start`)} AS entry
        UNION ALL
        SELECT entry.*, step + 1
        FROM walk, LATERAL ${first(`(${key}, ${id}) > (walk.key, walk.id)`)} AS entry
        WHERE step < $3 AND starts_with(walk.key, start)
      ) SELECT * FROM walk WHERE starts_with(key, start)
    ) AS hit`
}

/** With its first word last, `Anna Müller` also finds Anna Maria Müller. */
const searchSql = (role: Role): string => `
  WITH names AS MATERIALIZED (
    SELECT state.name_key(spelling, word) COLLATE "C" AS start, min(10 * word + number) AS rank
    FROM unnest($1::text[]) WITH ORDINALITY AS typed (spelling, number),
      (VALUES (1), (2)) AS words (word)
    GROUP BY 1
  ), emails AS MATERIALIZED (
    SELECT start COLLATE "C" AS start, 10 + number AS rank
    FROM unnest($2::text[]) WITH ORDINALITY AS typed (start, number)
  )
  ${indexesOf(role).map(walkSql).join(' UNION ALL ')}
  ORDER BY rank, key, place, id`

const searchSqls = { buyer: searchSql('buyer'), seller: searchSql('seller') }

type Hit = Record<'key' | 'value', string> & { id: number; step: number; is_email: boolean }

export const accountSearchQueries = {
  searchAccounts: query({ callers: [], shape: search, answer: searchAccounts }),
}

async function searchAccounts(
  { role, text, email, limit }: z.output<typeof search>,
  source: ReadSource,
): Promise<FoundAccounts__Output> {
  // The text itself comes first, because SQL folds fewer letters than spellingsOf() does.
  const spellings = [text, ...spellingsOf(text)]
  const values = [spellings, emailStarts(text, email), limit + 1]
  const read = await selectRows<Hit>(source.pool, `search: ${role}`, searchSqls[role], values)
  const foundBy = new Map<number, string>()
  for (const { id, key, value, is_email } of read) {
    const isMatch = !is_email || !text.includes('@') || beginsAddress(text, email, key)
    if (isMatch && !foundBy.has(id)) foundBy.set(id, value)
  }
  const keys = [...foundBy.keys()].slice(0, limit).map((id) => ({ role, id }))
  // Erasing a long history takes several commands, and some of its rows may still be there.
  const found = (await findRows(source, accounts, keys)).filter(
    (row): row is AccountRow => row !== undefined && !isErased(row),
  )
  return {
    accounts: (await withEmails(found, source)).map((account, place) => ({
      account,
      foundBy: foundBy.get(found[place]?.id ?? 0) ?? '',
    })),
    hasMore: foundBy.size > limit || read.some(({ step }) => step > limit),
  }
}

/** The punycode of `mül` is not the beginning of that of `müller`. So any punycode may follow. */
function emailStarts(text: string, email: string): string[] {
  if (!text.includes('@')) return spellingsOf(text).filter((one) => one !== '')
  const whole = email.toLowerCase()
  return [...new Set([whole, whole.replace(/[^@.]*$/, 'xn--')])]
}

function beginsAddress(text: string, email: string, address: string): boolean {
  const readable = address.replace(/[^@]*$/, (domain) => domainToUnicode(domain))
  return address.startsWith(email.toLowerCase()) || fold(readable).startsWith(fold(text))
}
