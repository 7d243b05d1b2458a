/** The dialog that makes a run of payouts. */
import { Banknote } from 'lucide-preact'
import { useEffect } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import type { RunBody, RunMadeBody, SumsBody } from '../../../office/api/money/bodies.ts'
import type { NewRunRequest } from '../../../office/api/money/requests.ts'
import { Notice } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { counted, sentence } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { AmountField, Unanswered, useAmount } from '../parts/fields.tsx'
import { payoutsPath } from '../parts/links.tsx'
import { isUnanswered, useOnce } from '../parts/once.ts'
import { reloadViews } from '../views.ts'
import { countText } from './rows.tsx'

type Props = { readonly sums: SumsBody; readonly runs: readonly RunBody[] }

const subject = 'run'

export function MakeRun({ sums, runs }: Props) {
  return (
    <Opener
      text="Pay sellers"
      icon={Banknote}
      look="primary"
      isOffered={(sums.payableSellers > 0 && !sums.isLocked) || isUnanswered(subject)}
    >
      {(closing) => <RunDialog {...{ sums, runs }} {...closing} />}
    </Opener>
  )
}

export const madeText = ({ run, nothingToPay }: RunMadeBody): string =>
  nothingToPay === null ? `Run ${run.id} has ${countText(run.total)}.` : sentence(nothingToPay)

function RunDialog({ sums, runs, onClose }: Props & Closing) {
  const { route } = useLocation()
  const minimum = useAmount()
  const { earlier, send } = useOnce<NewRunRequest>(subject)
  // The amount that the operator confirms must be that of now.
  useEffect(reloadViews, [])
  const hasMinimum = minimum.text.trim() !== ''
  const amount = `${hasMinimum ? 'up to ' : ''}${moneyText(sums.payable)}`
  const isReady = sums.payableSellers > 0 && (!hasMinimum || minimum.amount !== undefined)
  const unmarked = runs.reduce((sum, { counts }) => sum + counts.open.payouts, 0)
  const work = async (): Promise<string> => {
    const made = await send({ minimum: minimum.amount ?? 1 }, (body, options) =>
      call('POST /v1/payout-runs', body, options),
    )
    if (made.nothingToPay === null) route(payoutsPath(made.run.id))
    return madeText(made)
  }
  return (
    <ActionDialog
      title="Pay sellers?"
      verb={earlier ? 'Try again' : `Create payouts of ${amount}`}
      isOff={!(earlier || isReady)}
      fields={['minimum']}
      {...{ work, onClose }}
    >
      {({ error }) =>
        earlier ? (
          <Unanswered what="run" />
        ) : (
          <>
            <p>
              It sets <strong>{amount}</strong> aside for {counted(sums.payableSellers, 'seller')}.
              No money moves until you give its file to your bank.
            </p>
            <small class="muted">
              Sales and refunds can still change the amount. The run then shows the final one.
            </small>
            {unmarked > 0 && (
              <Notice tone="warning">
                Earlier runs still have {counted(unmarked, 'open payout')}. This run does not
                include that money.
              </Notice>
            )}
            <AmountField
              typed={minimum}
              error={error}
              name="minimum"
              label="Minimum payout"
              hint="Optional. Smaller balances wait for a later run."
            />
          </>
        )
      }
    </ActionDialog>
  )
}
