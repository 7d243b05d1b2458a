/** The receipt of an order and its credit notes, as text to print. */
import { formatMoney, type Money } from '../../../common/money.ts'
import { oneLine, styled } from '../../../platform/terminal/style.ts'
import { formatTable } from '../../../platform/terminal/table.ts'
import { adjustmentText } from '../../api/order-money.ts'
import type { DocumentBody, OrderReceiptBody } from '../../api/receipts.ts'
import { figure, moneyColumn, type ShownColumn, withDecimals } from '../output.ts'

type Row = {
  readonly what: string
  readonly quantity?: number
  readonly price?: Money
  readonly amount: Money
}

const columns: readonly ShownColumn<Row>[] = [
  { title: 'item', value: ({ what }) => what },
  figure('units', ({ quantity }) => quantity),
  moneyColumn('price', ({ price }) => price),
  moneyColumn('amount', ({ amount }) => amount),
]

export function describeReceipt(receipt: OrderReceiptBody, decimals: number | undefined): string {
  const { issuer, sellerName, number, orderId, creditNotes } = receipt
  const taxId = issuer?.taxId ? [`Tax id ${issuer.taxId}`] : []
  const from = issuer ? [issuer.name, ...issuer.addressLines, ...taxId] : [sellerName]
  const sheet = (title: string, about: string, document: DocumentBody): string => {
    const tax = `The total includes ${formatMoney(document.tax, decimals)} of tax`
    return [
      styled('stdout', 'bold', oneLine(`${title} ${document.number}`)),
      oneLine(`${document.issuedAt.slice(0, 10)}, for ${about}`),
      '',
      ...from.map(oneLine),
      '',
      formatTable(rowsOf(document), withDecimals(columns, decimals)),
      ...(issuer?.taxPercent ? ['', `${tax} at ${issuer.taxPercent} %.`] : []),
    ].join('\n')
  }
  return [
    sheet('Receipt', `order ${orderId}`, receipt),
    ...creditNotes.map((note) => sheet('Credit note', `receipt ${number}`, note)),
  ].join('\n\n\n')
}

function rowsOf({ lines, postage, adjustment, total }: DocumentBody): Row[] {
  const goods = lines.map(({ name, quantity, price }) => {
    return { what: name, quantity, price, amount: { ...price, amount: quantity * price.amount } }
  })
  const shipping = postage.amount > 0 ? [{ what: 'Postage', amount: postage }] : []
  const others = adjustment ? [{ what: adjustmentText(adjustment.amount), amount: adjustment }] : []
  return [...goods, ...shipping, ...others, { what: 'Total', amount: total }]
}
