/** The fields that narrow and sort a list of items. On a phone, a button shows them. */
import { SlidersHorizontal } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { SearchQuery } from '../../../buyer/api.ts'
import { Select } from '../../kit/components.tsx'
import { categoryOptions, priceHint, settings } from '../../kit/market.ts'
import { amountFrom, MoneyField } from '../../kit/money-field.tsx'
import { type ChangeParams, type SearchParams, sortsFor } from './params.ts'

const conditions = [
  ['', 'New or used'],
  ['new', 'New'],
  ['used', 'Used'],
] as const

type SortProps = { readonly query: SearchQuery; readonly change: ChangeParams }

export function Filters({ params, query, change }: SortProps & { readonly params: SearchParams }) {
  const [isOpen, setOpen] = useState(false)
  const inUse = [params.category, params.condition, params.min, params.max].filter(Boolean).length
  const price = (name: 'min' | 'max', used: number | undefined) => {
    const text = params[name] ?? ''
    // `19.` is on its way to `19.99`.
    const isWrong = text !== '' && !/^\d+[.,]\d?$/.test(text) && amountFrom(text) === undefined
    const isTooLow = amountFrom(text) !== undefined && used === undefined
    return {
      value: text,
      problem: isWrong ? priceHint : isTooLow ? 'This is below the lowest price.' : undefined,
      onText: (typed: string) => change({ [name]: typed }),
    }
  }
  return (
    <div class="stack filtering">
      <button
        type="button"
        class="button plain"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <SlidersHorizontal size={18} /> Filter and sort{inUse > 0 && ` (${inUse})`}
      </button>
      <fieldset class="filters" aria-label="Filters">
        <Select
          label="Category"
          value={String(query.category ?? '')}
          options={[['', 'All'], ...categoryOptions(query.category)]}
          onChange={(category) => change({ category })}
        />
        <Select
          label="Condition"
          value={query.condition ?? ''}
          options={conditions}
          onChange={(condition) => change({ condition })}
        />
        <MoneyField label={`Price from (${settings.currency})`} {...price('min', query.minPrice)} />
        <MoneyField
          label={`Price up to (${settings.currency})`}
          {...price('max', query.maxPrice)}
        />
        <SortBy query={query} change={change} />
      </fieldset>
    </div>
  )
}

export function SortBy({ query, change }: SortProps) {
  const sorts = sortsFor(query.keywords !== undefined)
  return (
    <Select
      label="Sort by"
      value={query.sort ?? sorts[0]?.[0] ?? ''}
      options={sorts}
      onChange={(sort) => change({ sort })}
    />
  )
}
