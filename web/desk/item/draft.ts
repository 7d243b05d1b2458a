/** An item as a seller types it into a form, and the requests that this text means. */
import { listIn, listText } from '../../../common/comma-list.ts'
import { type DetailName, detailNames, forEachDetail } from '../../../common/item-details.ts'
import type { Option } from '../../../common/listings.ts'
import { type Currency, formatAmount } from '../../../common/money.ts'
import type { ItemEdit, ItemRequest } from '../../../seller/api.ts'
import { readTypedAmount } from '../../../seller/import/read/values/numbers.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'

/** The path of a stored picture, or one that is not sent yet. */
export type DraftPicture = string | { readonly base64: string; readonly url: string }

export type TextField =
  'name' | 'category' | 'keywords' | 'condition' | 'price' | 'quantity' | 'sku' | DetailName

export type Draft = Readonly<Record<TextField, string>> & {
  readonly options: readonly Option[]
  readonly pictures: readonly DraftPicture[]
}

export const emptyDraft: Draft = {
  name: '',
  category: '',
  keywords: '',
  condition: 'new',
  price: '',
  quantity: '1',
  sku: '',
  ...forEachDetail(() => ''),
  options: [],
  pictures: [],
}

const fields = Object.keys(emptyDraft) as readonly (keyof Draft)[]

export function draftOf(item: ItemBody, { currencyDecimals }: Currency): Draft {
  return {
    name: item.listing?.name ?? item.name,
    category: String(item.category),
    keywords: listText(item.keywords),
    condition: item.condition,
    price: formatAmount(item.price.amount, currencyDecimals),
    quantity: String(item.quantity),
    sku: item.sku ?? '',
    ...forEachDetail((name) => item[name] ?? ''),
    options: item.options ?? [],
    pictures: item.pictures ?? [],
  }
}

/** With -1 for a number that cannot be read. The rules refuse that, and say what is allowed. */
export function requestOf(draft: Draft, { currency, currencyDecimals }: Currency): ItemRequest {
  const whole = (text: string): number => (/^\d+$/.test(text.trim()) ? Number(text) : -1)
  const price = readTypedAmount(draft.price, { currency, currencyDecimals })
  return {
    name: draft.name,
    category: whole(draft.category),
    keywords: listIn(draft.keywords),
    condition: draft.condition === 'used' ? 'used' : 'new',
    price: { amount: price.kind === 'amount' ? price.amount : -1, currency },
    quantity: whole(draft.quantity),
    sku: draft.sku.trim(),
    ...forEachDetail((name) => draft[name]),
    options: draft.options.filter(({ name, value }) => (name + value).trim() !== ''),
  }
}

/** Leaves out the fields that are empty. In an edit they would remove a value. */
export function newItemOf(draft: Draft, currency: Currency): ItemRequest {
  const request = requestOf(draft, currency)
  const empty = (['sku', 'options', ...detailNames] as const).filter(
    (field) => request[field]?.length === 0,
  )
  return { ...request, ...Object.fromEntries(empty.map((field) => [field, undefined])) }
}

export function changedFields(before: Draft, after: Draft): (keyof Draft)[] {
  return fields.filter((field) => JSON.stringify(before[field]) !== JSON.stringify(after[field]))
}

/** Only what has changed. Pictures and units have requests of their own. */
export function editBetween(before: Draft, after: Draft, currency: Currency): ItemEdit {
  const request = requestOf(after, currency)
  return Object.fromEntries(
    changedFields(before, after).flatMap((field) =>
      field === 'pictures' || field === 'quantity' ? [] : [[field, request[field]]],
    ),
  )
}

/**
 * The draft after the item has changed from `before` to `now`: what the seller has typed stays, and
 * the rest follows the item. Typed units give way, because they were meant as so many more or less.
 */
export function rebased(draft: Draft, before: Draft, now: Draft): Draft {
  const typed = changedFields(before, draft).filter(
    (field) => field !== 'quantity' || before.quantity === now.quantity,
  )
  const merged = { ...now, ...Object.fromEntries(typed.map((field) => [field, draft[field]])) }
  const exists = (one: DraftPicture): boolean =>
    typeof one !== 'string' || now.pictures.includes(one)
  return { ...merged, pictures: merged.pictures.filter(exists) }
}

/** `linen-shirt-3f9a1c2b77d0`. Sellers read it in their export. `key` is random. */
export function newHandle(name: string, key: string): string {
  const words = name.toLowerCase().match(/[a-z0-9]{1,20}/g) ?? []
  return [...words.slice(0, 5), key.replaceAll('-', '').slice(0, 12)].join('-')
}
