/** Leads the seller to a column that the file may well have, under a name that Agora does not know. */
import type { Column, MappableField } from '../../../../seller/import/read/catalogue.ts'
import { mayBeIgnored } from '../../../../seller/import/summary.ts'
import { Button } from '../../../kit/components.tsx'
import type { Unread } from '../check-file.ts'
import type { OnColumn } from './answers.ts'
import { fieldName } from './field-names.ts'

const wordFor = (field: MappableField): string => fieldName(field).toLowerCase()

export function missingText({ missing }: Unread): string {
  return `To go on, choose the column with the ${missing.map(wordFor).join(' and the one with the ')}.`
}

/** A list of updates must not get just any column as its titles: that would rename the products. */
export function WaysToUpdate({ columns, onColumn }: Unread & { readonly onColumn: OnColumn }) {
  const has = (...fields: Column['field'][]) => columns.some(({ field }) => fields.includes(field))
  const title = columns.find(({ field }) => field === 'name')
  return (
    <p class="muted">
      Only updating products that you have? Then choose the SKU or the barcode, and the price or the
      quantity. You need no title.{' '}
      {title && has('sku', 'barcode') && has('quantity') && (
        <Button look="link" onClick={() => onColumn(title.name, null)}>
          Only update the stock
        </Button>
      )}
    </p>
  )
}

type NoColumnProps = { readonly field: MappableField; readonly columns: readonly Column[] }

export function NoColumn({ field, columns }: NoColumnProps) {
  if (!mayBeIgnored(field, { columns })) return null
  return (
    <p class="muted">If an ignored column has the {wordFor(field)}, choose it under Columns.</p>
  )
}
