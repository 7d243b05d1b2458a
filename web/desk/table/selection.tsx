/** The rows that the seller has ticked, and the bar with what can be done to them. */
import { X } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { Button } from '../../kit/components.tsx'
import { counted } from '../../kit/words.ts'
import { seller } from '../seller.ts'

export type Identified = { readonly id: string }

export type Selection<Row extends Identified> = {
  /** Also those on other pages, as they were when they were ticked. */
  readonly rows: readonly Row[]
  /** All that match are meant. Whoever acts on them has to load them. */
  readonly isAll: boolean
  /** How many of all that match were unticked since. `has` is false for them. */
  readonly leftOutCount: number
  has(row: Identified): boolean
  set(rows: readonly Row[], isTicked: boolean): void
  selectAll(): void
  clear(): void
  /** Has the same rows ticked when the seller comes back to this list. */
  putAside(): void
}

type Ticked<Row> = {
  readonly key: string
  readonly rows: ReadonlyMap<string, Row>
  /** Only while all that match are meant: the ids of the exceptions. */
  readonly leftOut: ReadonlySet<string> | undefined
}

let aside: { readonly token: string | undefined; readonly ticked: Ticked<Identified> } | undefined

/** Only once, and only for the same seller. Its key tells which kind of row it has. */
function takeAside<Row>(): Ticked<Row> | undefined {
  const ticked = aside?.token === seller.token ? aside?.ticked : undefined
  aside = undefined
  return ticked as Ticked<Row> | undefined
}

/** Empty again whenever `key` changes, so that no action reaches a row of another list. */
export function useSelection<Row extends Identified>(key: string): Selection<Row> {
  const none: Ticked<Row> = { key, rows: new Map(), leftOut: undefined }
  const [kept, keep] = useState(() => takeAside<Row>() ?? none)
  if (kept.key !== key) keep(none)
  const ticked = kept.key === key ? kept : none
  return {
    rows: [...ticked.rows.values()],
    isAll: ticked.leftOut !== undefined,
    leftOutCount: ticked.leftOut?.size ?? 0,
    has: ({ id }) => (ticked.leftOut ? !ticked.leftOut.has(id) : ticked.rows.has(id)),
    set(changed, isTicked) {
      const rows = new Map(ticked.rows)
      const leftOut = ticked.leftOut && new Set(ticked.leftOut)
      for (const row of changed) {
        if (isTicked) {
          rows.set(row.id, row)
          leftOut?.delete(row.id)
        } else {
          rows.delete(row.id)
          leftOut?.add(row.id)
        }
      }
      keep({ key, rows, leftOut })
    },
    selectAll: () => keep({ ...ticked, leftOut: new Set() }),
    clear: () => keep(none),
    putAside() {
      aside = { token: seller.token, ticked }
    },
  }
}

type BarProps<Row extends Identified> = {
  readonly selection: Selection<Row>
  /** What a row is: `item`. */
  readonly thing: string
  /** The list has other pages. */
  readonly hasMore: boolean
  /** The buttons. */
  readonly children: ComponentChildren
}

/** Stands below the table and stays in view, so that ticking a row moves no other one. */
export function SelectionBar<Row extends Identified>(props: BarProps<Row>) {
  const { selection, thing, hasMore, children } = props
  const { rows, isAll, leftOutCount } = selection
  if (rows.length === 0 && !isAll) return null
  const except = leftOutCount > 0 ? `, except ${leftOutCount}` : ''
  return (
    <section class="selection-bar row" aria-label={`Selected ${thing}s`}>
      <Button look="quiet" icon={X} label="Clear the selection" onClick={selection.clear} />
      <strong role="status">
        {isAll ? `All ${thing}s that match${except}` : `${counted(rows.length, thing)} selected`}
      </strong>
      {hasMore && (!isAll || leftOutCount > 0) && (
        <Button look="link" onClick={selection.selectAll}>
          Select all that match
        </Button>
      )}
      <div class="row">{children}</div>
    </section>
  )
}
