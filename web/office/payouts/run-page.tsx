/** The page of a run: what to do next, and its payouts. With the id of a payout, only that one. */
import { Play } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { type PayoutState, parsePayoutId, payoutStates } from '../../../common/ledger/payouts.ts'
import type { ManagedPayoutBody, RunBody, RunDetailBody } from '../../../office/api/money/bodies.ts'
import { Button, Choice, Notice } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { capitalized, timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { Problem, useWork } from '../parts/action.tsx'
import { Card, Detail, ListCard, Step, Sums } from '../parts/layout.tsx'
import { payoutsPath } from '../parts/links.tsx'
import { useView } from '../views.ts'
import { BankFiles, BankWarnings, openFiles } from './bank-file.tsx'
import { madeText } from './make-run.tsx'
import { MarkFilesPaid, Marking } from './marking.tsx'
import { countText, payoutRow, RunBadges } from './rows.tsx'

export function RunPage({ id }: { readonly id: string }) {
  const { runId, sellerId } = parsePayoutId(id) ?? { runId: id, sellerId: undefined }
  const view = useView(runId, () =>
    Promise.all([call('GET /v1/payout-runs/{id}', runId), call('GET /v1/payout-lock')]),
  )
  return (
    <Detail title="Run" from={view}>
      {([detail, { isLocked }]) => (
        <>
          <Heading title={`Run ${detail.run.id}`}>
            <div class="row">
              <RunBadges run={detail.run} />
            </div>
          </Heading>
          <div class="with-side">
            <div class="stack wide">
              {isLocked && (
                <Notice tone="warning">
                  Payouts are locked since a restore. <a href="/payouts">See what to do.</a>
                </Notice>
              )}
              {sellerId === undefined && <Next key={runId} detail={detail} />}
              <Payouts {...{ detail, sellerId }} />
            </div>
            <Totals run={detail.run} />
          </div>
        </>
      )}
    </Detail>
  )
}

type Props = { readonly detail: RunDetailBody }

function Next({ detail }: Props) {
  const { run, warnings } = detail
  if (!run.isComplete && !run.isBeforeRestore) return <Interrupted run={run} />
  if (run.counts.open.payouts === 0) return null
  const marking = (
    <Step title="Mark what the bank has done">
      <p class="muted">
        First mark those below that it has not paid. Each seller gets an email about a payout that
        is paid or has bounced.
      </p>
      <MarkFilesPaid detail={detail} />
    </Step>
  )
  return (
    <Card title="What to do">
      {run.isBeforeRestore ? (
        <ol class="steps">
          <Step title="Look for its payouts in your bank’s statement">
            <p class="muted">
              This run is from before a restore. Its file may have gone to the bank in the time that
              was lost, so you cannot download it. Cancel the payouts that the bank never got. The
              next run then pays that money.
            </p>
          </Step>
          {marking}
        </ol>
      ) : (
        <ol class="steps">
          <Step title="Download bank file">
            <BankFiles detail={detail} />
            <BankWarnings warnings={warnings} />
          </Step>
          <Step title="Give it to your bank, once">
            <p class="muted">
              Check that the bank shows {countText(run.counts.open)}
              {openFiles(detail).length + Math.sign(detail.unfiled.payouts) > 1 &&
                ', over all files'}
              .
            </p>
          </Step>
          {marking}
        </ol>
      )}
    </Card>
  )
}

function Interrupted({ run }: { readonly run: RunBody }) {
  const { isBusy, error, submit } = useWork(async () =>
    madeText(await call('POST /v1/payout-runs/{id}/finish', run.id)),
  )
  return (
    <>
      <Notice
        tone="warning"
        action={
          <Button look="primary" icon={Play} isBusy={isBusy} onClick={() => submit()}>
            Finish the run
          </Button>
        }
      >
        This run was interrupted, so it may lack some sellers. It has no file until it is finished.
        Finishing it pays nobody twice.
      </Notice>
      <Problem error={error} />
    </>
  )
}

function Payouts({ detail, sellerId }: Props & { readonly sellerId: number | undefined }) {
  const { id: runId, counts } = detail.run
  const [chosen, setChosen] = useState('')
  const states = payoutStates.filter((one) => counts[one].payouts > 0)
  const state: PayoutState | undefined = states.find((one) => one === chosen)
  const view = useView(`${state}`, () =>
    call('GET /v1/payouts', { runId, sellerId, state, limit: 100 }),
  )
  const row = (payout: ManagedPayoutBody) => payoutRow(payout, <Marking {...{ payout, detail }} />)
  const filter = states.length > 1 && (
    <Choice
      label="Which payouts"
      value={state ?? ''}
      options={[['', 'All'], ...states.map((one) => [one, capitalized(one)] as const)]}
      onChange={setChosen}
    />
  )
  return (
    <Loaded from={view}>
      {(first) =>
        sellerId === undefined ? (
          <ListCard title="Payouts" {...{ first, row }} empty="This run has no payouts.">
            {filter}
          </ListCard>
        ) : (
          <ListCard title="One payout" {...{ first, row }} empty="This run has no such payout.">
            <a href={payoutsPath(runId)}>The whole run</a>
          </ListCard>
        )
      }
    </Loaded>
  )
}

function Totals({ run: { madeAt, minimum, total, counts } }: { readonly run: RunBody }) {
  const parts = payoutStates.map((state) => {
    const { payouts, amount } = counts[state]
    return [`${payouts.toLocaleString()} ${state}`, payouts > 0 && amount]
  })
  return (
    <Card title="Amounts">
      <Sums of={Object.fromEntries(parts)} total={total.amount} />
      <small class="muted">
        Made on {timeText(madeAt)}.{' '}
        {minimum.amount > 1 && `It leaves out balances below ${moneyText(minimum)}.`}
      </small>
    </Card>
  )
}
