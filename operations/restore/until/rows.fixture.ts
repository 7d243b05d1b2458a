/** Plain backups with a few rows and columns, for the tests of `--until`. */
import { hash } from 'node:crypto'
import { rmSync } from 'node:fs'
import type { ListedPayment } from '../../../payment-soap/ledger-copy.ts'
import { BackupWriter, formatVersion, type Header, type Totals } from '../../backup/file.ts'

type Fields = Readonly<Record<string, string | number | object | null>>

/** The rows by group and table, as in `products2.payouts`. */
export type Rows = Readonly<Record<string, readonly Fields[]>>

export type Contents = { readonly rows?: Rows; readonly payments?: readonly ListedPayment[] }

const asText = (value: Fields[string] = null): string | null =>
  typeof value === 'object' ? value && JSON.stringify(value) : String(value)

export async function writePlain(
  path: string,
  takenAt: string,
  { rows = {}, payments = [] }: Contents,
): Promise<Totals> {
  const tables = Object.entries(rows).map(([key, all]) => {
    const [group, name] = key.split('.') as ['customers', string]
    const names = [...new Set(all.flatMap(Object.keys))]
    const values = all.map((row) => names.map((column) => asText(row[column])))
    return { group, name, values, columns: names.map((column) => ({ name: column, type: 'text' })) }
  })
  const shapesOf = (wanted: string) =>
    tables.flatMap(({ group, name, columns }) => (group === wanted ? { name, columns } : []))
  const groups = ['customers', 'products', 'products2'].map((group) => [group, shapesOf(group)])
  const header: Header = {
    format: 'agora backup',
    version: formatVersion,
    id: hash('sha256', takenAt).slice(0, 16),
    takenAt,
    stateVersion: 26,
    currency: 'EUR',
    tables: Object.fromEntries(groups),
  }
  rmSync(path, { force: true })
  const writer = await BackupWriter.open(path)
  await writer.write(header)
  for (const { group, name, values } of tables) {
    if (values.length > 0) await writer.write({ group, table: name, rows: values })
  }
  if (payments.length > 0) await writer.write({ payments })
  return (await writer.finish()).totals
}

export function payment(reference: string, refunds = 0): ListedPayment {
  const refund = (_: unknown, n: number) => {
    return { refundReference: `${reference}-${n}`, amount: 100, approved: true, atMs: 2 }
  }
  const charge = { reference, status: 'APPROVED', amount: 500, chargedAtMs: 1 } as const
  return { ...charge, voidedAtMs: null, refunds: Array.from({ length: refunds }, refund) }
}
