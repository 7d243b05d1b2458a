/** What an operator can do about a seller's money. */
import { Diff, LockOpen, Percent } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { parsePercent, percentOf } from '../../../common/ledger/rates.ts'
import type { ManagedBalanceBody } from '../../../office/api/money/bodies.ts'
import type { AdjustmentRequest } from '../../../office/api/money/requests.ts'
import { Choice, Field } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { percentText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { AmountField, LineField, Unanswered, useAmount } from '../parts/fields.tsx'
import { useOnce } from '../parts/once.ts'
import { BankAccount } from '../payouts/rows.tsx'

type Props = { readonly balance: ManagedBalanceBody; readonly name: string }

export function ChangeCommission(props: Props) {
  return (
    <Opener text="Change the commission" icon={Percent}>
      {(closing) => <CommissionDialog {...props} {...closing} />}
    </Opener>
  )
}

export function Adjust(props: Props) {
  return (
    <Opener text="Adjust the balance" icon={Diff}>
      {(closing) => <AdjustDialog {...props} {...closing} />}
    </Opener>
  )
}

export function Release({ balance: { sellerId, bank, payoutsWaitUntil }, name }: Props) {
  if (bank === null || payoutsWaitUntil === null) return null
  return (
    <Opener text="Release the payouts" icon={LockOpen}>
      {(closing) => <ReleaseDialog {...{ sellerId, bank, name }} {...closing} />}
    </Opener>
  )
}

type Releasing = Closing & {
  readonly sellerId: number
  readonly bank: NonNullable<ManagedBalanceBody['bank']>
  readonly name: string
}

function ReleaseDialog({ sellerId, name, onClose, ...given }: Releasing) {
  // The page reloads by itself, and must not swap the account that the operator is checking.
  const [bank] = useState(given.bank)
  const work = async (): Promise<string> => {
    await call('POST /v1/balances/{id}/release', sellerId, { number: bank.number })
    return `Payouts to this account of ${name} do not wait.`
  }
  return (
    <ActionDialog title={`Release the payouts of ${name}`} verb="Release" {...{ work, onClose }}>
      <p>
        <BankAccount bank={bank} />
      </p>
      <p>
        Ask the seller whether this account is theirs, by phone or in person. Whoever has stolen the
        password may have changed the email address, too.
      </p>
    </ActionDialog>
  )
}

function CommissionDialog({ balance, name, onClose }: Props & Closing) {
  const { sellerId, hasOwnCommission, commissionPercent } = balance
  const [typed, setTyped] = useState(hasOwnCommission ? String(commissionPercent) : '')
  const text = typed.replace('%', '').replace(',', '.').trim()
  const ppm = parsePercent(text.replace(/\.$/, ''))
  const isWrong = text !== '' && ppm === undefined
  const work = async (): Promise<string> => {
    const changed = await (ppm === undefined
      ? call('DELETE /v1/balances/{id}/commission', sellerId)
      : call('PUT /v1/balances/{id}/commission', sellerId, { percent: percentOf(ppm) }))
    return `The commission of ${name} is now ${percentText(changed.commissionPercent)}.`
  }
  return (
    <ActionDialog
      title={`The commission of ${name}`}
      verb="Save"
      isOff={isWrong}
      {...{ work, onClose }}
    >
      <p>It applies to later sales. Earlier ones keep their rate, also when they are refunded.</p>
      <Field
        label="Percent of item sales"
        inputMode="decimal"
        autocomplete="off"
        value={typed}
        hint="Empty: the rate of the marketplace."
        problem={isWrong ? 'Enter a number from 0 to 100, with at most 4 decimals.' : undefined}
        onInput={(event) => setTyped(event.currentTarget.value)}
      />
    </ActionDialog>
  )
}

const directions = [
  ['add', 'Add money'],
  ['take', 'Take money'],
] as const

function AdjustDialog({ balance: { sellerId, available }, name, onClose }: Props & Closing) {
  const [direction, setDirection] = useState('add')
  const typed = useAmount()
  const { earlier, send } = useOnce<AdjustmentRequest>(`adjustment ${sellerId}`)
  const amount = (direction === 'add' ? 1 : -1) * (typed.amount ?? 0)
  const verb = `${direction === 'add' ? 'Add' : 'Take'} ${amount ? moneyText({ amount: Math.abs(amount) }) : ''}`
  const work = async (text: (name: string) => string): Promise<string> => {
    const changed = await send({ amount, reason: text('reason') }, (request, options) =>
      call('POST /v1/balances/{id}/adjustments', sellerId, request, options),
    )
    return `${name} now has ${moneyText(changed.available)} available.`
  }
  return (
    <ActionDialog
      title={`Adjust the balance of ${name}`}
      verb={earlier ? 'Try again' : verb}
      isOff={!(earlier || amount)}
      fields={['amount']}
      {...{ work, onClose }}
    >
      {({ error }) =>
        earlier ? (
          <Unanswered what={`adjustment of ${moneyText(earlier)}`} />
        ) : (
          <>
            <Choice
              label="Direction"
              value={direction}
              options={directions}
              onChange={setDirection}
            />
            <AmountField
              {...{ typed, error }}
              hint={`Available afterwards: ${moneyText({ amount: available.amount + amount })}.`}
            />
            <LineField name="reason" error={error} hint="The seller sees it in the ledger." />
            <small class="muted">
              The marketplace covers or keeps the difference. Only another adjustment can undo it.
            </small>
          </>
        )
      }
    </ActionDialog>
  )
}
