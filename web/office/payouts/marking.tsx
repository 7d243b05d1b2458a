/** The dialogs in which an operator says what the bank has done with payouts. */
import { CheckCheck } from 'lucide-preact'
import { type PayoutState, payoutTransitions } from '../../../common/ledger/payouts.ts'
import type {
  ManagedPayoutBody,
  PayoutMarkedBody,
  RunDetailBody,
  RunFileBody,
} from '../../../office/api/money/bodies.ts'
import type { PayingRequest } from '../../../office/api/money/requests.ts'
import { Notice, Tick } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { counted } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { LineField } from '../parts/fields.tsx'
import { uniqueNameOf } from '../parts/links.tsx'
import { FileLine, fetchedText, openFiles } from './bank-file.tsx'
import { countText } from './rows.tsx'

type RunProps = { readonly detail: RunDetailBody }
type Props = RunProps & { readonly payout: ManagedPayoutBody }

const mayBeSent = ({ file }: ManagedPayoutBody, { run }: RunDetailBody): boolean =>
  file !== null || run.isBeforeRestore

const paying = (text: (name: string) => string): PayingRequest => ({
  reference: text('reference'),
  withoutFile: text('withoutFile') !== '',
})

/** A button for each file, so that a payout is marked only with the file that has it. */
export function MarkFilesPaid({ detail }: RunProps) {
  const { run, files } = detail
  const isAll = ({ open }: RunFileBody): boolean => open.payouts === run.counts.open.payouts
  if (files.length === 0) {
    return (
      <div class="row">
        <Opener text="Mark all as paid" icon={CheckCheck}>
          {(closing) => <FilePaidDialog {...{ detail, file: undefined }} {...closing} />}
        </Opener>
      </div>
    )
  }
  return (
    <div class="stack">
      {openFiles(detail).map((file) => (
        <div key={file.name} class="stack tight">
          <FileLine file={file} />
          <div class="row">
            <Opener
              {...(isAll(file)
                ? { text: 'Mark all as paid' }
                : {
                    text: 'Mark this file as paid',
                    label: `Mark this file as paid: ${file.name}`,
                  })}
              icon={CheckCheck}
              look="primary"
            >
              {(closing) => <FilePaidDialog {...{ detail, file }} {...closing} />}
            </Opener>
          </div>
        </div>
      ))}
    </div>
  )
}

/** Without a `file`: all payouts of a run that has none. */
function FilePaidDialog(props: RunProps & Closing & { readonly file: RunFileBody | undefined }) {
  const { detail, file, onClose } = props
  const { id, counts } = detail.run
  const open = file?.open ?? counts.open
  const others = counts.open.payouts - open.payouts
  const work = async (text: (name: string) => string): Promise<string> => {
    const { marked } = await call('POST /v1/payout-runs/{id}/paid', id, {
      ...paying(text),
      files: file && [file.name],
    })
    return marked === 0
      ? 'None of these payouts is open.'
      : `You have marked ${counted(marked, 'payout')} as paid.`
  }
  return (
    <ActionDialog
      title={file ? 'Has the bank paid this file?' : 'Has the bank paid them all?'}
      verb={`Mark ${moneyText(open.amount)} as paid`}
      fields={['reference']}
      {...{ work, onClose }}
    >
      {({ error }) => (
        <>
          {file && <FileLine file={file} />}
          {others > 0 && <p>That leaves {counted(others, 'payout')} of this run open.</p>}
          <Paying what={countText(open)} lacksFile={file === undefined} error={error} />
        </>
      )}
    </ActionDialog>
  )
}

type PayingProps = { readonly what: string; readonly lacksFile: boolean; readonly error: unknown }

function Paying({ what, lacksFile, error }: PayingProps) {
  return (
    <>
      <p>
        You mark as paid: <strong>{what}</strong>. It moves no money. After that, you can only mark
        a payout as bounced.
      </p>
      <LineField name="reference" error={error} hint="As in its statement. Sellers see it." />
      {lacksFile && (
        <>
          <Notice tone="warning">Agora knows of no file that has this money.</Notice>
          <Tick name="withoutFile" label="The money was sent all the same" required />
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
      work={async (text) =>
        markedText(await call('POST /v1/payouts/{id}/paid', payout.id, paying(text)))
      }
    >
      {({ error }) => (
        <Paying what={payoutText(payout)} lacksFile={!mayBeSent(payout, detail)} error={error} />
      )}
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
        markedText(
          await call('POST /v1/payouts/{id}/bounced', payout.id, { reason: text('reason') }),
        )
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
  const work = async (text: (name: string) => string): Promise<string> => {
    const request = { reason: text('reason'), isUnsent: text('isUnsent') !== '' }
    return markedText(await call('POST /v1/payouts/{id}/cancelled', payout.id, request))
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
          {mayBeSent(payout, detail) && (
            <>
              <Notice tone="warning">
                {payout.file
                  ? fetchedText(detail, payout.file)
                  : 'The file may have been sent before the restore.'}{' '}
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
