/** The dialog in which a seller accepts, refunds or declines a return. */
import { orderLimits } from '../../../common/orders/orders.ts'
import { nameOfReturn, type OrderReturn, subjectOf } from '../../../roles/api/order-progress.ts'
import { mayRefuse } from '../../../roles/api/withdrawal.ts'
import { Button, Field, Form } from '../../kit/components.tsx'
import { moneyText, settings } from '../../kit/market.ts'
import { unitsText } from '../../kit/orders.tsx'
import { useReturnRefund } from '../../kit/refunds/return-fields.tsx'
import { seller } from '../seller.ts'
import { DecisionDialog, DecisionProblem, type DecisionProps, useDecision } from './decision.tsx'
import { Words } from './facts.tsx'

export type ReturnAnswer = {
  readonly request: OrderReturn
  readonly state: 'accepted' | 'refunded' | 'declined'
}

const verbs = { accepted: 'Accept', refunded: 'Refund', declined: 'Decline' }

const hints = {
  accepted: 'Where and how to send the items. No money moves yet: you refund when they are back.',
  refunded: 'Optional. The buyer sees it.',
  declined: 'Optional. The buyer sees it, and can ask the marketplace to decide.',
}

const afterPart = {
  usually: 'If you refund only a part, the buyer can appeal to the marketplace for the rest.',
  appealed:
    'If you refund only a part, the buyer gets it now, but the appeal stays open. The marketplace then decides about the rest.',
}

export function ReturnDialog({ request: seen, state, ...props }: DecisionProps & ReturnAnswer) {
  const decision = useDecision(props)
  const { order, isBusy, isFixed } = decision
  const request = order.returns.find(({ number }) => number === seen.number) ?? seen
  const name = nameOfReturn(request)
  const isRefund = state === 'refunded'
  const { chosen, fields } = useReturnRefund(order, request, {
    isFixed,
    isWhole: !mayRefuse(order, request),
    afterPart: afterPart[request.stage === 'appealed' ? 'appealed' : 'usually'],
  })
  const { total: amountInAll = 0, amount, ...refund } = chosen ?? {}
  const total = moneyText({ amount: amountInAll })
  const money = amount && { amount: { amount, currency: settings.currency } }
  const named = { orderId: order.id, number: request.number }

  const decide = (answer: string) =>
    decision.send(
      (options) =>
        seller.decideReturn(
          named,
          { state, answer, ...(isRefund && { ...refund, ...money }) },
          options,
        ),
      isRefund ? { total: amountInAll } : `The ${name} of order ${order.id} is ${state}.`,
    )

  const isOff = isRefund && chosen === undefined
  return (
    <DecisionDialog
      title={`${verbs[state]} the ${name} of order ${order.id}?`}
      decision={decision}
      isPossible
    >
      <Form onSubmit={(text) => isOff || decide(text('answer'))}>
        <p>
          {unitsText(order, subjectOf(order, request))}:{' '}
          {request.isWithdrawal ? 'The buyer has withdrawn.' : <Words text={request.reason} />}
        </p>
        {isRefund && fields}
        <Field
          label={state === 'accepted' ? 'Instructions' : 'Answer'}
          name="answer"
          dir="auto"
          required={state === 'accepted'}
          maxLength={orderLimits.reason}
          readOnly={isFixed}
          hint={hints[state === 'declined' && order.boughtAt ? 'refunded' : state]}
        />
        <DecisionProblem decision={decision} />
        <Button
          type="submit"
          look={state === 'declined' ? 'danger' : 'primary'}
          isBusy={isBusy}
          isOff={isOff}
        >
          {isRefund
            ? `${order.atPickup ? 'Record as handed back:' : 'Refund'} ${chosen ? total : ''}`
            : `${verbs[state]} the ${name}`}
        </Button>
      </Form>
    </DecisionDialog>
  )
}
