/** Finds the unread columns that may hold the price, the stock or the status. Their values decide. */
import { groupBy } from '../../../../common/group-by.ts'
import type { Field } from '../catalogue.ts'
import type { Header, Source } from '../layouts/header.ts'
import type { Heading } from '../layouts/headings.ts'
import {
  looksLikePrice,
  looksLikeStatus,
  priceKindOf,
  stockLikeness,
} from '../layouts/lookalikes.ts'
import { tableLayout } from '../layouts/tables.ts'
import { excerpt } from '../report.ts'
import { cellAt, type Table } from '../table.ts'
import { isOurs } from '../values/currency.ts'
import { statusOf } from '../values/words.ts'

/** For one field. Each takes memory in every row, and time. */
const GUESSES_MAX = 30

export function withGuesses(header: Header, currency: string): Header {
  const { sources, unread } = header
  const isOpen = (field: Field) =>
    !sources.some((one) => one.field === field && one.origin !== 'usual')
  const guesses = (field: Field, headings: readonly Heading[]): Source[] =>
    headings.slice(0, GUESSES_MAX).map((heading) => ({ ...heading, field, origin: 'guess' }))
  const mayBePrice = ({ name, currency: its = currency }: Heading) =>
    looksLikePrice(name) && priceKindOf(name) !== 'cost' && isOurs(its, currency)
  const added = [
    ...guesses('price', isOpen('price') ? unread.filter(mayBePrice) : []),
    ...guesses('quantity', isOpen('quantity') ? stockLookalikes(header) : []),
    ...guesses('status', statusLookalikes(header)),
  ]
  return { ...header, sources: [...sources, ...added] }
}

/** The likeliest first. In another language, any column may be the stock. */
function stockLookalikes({ sources, unread, isEnglish }: Header): Heading[] {
  const isQuantity = ({ place }: Heading) =>
    sources.some((one) => one.place === place && one.field === 'quantity')
  const ofAvailability = sources.filter((one) => one.field === 'availability' && !isQuantity(one))
  const named = [...unread, ...ofAvailability].filter(({ name }) => name !== '')
  const byLikeness = groupBy(named, ({ name }) => stockLikeness(name))
  const wanted = ['likely', 'perhaps', 'unknown'] as const
  return wanted.slice(0, isEnglish ? 2 : 3).flatMap((one) => byLikeness.get(one) ?? [])
}

function statusLookalikes({ layout, sources, unread }: Header): readonly Heading[] {
  if (layout !== tableLayout) return []
  const isUnknownLanguage = sources.some(
    ({ field, name }) => field === 'price' && !looksLikePrice(name) && !/cost|amount/i.test(name),
  )
  return unread.filter(({ name }) => isUnknownLanguage || looksLikeStatus(name))
}

/** A guessed column leaves no row out, but no row that it may mark as a draft is sold. */
export function doubtStatuses(table: Table): void {
  const slots = table.slots('status')
  for (const slot of slots.filter(({ origin }) => origin === 'guess')) {
    const cells = new Set(table.rows.map((row) => cellAt(row, slot)).filter(Boolean))
    const statuses = new Set([...cells].slice(0, 20).map(statusOf))
    if (statuses.has(undefined) || !statuses.has('for sale')) continue
    const message = `the column "${excerpt(slot.name)}" may say that it is not for sale. Choose the column as the status, or ignore it`
    const doubt = { field: 'quantity', message } as const
    for (const row of table.rows) {
      const cell = cellAt(row, slot)
      if (cell !== '' && statusOf(cell) !== 'for sale') table.doubtByOtherColumn(row, doubt)
    }
  }
  table.choose('status', ...slots.filter(({ origin }) => origin !== 'guess'))
}
