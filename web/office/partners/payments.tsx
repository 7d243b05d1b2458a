/** The payments for one statement. Agora only records them. */
import { Plus } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { PaidStatement } from '../../../integrations/consortium/views.ts'
import type { PartnerPaymentRequest } from '../../../office/api/money/requests.ts'
import { Choice } from '../../kit/components.tsx'
import { amountText } from '../../kit/market.ts'
import { timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { AmountField, LineField, Unanswered, useAmount } from '../parts/fields.tsx'
import { Card, Entry } from '../parts/layout.tsx'
import { useOnce } from '../parts/once.ts'
import { moneyIn } from './money.ts'

type Props = { readonly statement: PaidStatement }

export function Payments({ statement }: Props) {
  const { partner, payments } = statement
  const money = moneyIn(statement)
  const record = (
    <Opener text="Record a payment" icon={Plus}>
      {(closing) => <PaymentDialog statement={statement} {...closing} />}
    </Opener>
  )
  return (
    <Card title="Payments" action={record}>
      {payments.length === 0 ? (
        <p class="muted">None is recorded for this month.</p>
      ) : (
        <ul class="lines">
          {payments.map(({ id, amount, reference, recordedAt }) => (
            <Entry
              key={id}
              title={amount > 0 ? `Paid to ${partner}` : `Received from ${partner}`}
              about={
                <>
                  {timeText(recordedAt)} · <bdi>{reference}</bdi>
                </>
              }
              end={<strong class="figure">{money(Math.abs(amount))}</strong>}
            />
          ))}
        </ul>
      )}
    </Card>
  )
}

type Direction = PartnerPaymentRequest['direction']

function PaymentDialog({ statement, onClose }: Props & Closing) {
  const { partner, month, left } = statement
  const money = moneyIn(statement)
  const [direction, setDirection] = useState<Direction>(left < 0 ? 'received' : 'paid')
  const typed = useAmount(left === 0 ? '' : amountText(Math.abs(left)))
  const { amount = 0 } = typed
  const { earlier, send } = useOnce<PartnerPaymentRequest>(`payment ${partner} ${month}`)
  const work = async (text: (name: string) => string): Promise<string> => {
    const route = 'POST /v1/partners/{name}/statements/{month}/payments'
    const payment = await send(
      { direction, amount, reference: text('reference') },
      (request, options) => call(route, partner, month, request, options),
    )
    return `The payment of ${money(Math.abs(payment.amount))} is recorded.`
  }
  return (
    <ActionDialog
      title={`A payment for ${month}`}
      verb={earlier ? 'Try again' : `Record ${amount > 0 ? money(amount) : ''}`}
      isOff={!(earlier || amount)}
      fields={['amount', 'reference']}
      {...{ work, onClose }}
    >
      {({ error }) =>
        earlier ? (
          <Unanswered what={`payment of ${money(earlier.amount)}`} />
        ) : (
          <>
            <Choice
              label="Direction"
              value={direction}
              options={[
                ['paid', 'We have paid'],
                ['received', 'We were paid'],
              ]}
              onChange={(chosen) => setDirection(chosen as Direction)}
            />
            <AmountField {...{ typed, error }} />
            <LineField name="reference" error={error} hint="As in its statement." />
            <small class="muted">
              This moves no money. To correct a mistake, record the same amount in the other
              direction.
            </small>
          </>
        )
      }
    </ActionDialog>
  )
}
