/** The one question of every dialog that cancels or refunds units: do they go back on sale? */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { Check, Choice } from '../components.tsx'

/**
 * `open`: some have not left, and only whoever cancels them knows whether they exist. `asked`: the
 * same, but their buyer has asked for it. `shipped`: the buyer has them all.
 */
export type RefundedUnits = 'open' | 'asked' | 'shipped' | 'none'

type Restock = {
  /** Undefined until the question is answered. */
  readonly restock: boolean | undefined
  readonly field: ComponentChildren
}

const answers = [
  ['true', 'Back on sale'],
  ['false', 'Out of stock'],
] as const

const usual = { open: undefined, asked: true, shipped: false, none: false } as const

export function useRestock(units: RefundedUnits, isFixed = false): Restock {
  const [answer, setAnswer] = useState<boolean>()
  const restock = answer ?? usual[units]
  const change = (value: boolean): unknown => isFixed || setAnswer(value)
  if (units === 'none') return { restock: false, field: null }
  if (units === 'shipped') {
    return { restock, field: <Check label="Restock items" isOn={!!restock} onChange={change} /> }
  }
  const field = (
    <div class="stack tight">
      <p>Do these items go back on sale, or are they missing or broken?</p>
      <Choice
        label="What becomes of the items"
        value={String(restock)}
        options={answers}
        onChange={(value) => change(value === 'true')}
      />
    </div>
  )
  return { restock, field }
}
