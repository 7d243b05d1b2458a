/** A receipt and its credit notes as they are printed, each on a sheet of its own. */
import { adjustmentText } from '../../../roles/api/order-money.ts'
import type { DocumentBody, OrderReceiptBody } from '../../../roles/api/receipts.ts'
import { brand } from '../brand/brand.tsx'
import { moneyText } from '../market.ts'
import { percentText } from '../words.ts'
import '../paper.css'
import './receipt.css'

/** In UTC, so that a document has the same date for everybody, and in the monthly statement. */
const date = new Intl.DateTimeFormat(undefined, { dateStyle: 'long', timeZone: 'UTC' })

type Props = { readonly receipt: OrderReceiptBody }

export function Sheets({ receipt }: Props) {
  return (
    <div class="receipts">
      <Sheet receipt={receipt} />
      {receipt.creditNotes.map((note) => (
        <Sheet key={note.number} receipt={receipt} creditNote={note} />
      ))}
    </div>
  )
}

function Sheet({ receipt, creditNote }: Props & { readonly creditNote?: DocumentBody }) {
  const document = creditNote ?? receipt
  const title = creditNote ? 'Credit note' : 'Receipt'
  const facts = [
    ['Number', document.number],
    ['Date', date.format(new Date(document.issuedAt))],
    ...(creditNote ? [['For receipt', receipt.number]] : []),
    ['Order', String(receipt.orderId)],
  ]
  return (
    <article class="paper receipt" aria-label={`${title} ${document.number}`}>
      <div class="receipt-head">
        <Issuer receipt={receipt} />
        <div>
          <h2>{title}</h2>
          <dl>
            {facts.map(([name, text]) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{text}</dd>
              </div>
            ))}
          </dl>
        </div>
      </div>
      <Lines of={`${title.toLowerCase()} ${document.number}`} document={document} />
      <Sums
        document={document}
        totalName={creditNote ? 'Total refunded' : 'Total'}
        taxPercent={receipt.issuer?.taxPercent ?? 0}
      />
      <p>
        {creditNote ? 'Refunded' : 'Paid'} through <bdi>{brand.value.name}</bdi>
        {receipt.soldBy && (
          <>
            , for a seller of <bdi>{receipt.soldBy}</bdi>
          </>
        )}
        . Purchase {receipt.purchaseId}.
      </p>
    </article>
  )
}

function Issuer({ receipt: { issuer, sellerName } }: Props) {
  return (
    <div class="issuer">
      <strong>
        <bdi>{issuer?.name ?? sellerName}</bdi>
      </strong>
      {issuer?.addressLines.map((line, place) => (
        <div key={place}>
          <bdi>{line}</bdi>
        </div>
      ))}
      {issuer?.taxId && (
        <div class="tax-id">
          Tax id <bdi>{issuer.taxId}</bdi>
        </div>
      )}
    </div>
  )
}

type DocumentProps = { readonly document: DocumentBody }

/** The head of the table is repeated on each sheet, so it names the document. */
function Lines({ of, document: { lines } }: DocumentProps & { readonly of: string }) {
  if (lines.length === 0) return null
  return (
    <table>
      <thead>
        <tr>
          <th>Items of {of}</th>
          <th class="figure">Units</th>
          <th class="figure">Price</th>
          <th class="figure">Amount</th>
        </tr>
      </thead>
      <tbody>
        {lines.map(({ name, quantity, price }, place) => (
          <tr key={place}>
            <td>
              <bdi>{name}</bdi>
            </td>
            <td class="figure">{quantity.toLocaleString()}</td>
            <td class="figure">{moneyText(price)}</td>
            <td class="figure">{moneyText({ amount: quantity * price.amount })}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

type SumsProps = DocumentProps & { readonly totalName: string; readonly taxPercent: number }

function Sums({
  document: { lines, postage, adjustment, total, tax },
  totalName,
  taxPercent,
}: SumsProps) {
  const goods = total.amount - postage.amount - (adjustment?.amount ?? 0)
  const sum = (name: string, amount: number) => (
    <div class={name === totalName ? 'grand' : undefined}>
      <dt>{name}</dt>
      <dd class="figure">{moneyText({ amount })}</dd>
    </div>
  )
  return (
    <dl class="receipt-sums">
      {lines.length > 0 && goods !== total.amount && sum('Goods', goods)}
      {postage.amount > 0 && sum('Postage', postage.amount)}
      {adjustment && sum(adjustmentText(adjustment.amount), adjustment.amount)}
      {sum(totalName, total.amount)}
      {taxPercent > 0 && sum(`Includes tax at ${percentText(taxPercent)}`, tax.amount)}
      {taxPercent > 0 && sum('Without tax', total.amount - tax.amount)}
    </dl>
  )
}
