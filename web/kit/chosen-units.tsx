/** The fields in which a seller or the operator chooses some of the units of an order. */
import { useState } from 'preact/hooks'
import { countOf, type OrderLine, unitsBy } from '../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../roles/api/orders.ts'
import { isolated } from './words.ts'

type Row = { readonly line: OrderLine; readonly text: string; readonly most: number }

export type ChosenUnits = {
  readonly rows: readonly Row[]
  /** Empty while a field is wrong. */
  readonly units: OrderUnits
  readonly isRight: boolean
  type(itemId: string, text: string): void
}

const isRight = ({ text, most }: Row): boolean => /^\d*$/.test(text.trim()) && Number(text) <= most

/** A field shows its part of `usual` until the seller types into it. */
export function useChosenUnits(
  order: OrderBody,
  { usual, most }: { readonly usual: OrderUnits; readonly most: OrderUnits },
): ChosenUnits {
  const [typed, setTyped] = useState<Readonly<Record<string, string>>>({})
  const rows = order.lines
    .map((line) => ({
      line,
      text: typed[line.itemId] ?? String(countOf(line.itemId, usual)),
      most: countOf(line.itemId, most),
    }))
    .filter((row) => row.most > 0)
  const quantityOf = (line: OrderLine) => Number(rows.find((row) => row.line === line)?.text ?? 0)
  return {
    rows,
    units: rows.every(isRight) ? unitsBy(order, quantityOf) : [],
    isRight: rows.every(isRight),
    type: (itemId, text) => setTyped((before) => ({ ...before, [itemId]: text })),
  }
}

type Props = {
  readonly legend: string
  readonly chosen: ChosenUnits
  readonly isFixed?: boolean
  readonly mayBeNone?: boolean
}

export function UnitFields({ legend, chosen, isFixed = false, mayBeNone }: Props) {
  const { rows, units } = chosen
  return (
    <fieldset class="chosen-units">
      <legend>{legend}</legend>
      {rows.map((row) => (
        <div key={row.line.itemId}>
          <span>
            <bdi>{row.line.name}</bdi>
            {!isRight(row) && (
              <small class="bad-text" role="alert">
                Enter a number from 0 to {row.most}.
              </small>
            )}
          </span>
          <input
            aria-label={`Quantity of ${isolated(row.line.name)}`}
            aria-invalid={!isRight(row)}
            inputMode="numeric"
            autocomplete="off"
            value={row.text}
            readOnly={isFixed}
            onFocus={(event) => event.currentTarget.select()}
            onInput={(event) => chosen.type(row.line.itemId, event.currentTarget.value)}
          />
          <span class="muted figure">of {row.most}</span>
        </div>
      ))}
      {units.length === 0 && chosen.isRight && !mayBeNone && (
        <small class="muted">Choose at least one item.</small>
      )}
    </fieldset>
  )
}
