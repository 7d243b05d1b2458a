/** The two steps in which a buyer withdraws. Directive 2011/83/EU, Article 11a, gives their labels. */
import { useRef, useState } from 'preact/hooks'
import { exemptionIn, exemptionTexts } from '../../../common/orders/withdrawal.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { readableEmail } from '../../kit/account/readable-email.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { Button, Dialog, Form, Notice } from '../../kit/components.tsx'
import { toast } from '../../kit/frame.tsx'
import { useAction, useLoad } from '../../kit/loading.tsx'
import { formProblem, isUndecided, timeText } from '../../kit/words.ts'
import { buyer, call, session } from '../buyer.ts'
import { Trader } from '../shops/trader.tsx'
import { ExpectedRefund, Units } from './request.tsx'
import { withdrawable } from './whereabouts.ts'

type Props = {
  readonly order: OrderBody
  /** The order has changed, or may have. */
  readonly onChange: () => void
}

/** Nothing unless a trader has sold the order. */
export function Withdrawal({ order, onChange }: Props) {
  const [isOpen, setOpen] = useState(false)
  if (order.withdrawal === undefined) return null
  const { endsAt } = order.withdrawal
  return (
    <>
      <Trader sellerId={order.sellerId} />
      {withdrawable(order).length > 0 && (
        <div class="row">
          <Button onClick={() => setOpen(true)}>Withdraw from contract here</Button>
          <small class="muted">You need no reason{endsAt && ` until ${timeText(endsAt)}`}.</small>
        </div>
      )}
      {isOpen && <WithdrawalDialog {...{ order, onChange }} onClose={() => setOpen(false)} />}
    </>
  )
}

function WithdrawalDialog({ order, onChange, onClose }: Props & { readonly onClose: () => void }) {
  // As when it was opened. If the order changes meanwhile, the server says what no longer works.
  const [offered] = useState(() => withdrawable(order))
  const [wanted, setWanted] = useState(offered)
  const lines = wanted.filter(({ quantity }) => quantity > 0)
  /** Kept while a request has no answer, so that trying again does not take more units. */
  const key = useRef(newKey())
  const { isBusy, error, run } = useAction((error) => {
    if (!isUndecided(error)) key.current = newKey()
  })
  const submit = () =>
    run(async () => {
      await session
        .require(() =>
          call(
            'POST /v1/orders/{id}/withdrawals',
            order.id,
            { lines },
            { idempotencyKey: key.current },
          ),
        )
        .finally(onChange)
      toast('We have received your withdrawal.')
      onClose()
    })
  const problem = formProblem(error)
  return (
    <Dialog title={`Withdraw from order ${order.id}`} onClose={onClose}>
      <Form onSubmit={submit}>
        <Units {...{ order, offered, wanted }} onChange={setWanted} />
        {order.lines.map(({ itemId, name, exemption: text }) => {
          const exemption = exemptionIn(text)
          return (
            exemption && (
              <small key={itemId} class="muted">
                <bdi>{name}</bdi>: {exemptionTexts[exemption]}
              </small>
            )
          )
        })}
        <p>
          What has not left the seller is cancelled. You return the rest, and get your refund when
          it is back.
        </p>
        <ExpectedRefund order={order} kind="withdraw" lines={lines} />
        <Sender order={order} />
        {problem && <Notice tone="bad">{problem}</Notice>}
        <Button type="submit" look="primary" isBusy={isBusy} isOff={lines.length === 0}>
          Confirm withdrawal
        </Button>
      </Form>
    </Dialog>
  )
}

/** Who withdraws, and where the confirmation goes. */
function Sender({ order }: Pick<Props, 'order'>) {
  const email = useLoad('', () => session.call(() => buyer.email())).value
  const name = order.address?.name ?? order.collector ?? session.holder.value?.name
  const to = readableEmail(email?.address)
  return (
    <p class="muted">
      {name && (
        <>
          You withdraw as <bdi>{name}</bdi>.{' '}
        </>
      )}
      {to ? `The confirmation goes to ${to}.` : 'This page will show the date and the time.'}
    </p>
  )
}
