/** A receipt and its credit notes as they are printed, each on a sheet of its own. */
import { type Address, addressLines } from '../../../common/orders/address.ts'
import { adjustmentText, hasSeveralRates, shownTaxes } from '../../../roles/api/order-money.ts'
import type { DocumentBody, OrderReceiptBody, TaxPartBody } from '../../../roles/api/receipts.ts'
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
  const taxes = shownTaxes(receipt, document)
  const isByRate = hasSeveralRates(receipt)
  const facts = [
    ['Number', document.number],
    ['Date', `${date.format(new Date(document.issuedAt))} (UTC)`],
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
      {receipt.buyer && <Buyer address={receipt.buyer} />}
      <Lines
        of={`${title.toLowerCase()} ${document.number}`}
        document={document}
        isByRate={isByRate}
      />
      <Sums
        document={document}
        totalName={creditNote ? 'Total refunded' : 'Total'}
        taxPercent={isByRate ? undefined : taxes[0]?.taxPercent}
      />
      {isByRate && <Taxes taxes={taxes} />}
      <p>
        {creditNote ? 'Refunded' : 'Paid'} through <bdi>{brand.value.name}</bdi>
        {receipt.soldBy && (
          <>
            , for a seller of <bdi>{receipt.soldBy}</bdi>
          </>
        )}
        .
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
          Tax ID <bdi>{issuer.taxId}</bdi>
        </div>
      )}
    </div>
  )
}

function Buyer({ address }: { readonly address: Address }) {
  return (
    <div class="receipt-buyer">
      <small>Sold to</small>
      {addressLines(address).map((line, place) => (
        <div key={place}>
          <bdi>{line}</bdi>
        </div>
      ))}
    </div>
  )
}

type DocumentProps = { readonly document: DocumentBody }
type LinesProps = DocumentProps & { readonly of: string; readonly isByRate: boolean }

/** The head of the table is repeated on each sheet, so it names the document. */
function Lines({ of, document: { lines }, isByRate }: LinesProps) {
  if (lines.length === 0) return null
  return (
    <table>
      <thead>
        <tr>
          <th>Items of {of}</th>
          {isByRate && <th class="figure">Tax</th>}
          <th class="figure">Quantity</th>
          <th class="figure">Price</th>
          <th class="figure">Amount</th>
        </tr>
      </thead>
      <tbody>
        {lines.map(({ name, quantity, price, taxPercent = 0 }, place) => (
          <tr key={place}>
            <td>
              <bdi>{name}</bdi>
            </td>
            {isByRate && <td class="figure">{percentText(taxPercent)}</td>}
            <td class="figure">{quantity.toLocaleString()}</td>
            <td class="figure">{moneyText(price)}</td>
            <td class="figure">{moneyText({ amount: quantity * price.amount })}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Taxes({ taxes }: { readonly taxes: readonly TaxPartBody[] }) {
  return (
    <table class="receipt-taxes">
      <thead>
        <tr>
          <th>Tax rate</th>
          <th class="figure">Net</th>
          <th class="figure">Tax</th>
          <th class="figure">Total</th>
        </tr>
      </thead>
      <tbody>
        {taxes.map(({ taxPercent, net, tax, total }) => (
          <tr key={taxPercent}>
            <td>{percentText(taxPercent)}</td>
            <td class="figure">{moneyText(net)}</td>
            <td class="figure">{moneyText(tax)}</td>
            <td class="figure">{moneyText(total)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

type SumsProps = DocumentProps & {
  readonly totalName: string
  /** If the order has one rate. */
  readonly taxPercent: number | undefined
}

function Sums({
  document: { lines, postage, adjustment, total, tax },
  totalName,
  taxPercent = 0,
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
      {lines.length > 0 && goods !== total.amount && sum('Subtotal', goods)}
      {postage.amount > 0 && sum('Shipping', postage.amount)}
      {adjustment && sum(adjustmentText(adjustment.amount), adjustment.amount)}
      {sum(totalName, total.amount)}
      {taxPercent > 0 && sum(`Includes tax at ${percentText(taxPercent)}`, tax.amount)}
      {taxPercent > 0 && sum('Without tax', total.amount - tax.amount)}
    </dl>
  )
}
