/** The mapping step of an import: which column of the file is which field. */
import { useState } from 'preact/hooks'
import { type Column, mappableFields } from '../../../seller/import/read/catalogue.ts'
import { Select } from '../../kit/components.tsx'
import { labelOf } from '../../kit/words.ts'
import type { Reading } from './check-file.ts'

type Props = {
  readonly columns: readonly Column[]
  readonly sheets: readonly string[]
  /** Whether the file cannot be read without the seller's help. */
  readonly isNeeded: boolean
  readonly reading: Reading
  readonly onChange: (reading: Reading) => void
}

const marks = [
  ['', 'As the file suggests'],
  ['.', 'A point: 1,299.50'],
  [',', 'A comma: 1.299,50'],
] as const

export function ColumnChoice({ columns, sheets, isNeeded, reading, onChange }: Props) {
  // It stays open when the last column that was missing is chosen.
  const [isOpen, setIsOpen] = useState(isNeeded)
  const choose = (name: string, text: string): void => {
    const { [name]: _, ...others } = reading.map ?? {}
    const field = text === '' ? null : mappableFields.find((one) => one === text)
    onChange({ ...reading, map: field === undefined ? others : { ...others, [name]: field } })
  }
  const chooseMark = (text: string): void =>
    onChange({ ...reading, decimalMark: text === '.' || text === ',' ? text : undefined })
  return (
    <details open={isOpen || isNeeded} onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary>Match columns</summary>
      <div class="mapping">
        {sheets.length > 1 && (
          <Select
            label="Sheet"
            value={reading.sheet ?? ''}
            options={[['', 'The first that fits'], ...sheets.map((name) => [name, name] as const)]}
            onChange={(sheet) => onChange({ ...reading, sheet, map: {} })}
          />
        )}
        {columns.map(({ name, field, sample }) => (
          <div key={name}>
            <Select
              label={name}
              value={field ?? ''}
              options={choicesFor(field)}
              onChange={(text) => choose(name, text)}
            />
            <small class="muted">
              <bdi>{sample || 'no values'}</bdi>
            </small>
          </div>
        ))}
        <Select
          label="How are prices written?"
          value={reading.decimalMark ?? ''}
          options={marks}
          onChange={chooseMark}
        />
      </div>
    </details>
  )
}

/** A layout has more fields than a person can choose. */
function choicesFor(own: Column['field']): (readonly [string, string])[] {
  const fields = new Set([...mappableFields, ...(own ? [own] : [])])
  return [
    ['', '(ignore)'],
    ...[...fields].map((field) => [field, labelOf(field).toLowerCase()] as const),
  ]
}
