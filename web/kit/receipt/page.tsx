/** The page that prints the receipt of an order, in the shop, at the desk and in the office. */
import { Printer, ReceiptText } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { sumOf } from '../../../common/ledger/shares.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import type { DocumentBody, OrderReceiptBody } from '../../../roles/api/receipts.ts'
import { Button, Empty, Notice } from '../components.tsx'
import { Heading, NotFound } from '../frame.tsx'
import { Loaded, type Loading, useLoad } from '../loading.tsx'
import { moneyText } from '../market.ts'
import { counted, hasCode } from '../words.ts'
import { Sheets } from './sheets.tsx'

type Props = {
  /** Of the order, as it stands in the address. */
  readonly id: string
  readonly load: (orderId: number) => Promise<OrderReceiptBody>
  readonly back: { readonly href: string; readonly text: string }
  /** Follows the note that the seller had given no legal details. */
  readonly withoutIssuer?: ComponentChildren
}

export function ReceiptPage(props: Props) {
  return /^[1-9]\d{0,14}$/.test(props.id) ? <OfOrder key={props.id} {...props} /> : <NotFound />
}

function OfOrder({ id, load, back, withoutIssuer }: Props) {
  const loading = useLoad(id, () => load(Number(id)))
  const receipt = loading.value
  if (hasCode(loading.error, 'ORDER_NOT_FOUND')) return <NotFound />
  return (
    <>
      <div class="stack unprinted receipts">
        <Heading title={`Receipt of order ${id}`}>
          <div class="row">
            <a href={back.href}>{back.text}</a>
            {receipt && (
              <Button look="primary" icon={Printer} onClick={() => print()}>
                Print
              </Button>
            )}
          </div>
        </Heading>
        {receipt === undefined && <Missing loading={loading} />}
        {receipt?.issuer === null && (
          <Notice tone="plain">
            This receipt has no address and no tax, because the seller had given no legal details at
            the time of the sale. {withoutIssuer}
          </Notice>
        )}
        {receipt && receipt.creditNotes.length > 0 && <p class="muted">{sequelText(receipt)}</p>}
      </div>
      {receipt && <Sheets receipt={receipt} />}
    </>
  )
}

function sequelText({ creditNotes, reversals = [] }: OrderReceiptBody): string {
  const notes = `It is followed by ${counted(creditNotes.length, 'credit note')} for what was refunded`
  if (reversals.length === 0) return `${notes}.`
  const sum = (all: readonly DocumentBody[]): number => sumOf(all.map(({ total }) => total.amount))
  const net = moneyText({ amount: sum(creditNotes) - sum(reversals) })
  return `${notes}, and ${counted(reversals.length, 'reversal')} for what the buyer’s bank has taken back after a dispute. That leaves ${net} refunded.`
}

function Missing({ loading }: { readonly loading: Loading<OrderReceiptBody> }) {
  const { error, reload } = loading
  const why = error instanceof ApiProblem ? error.detail : ''
  if (hasCode(error, 'RECEIPT_NOT_FOUND')) {
    return (
      <Empty icon={ReceiptText} title="This order has no receipt">
        <p>{why}</p>
      </Empty>
    )
  }
  if (hasCode(error, 'PARTNER_UNAVAILABLE')) {
    return (
      <Notice tone="warning" action={<Button onClick={reload}>Try again</Button>}>
        {why}
      </Notice>
    )
  }
  return <Loaded from={loading}>{() => null}</Loaded>
}
