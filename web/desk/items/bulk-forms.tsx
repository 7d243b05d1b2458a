/** What can be done to many items at once: what each action asks, and the edits that it makes. */
import type { ComponentChildren, ComponentType, VNode } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { changedBy, isPercent, percentRule } from '../../../common/price-change.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import type { ItemEdit } from '../../../seller/api/item-requests.ts'
import { Field, Notice, Select } from '../../kit/components.tsx'
import { categoryOptions, moneyText } from '../../kit/market.ts'
import { abridged, counted } from '../../kit/words.ts'
import { doubtsText } from '../item/status.tsx'
import type { Change } from './bulk.ts'

type Props = {
  readonly items: readonly ItemBody[]
  /** Puts the fields into a form whose button sends these changes. */
  readonly form: (changes: readonly Change[], fields: ComponentChildren) => VNode
}

type ActionForm = {
  readonly Fields: ComponentType<Props>
  /** `items`: as in `3 items`. */
  readonly done: (items: string) => string
}

export const forms = {
  Publish: { Fields: Publish, done: (items) => `Published ${items}.` },
  Unpublish: { Fields: TakeOffSale, done: (items) => `Unpublished ${items}.` },
  'Change category': { Fields: Category, done: (items) => `Moved ${items}.` },
  'Change prices': { Fields: Prices, done: (items) => `Changed the price of ${items}.` },
} as const satisfies Record<string, ActionForm>

export type BulkAction = keyof typeof forms

export const bulkActions = Object.keys(forms) as BulkAction[]

const PREVIEW_ROWS = 5

const forEach = (items: readonly ItemBody[], edit: ItemEdit): Change[] =>
  items.map((item) => ({ item, edit: { id: item.id, ...edit } }))

/** The drafts that an import was unsure about need a tick of their own. */
function Publish({ items, form }: Props) {
  const [isChecked, setChecked] = useState(false)
  const doubted = items.filter(({ doubts }) => doubts)
  const published = isChecked ? items : items.filter(({ doubts }) => !doubts)
  const hiddenCount = published.filter(({ hidden }) => hidden).length
  return form(
    forEach(published, { isDraft: false }),
    <>
      <p>
        Buyers can find and buy published products, at the prices that they have now.
        {hiddenCount > 0 &&
          ` ${counted(hiddenCount, 'product')} will stay hidden by the marketplace.`}
      </p>
      {doubted.length > 0 && (
        <>
          <Notice tone="warning">
            An import was unsure about {counted(doubted.length, 'product')}:
          </Notice>
          <ul class="bulk-list">
            {doubted.slice(0, PREVIEW_ROWS).map(({ id, name, price, quantity, doubts = [] }) => (
              <li key={id}>
                <a href={`/items/${id}`}>
                  <bdi>{abridged(name)}</bdi>
                </a>
                : {moneyText(price)}, {counted(quantity, 'unit')}. Check the {doubtsText(doubts)}.
              </li>
            ))}
            {doubted.length > PREVIEW_ROWS && (
              <li>and {(doubted.length - PREVIEW_ROWS).toLocaleString()} more</li>
            )}
          </ul>
          <label class="tick">
            <input type="checkbox" checked={isChecked} onChange={() => setChecked(!isChecked)} /> I
            have checked these. Publish them, too
          </label>
        </>
      )}
    </>,
  )
}

function TakeOffSale({ items, form }: Props) {
  return form(
    forEach(items, { isDraft: true }),
    <p>They become drafts, which buyers can neither find nor buy. Open orders are not affected.</p>,
  )
}

function Category({ items, form }: Props) {
  const [category, setCategory] = useState('')
  return form(
    category === '' ? [] : forEach(items, { category: Number(category) }),
    <>
      <Select
        label="New category"
        value={category}
        options={[['', 'Choose one'], ...categoryOptions(undefined)]}
        onChange={setCategory}
      />
      {items.some(({ listing }) => listing) && <p>All variants of a listing move together.</p>}
    </>,
  )
}

/** `5`, `+5 %`, `-7,5`. Undefined: no percentage by which prices can be changed. */
function percentFrom(text: string): number | undefined {
  const [, number] = /^([+-]?\d+(?:[.,]\d{1,2})?) ?%?$/.exec(text.trim().replace('−', '-')) ?? []
  const percent = Number(number?.replace(',', '.'))
  return isPercent(percent) ? percent : undefined
}

function Prices({ items, form }: Props) {
  const [text, setText] = useState('')
  const box = useRef<HTMLDivElement>(null)
  // The dialog was open before the items had arrived.
  useEffect(() => box.current?.querySelector('input')?.focus(), [])
  const percent = percentFrom(text)
  const changes = items.flatMap((item): Change[] => {
    const { id, price } = item
    if (percent === undefined || changedBy(price.amount, percent) === price.amount) return []
    return [{ item, edit: { id, ifPrice: price, pricePercent: percent } }]
  })
  const isHalfTyped = /^[+−-]?(\d+[.,])?$/.test(text.trim())
  return form(
    changes,
    <div class="stack" ref={box}>
      <Field
        label="Change by (%)"
        autocomplete="off"
        value={text}
        hint="5 raises the prices by 5 %, and -10 lowers them by 10 %."
        problem={percent === undefined && !isHalfTyped ? `This ${percentRule}.` : undefined}
        onInput={(event) => setText(event.currentTarget.value)}
      />
      {percent !== undefined && changes.length > 0 && (
        <Preview changes={changes} percent={percent} />
      )}
      {percent !== undefined && changes.length < items.length && (
        <p>After rounding, {counted(items.length - changes.length, 'price')} will stay the same.</p>
      )}
    </div>,
  )
}

function Preview({
  changes,
  percent,
}: {
  readonly changes: readonly Change[]
  readonly percent: number
}) {
  return (
    <table aria-label="Preview">
      <thead>
        <tr>
          <th>Product</th>
          <th class="figure">Now</th>
          <th class="figure">New</th>
        </tr>
      </thead>
      <tbody>
        {changes.slice(0, PREVIEW_ROWS).map(({ item: { id, name, price } }) => (
          <tr key={id}>
            <td>
              <bdi>{abridged(name)}</bdi>
            </td>
            <td class="figure">{moneyText(price)}</td>
            <td class="figure">{moneyText({ amount: changedBy(price.amount, percent) })}</td>
          </tr>
        ))}
        {changes.length > PREVIEW_ROWS && (
          <tr>
            <td colSpan={3} class="muted">
              and {(changes.length - PREVIEW_ROWS).toLocaleString()} more
            </td>
          </tr>
        )}
      </tbody>
    </table>
  )
}
