/** What sellers owe the marketplace, where they pay it, and the record of their payments. */
import { HandCoins, Landmark } from 'lucide-preact'
import { HOUSE_SELLER } from '../../../common/ids.ts'
import { counted } from '../../../common/plural.ts'
import type { ManagedBalanceBody, SumsBody } from '../../../office/api/money/bodies.ts'
import type { SellerPaymentRequest } from '../../../office/api/money/requests.ts'
import { Field } from '../../kit/components.tsx'
import { amountText, moneyText } from '../../kit/market.ts'
import { fieldProblem } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { AmountField, Unanswered, useAmount } from '../parts/fields.tsx'
import { Card } from '../parts/layout.tsx'
import { useOnce } from '../parts/once.ts'
import { useView } from '../views.ts'
import { BankAccount } from './rows.tsx'

export function Debts({ sums: { debts, debtors } }: { readonly sums: SumsBody }) {
  const bank = useView('', () => call('GET /v1/balances/{id}', HOUSE_SELLER)).value?.bank
  return (
    <Card title="Owed to you">
      <div class="row spread">
        <p>
          <strong class="figure large">{moneyText(debts)}</strong>{' '}
          {debtors > 0 && `by ${counted(debtors, 'seller')}`}
        </p>
        {debtors > 0 && <a href="/payouts?show=balances">See who, and record payments</a>}
      </div>
      <small class="muted">
        Sellers who are paid at pickup owe you the commission.{' '}
        {bank === null && 'Name your bank account, so that their desk can tell them where to pay.'}
      </small>
      {bank && <BankAccount bank={bank} />}
      <div class="row">
        <Opener text={bank ? 'Change your bank account' : 'Name your bank account'} icon={Landmark}>
          {(closing) => <BankDialog {...closing} />}
        </Opener>
      </div>
    </Card>
  )
}

const bankFields = [
  ['holder', 'Account holder'],
  ['number', 'IBAN or account number'],
  ['bankCode', 'BIC or bank code (optional)'],
] as const

function BankDialog({ onClose }: Closing) {
  const work = async (text: (name: string) => string): Promise<string> => {
    const [holder, number, bankCode] = [text('holder'), text('number'), text('bankCode')]
    await call('PUT /v1/bank-account', { holder, number, bankCode })
    return 'Sellers who owe you something now see this account.'
  }
  const fields = bankFields.map(([name]) => name)
  return (
    <ActionDialog title="Your bank account" verb="Save" {...{ fields, work, onClose }}>
      {({ error }) =>
        bankFields.map(([name, label]) => (
          <Field
            key={name}
            {...{ name, label }}
            required={name !== 'bankCode'}
            autocomplete="off"
            problem={fieldProblem(error, name)}
          />
        ))
      }
    </ActionDialog>
  )
}

type Props = { readonly balance: ManagedBalanceBody; readonly name: string }

export function RecordPayment(props: Props) {
  if (props.balance.available.amount >= 0) return null
  return (
    <Opener text="Record a payment" icon={HandCoins}>
      {(closing) => <PaymentDialog {...props} {...closing} />}
    </Opener>
  )
}

function PaymentDialog({ balance: { sellerId, available }, name, onClose }: Props & Closing) {
  const owed = { amount: -available.amount }
  const typed = useAmount(amountText(owed.amount))
  const { earlier, send } = useOnce<SellerPaymentRequest>(`payment ${sellerId}`)
  const { amount = 0 } = typed
  const work = async (text: (name: string) => string): Promise<string> => {
    const now = await send({ amount, reference: text('reference') }, (request, options) =>
      call('POST /v1/balances/{id}/payments', sellerId, request, options),
    )
    const rest = { amount: -now.available.amount }
    return rest.amount > 0 ? `${name} still owes ${moneyText(rest)}.` : `${name} owes nothing.`
  }
  return (
    <ActionDialog
      title={`Record a payment from ${name}`}
      verb={earlier ? 'Try again' : `Record ${amount ? moneyText({ amount }) : ''}`}
      isOff={!(earlier || amount)}
      fields={['amount', 'reference']}
      {...{ work, onClose }}
    >
      {({ error }) =>
        earlier ? (
          <Unanswered what={`record of ${moneyText(earlier)}`} />
        ) : (
          <>
            <AmountField {...{ typed, error }} hint={`The seller owes ${moneyText(owed)}.`} />
            <Field
              label="Reference"
              name="reference"
              dir="auto"
              autocomplete="off"
              hint="Optional. The seller sees it in the ledger."
              problem={fieldProblem(error, 'reference')}
            />
          </>
        )
      }
    </ActionDialog>
  )
}
