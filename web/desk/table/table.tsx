/** A compact table whose rows can be ticked and sorted. On a phone, each row wraps into lines. */
import { ArrowDown, ArrowUp } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import type { Identified, Selection } from './selection.tsx'
import './table.css'

export type Column<Row> = {
  readonly title: string
  readonly cell: (row: Row) => ComponentChildren
  /**
   * `main` takes the room that is left, and a phone's first line. `figure` is aligned at the end.
   * `tools` shows no title. A phone leaves out `extra`.
   */
  readonly kind?: 'main' | 'figure' | 'tools' | 'extra'
  /** The values of `sort` that order the rows by this column. */
  readonly sorts?: { readonly ascending: string; readonly descending: string }
}

type Sorting = { readonly value: string; readonly onChange: (value: string) => void }

type Props<Row extends Identified> = {
  readonly label: string
  readonly columns: readonly Column<Row>[]
  readonly rows: readonly Row[]
  /** Completes "Select …" for screen readers. */
  readonly nameOf: (row: Row) => string
  readonly selection: Selection<Row>
  readonly sort?: Sorting
  /** The rows are still those of another search or page, so they cannot be ticked. */
  readonly isStale?: boolean
}

/** The browser restores the scroll position before the rows have arrived, which is too early. */
let lastClick: { readonly url: string; readonly scrollY: number } | undefined

function rememberScroll(): void {
  lastClick = { url: location.href, scrollY }
}

function restoreScroll(): void {
  if (lastClick?.url === location.href) scrollTo(0, lastClick.scrollY)
  lastClick = undefined
}

export function Table<Row extends Identified>(props: Props<Row>) {
  const { label, columns, rows, nameOf, selection, sort, isStale = false } = props
  useLayoutEffect(restoreScroll, [])
  const tickedCount = rows.filter(selection.has).length
  const tick = (name: string, own: readonly Row[], isPartly = false) => (
    <input
      type="checkbox"
      aria-label={`Select ${name}`}
      disabled={isStale}
      checked={own.every(selection.has)}
      indeterminate={isPartly}
      onChange={(event) => selection.set(own, event.currentTarget.checked)}
    />
  )
  return (
    <table class="compact" aria-label={label} aria-busy={isStale} onClickCapture={rememberScroll}>
      <thead>
        <tr>
          <th class="ticks">
            <div class="row">
              {tick('this page', rows, tickedCount > 0 && tickedCount < rows.length)}
              <span aria-hidden="true">Select this page</span>
            </div>
          </th>
          {columns.map((column) => (
            <Title key={column.title} column={column} sort={sort} />
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.id}>
            <td class="ticks">{tick(nameOf(row), [row])}</td>
            {columns.map(({ title, kind, cell }) => (
              <td key={title} class={kind && `is-${kind}`}>
                {cell(row)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Title<Row>(props: { readonly column: Column<Row>; readonly sort: Sorting | undefined }) {
  const { column, sort } = props
  const { title, kind, sorts } = column
  const look = kind && `is-${kind}`
  if (sorts === undefined || sort === undefined) {
    return <th class={look}>{kind === 'tools' ? <span class="unseen">{title}</span> : title}</th>
  }
  const order = (['ascending', 'descending'] as const).find((one) => sorts[one] === sort.value)
  const Arrow = order === 'ascending' ? ArrowUp : ArrowDown
  const turn = () => sort.onChange(order === 'ascending' ? sorts.descending : sorts.ascending)
  return (
    <th class={look} aria-sort={order}>
      <button type="button" onClick={turn}>
        {title} {order && <Arrow size={14} />}
      </button>
    </th>
  )
}
