/** Runs and payouts as entries of lists. */
import type { ComponentChildren } from 'preact'
import type { PayoutState } from '../../../common/ledger/payouts.ts'
import type { ManagedPayoutBody, RunBody } from '../../../office/api/money/bodies.ts'
import { Badge, type Tone } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { capitalized, counted, timeText } from '../../kit/words.ts'
import { Entry, TallEntry, Words } from '../parts/layout.tsx'
import { Payee, payoutsPath } from '../parts/links.tsx'

/** `3 payouts that add up to $41.00`. */
export const countText = ({ payouts, amount }: RunBody['total']): string =>
  `${counted(payouts, 'payout')} ${payouts === 1 ? 'of' : 'that add up to'} ${moneyText(amount)}`

const tones: Readonly<Record<PayoutState, Tone>> = {
  open: 'warning',
  paid: 'good',
  bounced: 'bad',
  cancelled: 'plain',
}

export function RunBadges({ run }: { readonly run: RunBody }) {
  const { isComplete, isBeforeRestore, total, counts } = run
  const states = Object.keys(tones) as PayoutState[]
  return (
    <>
      {!isComplete && !isBeforeRestore && <Badge tone="bad">Interrupted</Badge>}
      {isBeforeRestore && counts.open.payouts > 0 && <Badge tone="bad">In doubt</Badge>}
      {states.map((state) => {
        const { payouts } = counts[state]
        const isAll = payouts === total.payouts
        const text = isAll ? capitalized(state) : `${payouts.toLocaleString()} ${state}`
        return (
          payouts > 0 && (
            <Badge key={state} tone={tones[state]}>
              {text}
            </Badge>
          )
        )
      })}
    </>
  )
}

export function runRow(run: RunBody) {
  const { id, madeAt, total } = run
  return (
    <Entry
      key={id}
      title={<a href={payoutsPath(id)}>Run {id}</a>}
      about={`${timeText(madeAt)} · ${counted(total.payouts, 'payout')}`}
      end={
        <>
          <RunBadges run={run} />
          <strong class="figure">{moneyText(total.amount)}</strong>
        </>
      }
    />
  )
}

export function BankAccount({ bank }: { readonly bank: NonNullable<ManagedPayoutBody['bank']> }) {
  return (
    <span>
      <bdi>{bank.holder}</bdi> · <code class="id">{bank.number}</code>
      {bank.bankCode && (
        <>
          {' '}
          · <code class="id">{bank.bankCode}</code>
        </>
      )}
    </span>
  )
}

/** `more` stands below it. */
export function payoutRow(payout: ManagedPayoutBody, more?: ComponentChildren) {
  const { id, amount, state, bank, file, reference, reason, madeAt, markedAt } = payout
  return (
    <TallEntry
      key={id}
      title={<Payee of={payout} />}
      end={
        <>
          <Badge tone={tones[state]}>{capitalized(state)}</Badge>
          <strong class="figure">{moneyText(amount)}</strong>
        </>
      }
    >
      {bank && (
        <small>
          <BankAccount bank={bank} />
        </small>
      )}
      <small class="muted">
        <a href={payoutsPath(id)}>{id}</a> · {timeText(markedAt ?? madeAt)}
        {reference && (
          <>
            {' '}
            · reference <bdi>{reference}</bdi>
          </>
        )}
      </small>
      {file !== null && (
        <small class="muted">
          In <code class="id">{file}</code>
        </small>
      )}
      {file === null && state === 'open' && <small>In no file yet</small>}
      <Words text={reason} />
      {more}
    </TallEntry>
  )
}
