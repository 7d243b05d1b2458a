/** The dialogs in which an operator says what the bank has done with payouts. */
import { CheckCheck } from 'lucide-preact'
import { type PayoutState, payoutTransitions } from '../../../common/ledger/payouts.ts'
import type {
  ManagedPayoutBody,
  PayoutMarkedBody,
  RunDetailBody,
} from '../../../office/api/money/bodies.ts'
import type { PayingRequest } from '../../../office/api/money/requests.ts'
import { Notice, Tick } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { counted } from '../../kit/words.ts'
import { office } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { LineField } from '../parts/fields.tsx'
import { uniqueNameOf } from '../parts/links.tsx'
import { fetchedText } from './bank-file.tsx'
import { countText } from './rows.tsx'

type RunProps = { readonly detail: RunDetailBody }
type Props = RunProps & { readonly payout: ManagedPayoutBody }

const mayBeSent = ({ run, fetches }: RunDetailBody): boolean =>
  fetches.length > 0 || run.isBeforeRestore

const paying = (text: (name: string) => string): PayingRequest => ({
  reference: text('reference'),
  withoutFile: text('withoutFile') !== '',
})

export function MarkAllPaid({ detail }: RunProps) {
  const { id, counts } = detail.run
  return (
    <Opener
      text="Mark all as paid"
      icon={CheckCheck}
      look={mayBeSent(detail) ? 'primary' : 'plain'}
    >
      {(closing) => (
        <ActionDialog
          {...closing}
          title="Has the bank paid them all?"
          verb={`Mark ${moneyText(counts.open.amount)} as paid`}
          fields={['reference']}
          work={async (text) => {
            const { marked } = await office.markRunPaid(id, paying(text))
            return marked === 0
              ? 'No payout is open.'
              : `You have marked ${counted(marked, 'payout')} as paid.`
          }}
        >
          {({ error }) => <Paying what={countText(counts.open)} {...{ detail, error }} />}
        </ActionDialog>
      )}
    </Opener>
  )
}

function Paying(props: RunProps & { readonly what: string; readonly error: unknown }) {
  const { detail, what, error } = props
  return (
    <>
      <p>
        You mark as paid: <strong>{what}</strong>. It moves no money. After that, you can only mark
        a payout as bounced.
      </p>
      <LineField name="reference" error={error} hint="As in its statement. Sellers see it." />
      {!mayBeSent(detail) && (
        <>
          <Notice tone="warning">Nobody has downloaded the file of this run.</Notice>
          <Tick name="withoutFile" label="The money was sent without the file" required />
        </>
      )}
    </>
  )
}

const ways = [
  ['paid', 'Mark as paid', PaidDialog],
  ['bounced', 'Mark as bounced', BouncedDialog],
  ['cancelled', 'Cancel', CancelDialog],
] as const satisfies readonly (readonly [PayoutState, string, unknown])[]

/** The buttons for the states that this payout can still get. */
export function Marking({ payout, detail }: Props) {
  return (
    <div class="row entry-actions">
      {ways.map(([state, text, Dialog]) => (
        <Opener
          key={state}
          text={text}
          label={`${text}: ${payeeOf(payout)}`}
          isOffered={payoutTransitions[payout.state].includes(state)}
        >
          {(closing) => <Dialog {...{ payout, detail }} {...closing} />}
        </Opener>
      ))}
    </div>
  )
}

const payeeOf = ({ seller, sellerId }: ManagedPayoutBody): string =>
  seller ? uniqueNameOf(seller) : `an unknown seller (account ${sellerId})`

const payoutText = (payout: ManagedPayoutBody): string =>
  `${moneyText(payout.amount)} to ${payeeOf(payout)}`

const markedText = ({ payout, isChanged }: PayoutMarkedBody): string =>
  `The payout of ${payoutText(payout)} ${isChanged ? 'is' : 'was already'} marked as ${payout.state}.`

function PaidDialog({ payout, detail, onClose }: Props & Closing) {
  return (
    <ActionDialog
      title="Has the bank paid it?"
      verb={`Mark ${moneyText(payout.amount)} as paid`}
      fields={['reference']}
      onClose={onClose}
      work={async (text) => markedText(await office.markPayoutPaid(payout.id, paying(text)))}
    >
      {({ error }) => <Paying what={payoutText(payout)} {...{ detail, error }} />}
    </ActionDialog>
  )
}

function BouncedDialog({ payout, onClose }: Props & Closing) {
  return (
    <ActionDialog
      title="Is the money back?"
      verb="Mark as bounced"
      look="danger"
      onClose={onClose}
      work={async (text) =>
        markedText(await office.markPayoutBounced(payout.id, { reason: text('reason') }))
      }
    >
      {({ error }) => (
        <>
          <p>
            Do this only if the bank has refused or returned <strong>{payoutText(payout)}</strong>.
            A later run pays it again, once the seller has entered a bank account anew. This cannot
            be undone.
          </p>
          <LineField name="reason" error={error} hint="The seller sees it, and gets an email." />
        </>
      )}
    </ActionDialog>
  )
}

function CancelDialog({ payout, detail, onClose }: Props & Closing) {
  const [last] = detail.fetches
  const work = async (text: (name: string) => string): Promise<string> => {
    const request = { reason: text('reason'), isUnsent: text('isUnsent') !== '' }
    return markedText(await office.cancelPayout(payout.id, request))
  }
  return (
    <ActionDialog
      title="Cancel this payout?"
      verb="Cancel the payout"
      leave="Keep it"
      look="danger"
      {...{ work, onClose }}
    >
      {({ error }) => (
        <>
          <p>
            This run then does not pay <strong>{payoutText(payout)}</strong>. The money is available
            again, and the next run takes it. To hold it back for longer, suspend the seller.
          </p>
          <LineField name="reason" error={error} hint="The seller sees it." />
          {mayBeSent(detail) && (
            <>
              <Notice tone="warning">
                {last ? fetchedText(last) : 'The file may have been sent before the restore.'}{' '}
                <strong>If the bank pays it all the same, the seller is paid twice.</strong>
              </Notice>
              <Tick name="isUnsent" label="The bank has not got it, and will not" required />
            </>
          )}
        </>
      )}
    </ActionDialog>
  )
}
