/** What a buyer can do about a return: withdraw it, or ask the operator once it is declined. */
import { useRef, useState } from 'preact/hooks'
import { orderLimits } from '../../../common/orders/orders.ts'
import { mayAppeal, type OrderReturn } from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { Button, Dialog, Field, Form, Notice } from '../../kit/components.tsx'
import { toast } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { fieldProblem, formProblem, isUndecided } from '../../kit/words.ts'
import { buyer, session } from '../buyer.ts'

const stages = {
  withdrawn: {
    verb: 'Withdraw the return',
    about: 'You keep the items, and get no refund.',
    outcome: 'The return is withdrawn.',
  },
  appealed: {
    verb: 'Ask the marketplace',
    about: 'The marketplace reads what you and the seller have said. Its decision is final.',
    outcome: 'The marketplace has your request.',
  },
}

type Props = {
  readonly order: OrderBody
  readonly claim: OrderReturn
  /** The order has changed, or may have. */
  readonly onChange: () => void
}

export function ReturnActions(props: Props) {
  const { order, claim } = props
  const [stage, setStage] = useState<keyof typeof stages>()
  const offered = claim.state === 'requested' ? 'withdrawn' : mayAppeal(order, claim) && 'appealed'
  return (
    <>
      {offered && !order.soldBy && (
        <div class="row below">
          <Button onClick={() => setStage(offered)}>{stages[offered].verb}</Button>
        </div>
      )}
      {stage && <ChangeDialog {...props} stage={stage} onClose={() => setStage(undefined)} />}
    </>
  )
}

type DialogProps = Props & { readonly stage: keyof typeof stages; readonly onClose: () => void }

function ChangeDialog({ order, claim, stage, onChange, onClose }: DialogProps) {
  const { verb, about, outcome } = stages[stage]
  const key = useRef(newKey())
  const { isBusy, error, run } = useAction((error) => {
    if (!isUndecided(error)) key.current = newKey()
  })
  const submit = (text: (name: string) => string) =>
    run(async () => {
      const named = { orderId: order.id, number: claim.number }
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
        <p>{about}</p>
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
