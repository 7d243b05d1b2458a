/**
 * Serial numbers for the rows of a group. They are drawn while commands are applied, so they are
 * the same on every replica. A PostgreSQL sequence would leave gaps that differ.
 */
import { defineTable, type TableSession } from '../../platform/postgres/tables/tables.ts'

/** Each group's schema.sql creates it. */
export const counters = defineTable({
  name: 'state.counters',
  key: ['name'],
  columns: { name: 'text', value: 'bigint' },
})

/** 0 if none has been drawn. */
export async function lastNumber(name: string, tables: TableSession): Promise<number> {
  return (await tables.get(counters, { name }))?.value ?? 0
}

/** 1, 2, 3, … for each name. Draws `count` numbers, and returns the last of them. */
export async function nextNumber(name: string, tables: TableSession, count = 1): Promise<number> {
  const value = (await lastNumber(name, tables)) + count
  tables.put(counters, { name, value })
  return value
}
