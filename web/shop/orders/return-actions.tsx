/** What a return has got, and what the buyer can do: withdraw it, or appeal the seller's answer. */
import { useRef, useState } from 'preact/hooks'
import { orderLimits } from '../../../common/orders/orders.ts'
import {
  goodsText,
  hasGotPart,
  neverCame,
  type OrderReturn,
} from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { Button, Dialog, Field, Form, Notice } from '../../kit/components.tsx'
import { toast } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { shippingText } from '../../kit/refunds/words.ts'
import { fieldProblem, formProblem, isUndecided } from '../../kit/words.ts'
import { buyer, session } from '../buyer.ts'

const stages = {
  withdrawn: {
    verb: 'Withdraw the return',
    about: 'You keep the items, and get no refund.',
    afterPart: 'You keep the items and what is refunded so far, and get no more.',
    outcome: 'The return is withdrawn.',
  },
  appealed: {
    verb: 'Ask the marketplace',
    about: 'The marketplace reads what you and the seller have said. Its decision is final.',
    afterPart:
      'You keep what is refunded so far. The marketplace reads what you and the seller have said, and decides about the rest. Its decision is final.',
    outcome: 'The marketplace has your request.',
  },
}

const forMissingUnits: typeof stages = {
  ...stages,
  withdrawn: {
    verb: 'Withdraw the claim',
    about: 'Do this if it has arrived after all. You get no refund.',
    afterPart: 'You keep what is refunded so far, and get no more.',
    outcome: 'The claim is withdrawn.',
  },
}

const forWithdrawals: typeof stages = {
  ...stages,
  withdrawn: { ...stages.withdrawn, verb: 'Keep the items', outcome: 'You keep the items.' },
}

const stagesOf = (orderReturn: OrderReturn): typeof stages =>
  orderReturn.isWithdrawal ? forWithdrawals : neverCame(orderReturn) ? forMissingUnits : stages

type Props = {
  readonly order: OrderBody
  readonly orderReturn: OrderReturn
  /** The order has changed, or may have. */
  readonly onChange: () => void
}

export function ReturnMoney({ orderReturn }: Pick<Props, 'orderReturn'>) {
  const { amount, refundable, state } = orderReturn
  const whole =
    amount && refundable.amount && moneyText({ amount: amount.amount + refundable.amount })
  const sentences = [
    amount &&
      `Your refund${state === 'requested' ? ' so far' : ''}: ${moneyText(amount)}${whole ? ` of ${whole}` : ''}.`,
    shippingText(orderReturn),
    (state === 'refunded' || (state === 'declined' && amount)) && goodsText(orderReturn, 'buyer'),
  ].filter(Boolean)
  return sentences.length > 0 ? <small class="muted">{sentences.join(' ')}</small> : null
}

export function ReturnActions(props: Props) {
  const { order, orderReturn } = props
  const [stage, setStage] = useState<keyof typeof stages>()
  const offered =
    orderReturn.state === 'requested' ? 'withdrawn' : orderReturn.mayAppeal && 'appealed'
  return (
    <>
      {offered && !order.soldBy && (
        <div class="row below">
          <Button onClick={() => setStage(offered)}>{stagesOf(orderReturn)[offered].verb}</Button>
        </div>
      )}
      {stage && <ChangeDialog {...props} stage={stage} onClose={() => setStage(undefined)} />}
    </>
  )
}

type DialogProps = Props & { readonly stage: keyof typeof stages; readonly onClose: () => void }

function ChangeDialog({ order, orderReturn, stage, onChange, onClose }: DialogProps) {
  const { verb, about, afterPart, outcome } = stagesOf(orderReturn)[stage]
  const key = useRef(newKey())
  const { isBusy, error, run } = useAction((error) => {
    if (!isUndecided(error)) key.current = newKey()
  })
  const submit = (text: (name: string) => string) =>
    run(async () => {
      const named = { orderId: order.id, number: orderReturn.number }
      const body = { stage, appeal: text('appeal') }
      await session
        .require(() => buyer.changeReturn(named, body, { idempotencyKey: key.current }))
        .finally(onChange)
      toast(outcome)
      onClose()
    })
  const problem = formProblem(error)
  return (
    <Dialog title={`${verb}?`} onClose={onClose}>
      <Form onSubmit={submit}>
        <p>{hasGotPart(orderReturn) || orderReturn.state === 'refunded' ? afterPart : about}</p>
        {stage === 'appealed' && (
          <Field
            label="Why you disagree"
            name="appeal"
            dir="auto"
            autocomplete="off"
            required
            maxLength={orderLimits.reason}
            hint="The seller sees it, too."
            problem={fieldProblem(error, 'appeal')}
          />
        )}
        {problem && <Notice tone="bad">{problem}</Notice>}
        <Button type="submit" look="primary" isBusy={isBusy}>
          {verb}
        </Button>
      </Form>
    </Dialog>
  )
}
