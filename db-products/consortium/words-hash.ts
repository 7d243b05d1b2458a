/** With this hash, a hold says what the buyer has seen. A hundred names would be too long. */
import { createHash } from 'node:crypto'
import type { ItemRow } from '../items/tables.ts'

export function wordsHashOf({ name, condition }: Pick<ItemRow, 'name' | 'condition'>): string {
  return createHash('sha256').update(`${condition} ${name}`).digest('base64url').slice(0, 12)
}
