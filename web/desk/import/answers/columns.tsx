/** Shows which column of the file is taken for what, with its first values. The seller can change it. */
import { useId, useState } from 'preact/hooks'
import {
  type Column,
  mappableFields,
  type Question,
} from '../../../../seller/import/read/catalogue.ts'
import { excerpt } from '../../../../seller/import/read/report.ts'
import { looksLikeMoney } from '../../../../seller/import/read/values/numbers.ts'
import { counted, isolated } from '../../../kit/words.ts'
import type { ColumnAnswer, OnColumn } from './answers.ts'
import { fieldName } from './field-names.ts'

type Props = {
  readonly columns: readonly Column[]
  /** The same, as they are read without any answer. */
  readonly recognised: readonly Column[]
  readonly questions: readonly Question[]
  /** The answer with which the file is being read again. */
  readonly pending: ColumnAnswer | undefined
  /** Whether the file cannot be read without the seller's help. */
  readonly isNeeded: boolean
  readonly onChange: OnColumn
}

/** A file with more columns has those folded away that it makes no use of. */
const UNFOLDED_MAX = 12
const NAMED_MAX = 100

const isUsed = ({ field, sample }: Column): boolean => field !== undefined && sample !== ''

export function Columns({ columns, isNeeded, ...rest }: Props) {
  const isWide = columns.length > UNFOLDED_MAX
  // They stay in the fold when they get a field, so that none moves away under the seller's hand.
  const [folded] = useState(columns.filter((one) => isWide && !isUsed(one)).map(({ name }) => name))
  const [isOpen, setOpen] = useState(isNeeded)
  const inFold = columns.filter(({ name }) => folded.includes(name))
  const grid = (some: readonly Column[]) => (
    <div class={`mapping ${isWide ? 'wide' : ''}`}>
      {some.map((column) => (
        <ColumnChoice key={column.name} {...{ column, ...rest }} />
      ))}
    </div>
  )
  return (
    <>
      {grid(columns.filter(({ name }) => !folded.includes(name)))}
      {inFold.length > 0 && (
        <details
          class="other-columns"
          open={isOpen}
          onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
        >
          <summary>
            {counted(inFold.length, 'more column')}
            {!isOpen && <small class="muted">{namesOf(inFold)}</small>}
          </summary>
          {isOpen && grid(inFold)}
        </details>
      )}
    </>
  )
}

function namesOf(columns: readonly Column[]): string {
  const ignored = columns.filter(({ field, sample }) => field === undefined && sample !== '')
  const names = ignored.slice(0, NAMED_MAX).map(({ name }) => isolated(excerpt(name)))
  return names.length > 0
    ? `Ignored: ${names.join(', ')}${ignored.length > NAMED_MAX ? '…' : '.'}`
    : ''
}

/** The value of a guess, so that choosing the same field is a change, which confirms it. */
const GUESSED = '?'

type ChoiceProps = Omit<Props, 'columns' | 'isNeeded'> & { readonly column: Column }

function ColumnChoice({ column, recognised, questions, pending, onChange }: ChoiceProps) {
  const id = useId()
  const { name, samples } = column
  const isPending = pending?.column === name
  const field = isPending ? pending.field : column.field
  const isGuessed =
    !isPending && questions.some((one) => one.field === field && one.columns.includes(name))
  // A layout has more fields than a person can choose, and knows what `true` means in its statuses.
  // So going back to such a field takes the answer back.
  const original = recognised.find((one) => one.name === name)?.field
  const choices = new Set([...mappableFields, original, field].flatMap((one) => one ?? []))
  // Buyers see an option, and an amount may be what the seller has paid.
  if (field !== 'option' && looksLikeMoney(name, samples)) choices.delete('option')
  const choose = (text: string): void => {
    if (text === GUESSED) return
    const isRestored = text === 'status' && original === 'status' && !isGuessed
    const chosen = text === '' ? null : mappableFields.find((one) => one === text)
    onChange(name, isRestored ? undefined : chosen)
  }
  const state = isGuessed ? 'guessed' : field ? '' : 'ignored'
  return (
    <div class={`field ${state}`}>
      <label for={id}>
        <bdi>{excerpt(name)}</bdi>
      </label>
      <small id={`${id}-values`} class="muted">
        {samples.length === 0 ? <i>Empty</i> : samples.map((one) => <bdi key={one}>{one}</bdi>)}
      </small>
      <select
        id={id}
        aria-describedby={`${id}-values`}
        value={isGuessed ? GUESSED : (field ?? '')}
        onChange={(event) => choose(event.currentTarget.value)}
      >
        {isGuessed && field && <option value={GUESSED}>{fieldName(field)}?</option>}
        <option value="">Ignored</option>
        {[...choices].map((one) => (
          <option key={one} value={one}>
            {fieldName(one)}
          </option>
        ))}
      </select>
    </div>
  )
}
