/** Finds the items of a store by name, id, SKU or barcode. */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { itemsNamed, itemsWithCode } from '../../seller/till/codes.ts'
import type { Shelf } from '../../seller/till/view.ts'
import { Field } from '../kit/components.tsx'

const SHOWN_MAX = 60

type Props = {
  readonly shelves: readonly Shelf[]
  /** Called if Enter is pressed, and only one item is meant. */
  readonly onEnter?: (shelf: Shelf) => void
  readonly children: (found: readonly Shelf[]) => ComponentChildren
}

export function Finder({ shelves, onEnter, children }: Props) {
  const [typed, setTyped] = useState('')
  const find = (text: string): readonly Shelf[] => {
    const byCode = text.trim() === '' ? [] : itemsWithCode(text, shelves)
    return byCode.length > 0 ? byCode : itemsNamed(text, shelves)
  }
  const found = find(typed)
  return (
    <div class="stack">
      <Field
        label="Find an item"
        type="search"
        placeholder="Name, ID, SKU or barcode"
        value={typed}
        onInput={(event) => setTyped(event.currentTarget.value)}
        onKeyDown={({ key, currentTarget: { value } }) => {
          const [only, other] = key === 'Enter' && value !== '' ? find(value) : []
          if (onEnter === undefined || only === undefined || other !== undefined) return
          onEnter(only)
          setTyped('')
        }}
      />
      {children(found.slice(0, SHOWN_MAX))}
      {found.length === 0 && <p class="muted">This store has no such item.</p>}
      {found.length > SHOWN_MAX && (
        <p class="muted">{found.length - SHOWN_MAX} more. Type a word to find them.</p>
      )}
    </div>
  )
}
