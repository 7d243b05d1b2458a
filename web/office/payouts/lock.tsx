/** After a restore: entering the payouts that it has lost, and then unlocking. */
import { FileUp, LockOpen, Plus } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { PayoutsEnteredBody } from '../../../office/api/money/bodies.ts'
import { BANK_FILE_MAX_BYTES } from '../../../office/api/money/words.ts'
import { Field, Notice, Tick } from '../../kit/components.tsx'
import { IgnoredColumns } from '../../kit/ignored-columns.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { counted, fieldProblem, sentence } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { AmountField, LineField, useAmount } from '../parts/fields.tsx'
import { Card, Step } from '../parts/layout.tsx'
import { useView } from '../views.ts'
import { countText, runRow } from './rows.tsx'

export function Lock() {
  const view = useView('', () => call('GET /v1/payout-lock'))
  const [entered, setEntered] = useState<PayoutsEnteredBody>()
  const entering = (
    <>
      <Opener text="Enter a file" icon={FileUp}>
        {(closing) => <FileDialog onEntered={setEntered} {...closing} />}
      </Opener>
      <Opener text="Enter one payout" icon={Plus}>
        {(closing) => <PayoutDialog {...closing} />}
      </Opener>
    </>
  )
  return (
    <Card title="Payouts are locked">
      <Notice tone="warning">
        The marketplace was restored from a backup. It knows nothing of payouts that were made after
        that backup, so a new run could pay them again.
      </Notice>
      <Loaded from={view}>
        {({ runsInDoubt }) => (
          <ol class="steps">
            <Step title="Enter what has gone to the bank since the backup" action={entering}>
              <p class="muted">
                Enter each file that the bank has got, paid or not. Destroy unsent files, also those
                of your colleagues. Entering a payout twice does no harm.
              </p>
              {entered && <NotEntered {...entered} />}
              {entered && <IgnoredColumns names={entered.ignoredColumns} />}
            </Step>
            {runsInDoubt.length > 0 && (
              <Step title="Settle the runs that were open">
                <p class="muted">Only the bank knows whether it has paid these.</p>
                <ul class="lines">{runsInDoubt.map(runRow)}</ul>
              </Step>
            )}
            <Step title="Confirm that nothing is missing" action={<Unlock />}>
              <p class="muted">After that, you can pay sellers, and can enter no more payouts.</p>
            </Step>
          </ol>
        )}
      </Loaded>
    </Card>
  )
}

const PROBLEMS_SHOWN = 20

function NotEntered({ problems }: Pick<PayoutsEnteredBody, 'problems'>) {
  if (problems.length === 0) return null
  return (
    <Notice tone="bad">
      Agora has not entered {counted(problems.length, 'line')} of the file.
      <ul>
        {problems.slice(0, PROBLEMS_SHOWN).map(({ line, problem }) => (
          <li key={line}>
            Line {line}: <bdi>{sentence(problem)}</bdi>
          </li>
        ))}
      </ul>
    </Notice>
  )
}

type FileProps = Closing & { readonly onEntered: (entered: PayoutsEnteredBody) => void }

function FileDialog({ onEntered, onClose }: FileProps) {
  const [file, setFile] = useState<File>()
  const typed = useAmount()
  const { amount: total = 0 } = typed
  const isTooLarge = (file?.size ?? 0) > BANK_FILE_MAX_BYTES
  const work = async (text: (name: string) => string): Promise<string> => {
    const request = { base64: await base64Of(file as File), total, reference: text('reference') }
    const done = await call('POST /v1/payout-lock/files', request)
    onEntered(done)
    const { entered, known } = done
    const before = known > 0 ? ` Agora knew ${known.toLocaleString()} already.` : ''
    return `You have entered ${countText(entered)}.${before}`
  }
  return (
    <ActionDialog
      title="Enter a file that went to the bank"
      verb="Enter its payouts"
      isOff={file === undefined || isTooLarge || total === 0}
      fields={['base64', 'total', 'reference']}
      {...{ work, onClose }}
    >
      {({ error }) => (
        <>
          <p>All its payouts are booked as paid. Mark those that have bounced afterwards.</p>
          <Field
            label="File"
            type="file"
            accept=".csv,.xml,text/csv,application/xml"
            hint="As you have downloaded it from a run."
            problem={isTooLarge ? 'No run has so large a file.' : fieldProblem(error, 'base64')}
            onChange={(event) => setFile(event.currentTarget.files?.[0])}
          />
          <AmountField
            {...{ typed, error }}
            name="total"
            label="Total"
            hint="As the bank has it. If the file differs, nothing is entered."
          />
          <LineField name="reference" error={error} hint="As in its statement. Sellers see it." />
        </>
      )}
    </ActionDialog>
  )
}

/** The office finds out the encoding, so it gets the bytes. */
async function base64Of(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer())
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
}

function PayoutDialog({ onClose }: Closing) {
  const typed = useAmount()
  const { amount = 0 } = typed
  const work = async (text: (name: string) => string): Promise<string> => {
    const request = { id: text('id'), amount, reference: text('reference') }
    const { payout, isChanged } = await call('POST /v1/payout-lock/payouts', request)
    return isChanged
      ? `Payout ${payout.id} of ${moneyText(payout.amount)} is booked as paid.`
      : `Payout ${payout.id} was already marked as ${payout.state}.`
  }
  return (
    <ActionDialog
      title="Enter a payout that went to the bank"
      verb={amount > 0 ? `Book ${moneyText({ amount })} as paid` : 'Book it as paid'}
      isOff={amount === 0}
      fields={['id', 'amount', 'reference']}
      {...{ work, onClose }}
    >
      {({ error }) => (
        <>
          <p>
            It is taken from the seller’s balance. If its sales were lost, that becomes negative.
          </p>
          <Field
            label="Payout ID"
            name="id"
            required
            autocomplete="off"
            hint="The text of the transfer has it, like R7K2M9XQ4T-7."
            problem={fieldProblem(error, 'id')}
          />
          <AmountField {...{ typed, error }} />
          <LineField
            name="reference"
            error={error}
            hint="As in its statement. The seller sees it."
          />
        </>
      )}
    </ActionDialog>
  )
}

function Unlock() {
  return (
    <Opener text="Unlock payouts" icon={LockOpen}>
      {(closing) => (
        <ActionDialog
          {...closing}
          title="Unlock payouts?"
          verb="Unlock payouts"
          look="danger"
          work={async () => {
            await call('POST /v1/payout-lock/unlock', { isConfirmed: true })
            return 'Payouts are unlocked.'
          }}
        >
          <p>The next run pays every lost payout again that you have not entered.</p>
          <Tick
            name="isSure"
            label="I have entered all payouts that the bank has got, and unsent files are destroyed"
            required
          />
        </ActionDialog>
      )}
    </Opener>
  )
}
