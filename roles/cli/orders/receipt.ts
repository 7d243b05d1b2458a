/** The receipt of an order, its credit notes and their reversals, as text to print. */
import { formatMoney, type Money } from '../../../common/money.ts'
import { addressLines } from '../../../common/orders/address.ts'
import { oneLine, styled } from '../../../platform/terminal/style.ts'
import { formatTable } from '../../../platform/terminal/table.ts'
import { adjustmentText, hasSeveralRates, shownTaxes } from '../../api/order-money.ts'
import type { DocumentBody, OrderReceiptBody, TaxPartBody } from '../../api/receipts.ts'
import { figure, moneyColumn, type ShownColumn, withDecimals } from '../output.ts'

type Row = {
  readonly what: string
  readonly quantity?: number
  readonly price?: Money
  readonly amount: Money
  readonly taxPercent?: number | undefined
}

const columns: readonly ShownColumn<Row>[] = [
  { title: 'item', value: ({ what }) => what },
  figure('units', ({ quantity }) => quantity),
  moneyColumn('price', ({ price }) => price),
  moneyColumn('amount', ({ amount }) => amount),
]

const rateColumn: ShownColumn<Pick<Row, 'taxPercent'>> = {
  title: 'tax rate',
  value: ({ taxPercent }) => (taxPercent === undefined ? '' : `${taxPercent} %`),
  align: 'right',
}

const taxColumns: readonly ShownColumn<TaxPartBody>[] = [
  rateColumn,
  moneyColumn('net', ({ net }) => net),
  moneyColumn('tax', ({ tax }) => tax),
  moneyColumn('total', ({ total }) => total),
]

export function describeReceipt(receipt: OrderReceiptBody, decimals: number | undefined): string {
  const { issuer, sellerName, buyer, number, orderId, creditNotes, reversals = [] } = receipt
  const taxId = issuer?.taxId ? [`Tax id ${issuer.taxId}`] : []
  const from = issuer ? [issuer.name, ...issuer.addressLines, ...taxId] : [sellerName]
  const to = buyer ? ['', 'Sold to', ...addressLines(buyer)] : []
  const lineColumns = hasSeveralRates(receipt) ? [...columns, rateColumn] : columns
  const sheet = (title: string, about: string, document: DocumentBody): string => {
    const taxes = shownTaxes(receipt, document)
    const included = `The total includes ${formatMoney(document.tax, decimals)} of tax`
    const tax = hasSeveralRates(receipt)
      ? `${included}:\n${formatTable(taxes, withDecimals(taxColumns, decimals))}`
      : `${included} at ${issuer?.taxPercent} %.`
    return [
      styled('stdout', 'bold', oneLine(`${title} ${document.number}`)),
      oneLine(`${document.issuedAt.slice(0, 10)} (UTC), for ${about}`),
      '',
      ...[...from, ...to].map(oneLine),
      '',
      formatTable(rowsOf(document), withDecimals(lineColumns, decimals)),
      ...(taxes.length > 0 ? ['', tax] : []),
    ].join('\n')
  }
  const cancels = `receipt ${number}. It cancels this much of the credit notes.`
  const later = [
    ...creditNotes.map((note) => ({ note, title: 'Credit note', about: `receipt ${number}` })),
    ...reversals.map((note) => ({ note, title: 'Reversal', about: cancels })),
  ].sort((one, other) => Date.parse(one.note.issuedAt) - Date.parse(other.note.issuedAt))
  return [
    sheet('Receipt', `order ${orderId}`, receipt),
    ...later.map(({ title, about, note }) => sheet(title, about, note)),
  ].join('\n\n\n')
}

function rowsOf(document: DocumentBody): Row[] {
  const { lines, postage, total } = document
  const goods = lines.map(({ name, ...line }) => {
    const amount = { ...line.price, amount: line.quantity * line.price.amount }
    return { what: name, ...line, amount }
  })
  const shipping = postage.amount > 0 ? [{ what: 'Shipping', amount: postage }] : []
  return [...goods, ...shipping, ...adjustmentRows(document), { what: 'Total', amount: total }]
}

/** What belongs to no line has a row of its own, so that the rows add up to the total. */
function adjustmentRows({ adjustment, adjustments = [], total }: DocumentBody): Row[] {
  const ofLines = adjustments.map(({ name, ...row }) => ({
    ...row,
    what: adjustmentText(row.amount.amount, name),
  }))
  const rest = ofLines.reduce((left, { amount }) => left - amount.amount, adjustment?.amount ?? 0)
  if (rest === 0) return ofLines
  return [...ofLines, { what: adjustmentText(rest), amount: { ...total, amount: rest } }]
}
