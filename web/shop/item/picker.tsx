/** Picks a variant of a listing. Choosing one option never changes another. */
import { useId, useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { listingPath } from '../listings.ts'
import {
  availabilityOf,
  type Choice,
  chosenVariant,
  firstChoice,
  type Range,
  rangeOf,
} from './choice.ts'

export type Picking = {
  readonly range: Range
  readonly choice: Choice
  choose(choice: Choice): void
}

/**
 * The address names the chosen variant, `id`. With `?choose` it names only the listing.
 * Undefined for an item without variants.
 */
export function usePicking(item: ItemBody, id: string): Picking | undefined {
  const { query, route } = useLocation()
  const [begun, setBegun] = useState<Choice>()
  if (item.variants === undefined) return undefined
  const range = rangeOf(item.variants)
  const named = 'choose' in query ? undefined : range.variants.find((one) => one.id === id)
  const choose = (choice: Choice): void => {
    const variant = chosenVariant(range, choice)
    setBegun(choice)
    route(variant ? `/items/${variant.id}` : listingPath(id), true)
  }
  return { range, choice: named?.values ?? begun ?? firstChoice(range), choose }
}

const notes = { onSale: undefined, soldOut: 'Sold out', missing: 'Unavailable' }

export function Picker({ picking }: { readonly picking: Picking }) {
  return (
    <div class="stack picker">
      {picking.range.options.map(({ name }, place) => (
        <Values key={name} picking={picking} place={place} />
      ))}
    </div>
  )
}

/** None is disabled: the way to another variant may lead through one that is missing. */
function Values({ picking, place }: { readonly picking: Picking; readonly place: number }) {
  const { range, choice, choose } = picking
  const { name = '', values = [] } = range.options[place] ?? {}
  const group = useId()
  return (
    <fieldset>
      <legend>
        <bdi>{name}</bdi>
      </legend>
      <div class="row">
        {values.map((value) => {
          const next = choice.with(place, value)
          const availability = availabilityOf(range, next)
          return (
            <label key={value} class={`value ${availability}`}>
              <input
                type="radio"
                name={group}
                checked={choice[place] === value}
                onChange={() => choose(next)}
              />
              <bdi>{value}</bdi>
              {notes[availability] && <small> {notes[availability]}</small>}
            </label>
          )
        })}
      </div>
    </fieldset>
  )
}
