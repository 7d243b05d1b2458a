/** A receipt that can be printed, and the list of the latest ones. */
import { Printer, ReceiptText } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { Receipt, TillView } from '../../till/view.ts'
import { Button, Dialog, Empty } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { isolated, listed, timeText } from '../kit/words.ts'
import { moneyText, view } from './till.ts'

type Props = { readonly receipt: Receipt; readonly onClose: () => void }

export function ReceiptDialog({ receipt: { number, atMs, lines, total }, onClose }: Props) {
  return (
    <Dialog title={`Receipt ${number}`} onClose={onClose}>
      <p class="muted">
        <bdi>{view.value?.status.name}</bdi> · {timeText(atMs)}
      </p>
      {lines.map(({ itemId, name, quantity, price }) => (
        <div key={itemId} class="row spread">
          <span>
            {quantity} × <bdi>{name}</bdi>
          </span>
          <span class="figure">{moneyText({ ...price, amount: price.amount * quantity })}</span>
        </div>
      ))}
      <strong class="row spread total">
        Total <span class="figure">{moneyText(total)}</span>
      </strong>
      <div class="pair">
        <Button icon={Printer} onClick={() => print()}>
          Print
        </Button>
        <Button look="primary" onClick={onClose}>
          Done
        </Button>
      </div>
    </Dialog>
  )
}

export function ReceiptsPage({ view: { receipts } }: { readonly view: TillView }) {
  const [shown, setShown] = useState<Receipt>()
  return (
    <>
      <Heading title="Latest receipts" />
      {shown && <ReceiptDialog receipt={shown} onClose={() => setShown(undefined)} />}
      {receipts.length === 0 ? (
        <Empty icon={ReceiptText} title="Nothing is sold yet" />
      ) : (
        <ul class="card lines">
          {receipts.map((receipt) => (
            <li key={receipt.id} class="entry">
              <div class="stack tight">
                {listed(receipt.lines.map((line) => `${line.quantity} × ${isolated(line.name)}`))}
                <small class="muted">
                  {timeText(receipt.atMs)} · {moneyText(receipt.total)}
                </small>
              </div>
              <Button onClick={() => setShown(receipt)}>Receipt {receipt.number}</Button>
            </li>
          ))}
        </ul>
      )}
    </>
  )
}
