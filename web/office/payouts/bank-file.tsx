/** Fetching the file for the bank. Whoever gives it to the bank a second time pays twice. */
import { FileDown } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { BankWarningBody, FetchBody, RunDetailBody } from '../../../office/api/money/bodies.ts'
import { SEPA_CURRENCY, warningTexts } from '../../../office/api/money/words.ts'
import { Choice, Notice, Tick } from '../../kit/components.tsx'
import { saveFile } from '../../kit/save-file.ts'
import { isolated, timeText } from '../../kit/words.ts'
import { office } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { Party } from '../parts/links.tsx'
import { reloadViews } from '../views.ts'
import { countText } from './rows.tsx'
import {
  lastOwnAccount,
  OwnAccountFields,
  ownAccountFields,
  ownAccountIn,
  type RestFile,
} from './sepa.tsx'

type Props = {
  readonly detail: RunDetailBody
  /** Gets the payouts that a fetched SEPA file lacks. */
  readonly onFetched: (rest: RestFile | null) => void
}

const formats = [
  ['sepa', 'SEPA'],
  ['csv', 'CSV'],
] as const

export function FetchFile({ detail, onFetched }: Props) {
  const isFirst = detail.fetches.length === 0
  return (
    <Opener
      text={isFirst ? 'Download bank file' : 'Download again'}
      icon={FileDown}
      look={isFirst ? 'primary' : 'plain'}
    >
      {(closing) => <FetchDialog {...{ detail, onFetched }} {...closing} />}
    </Opener>
  )
}

function FetchDialog({ detail: { run, fetches, warnings }, onFetched, onClose }: Props & Closing) {
  const [last] = fetches
  const offersSepa = run.total.amount.currency === SEPA_CURRENCY
  const [format, setFormat] = useState<string>(offersSepa ? 'sepa' : 'csv')
  const work = async (text: (name: string) => string): Promise<string> => {
    const sepa = format === 'sepa' ? ownAccountIn(text) : undefined
    const request = { lastFetch: last?.serial, sepa }
    const file = await office.fetchBankFile(run.id, request).catch((error) => {
      // Somebody else may have been faster. Then this dialog must say who.
      reloadViews()
      throw error
    })
    saveFile(file.name, new Blob([file.text], { type: sepa ? 'application/xml' : 'text/csv' }))
    if (sepa) lastOwnAccount.write(sepa)
    onFetched(file.rest)
    return `${file.name} has ${countText(file)}.`
  }
  return (
    <ActionDialog
      title={last ? 'Download the bank file again?' : 'Download the bank file?'}
      verb={last ? 'Download again' : 'Download bank file'}
      look={last ? 'danger' : 'primary'}
      fields={format === 'sepa' ? ownAccountFields : []}
      {...{ work, onClose }}
    >
      {({ error }) => (
        <>
          <p>
            It has <strong>{countText(run.counts.open)}</strong>.{' '}
            {!last && 'Other operators will see that you have it.'}
          </p>
          {offersSepa && (
            <Choice label="Format" value={format} options={formats} onChange={setFormat} />
          )}
          {format === 'sepa' && <OwnAccountFields error={error} />}
          {!last && <BankWarnings warnings={warnings} />}
          {last && (
            <>
              <Notice tone="warning">
                {fetchedText(last)} <strong>If the bank gets it twice, it may pay twice.</strong>
              </Notice>
              <Tick
                key={last.serial}
                name="isSure"
                label="The bank will get only one copy"
                required
              />
            </>
          )}
        </>
      )}
    </ActionDialog>
  )
}

export function fetchedText({ operator, at }: FetchBody): string {
  const who = operator === null ? 'on the command line' : `by ${isolated(operator)}`
  return `The file was downloaded ${who} on ${timeText(at)}.`
}

export function Fetches({ fetches }: { readonly fetches: readonly FetchBody[] }) {
  if (fetches.length === 0) return <p class="muted">Nobody has it yet.</p>
  return (
    <div class="muted">
      {fetches.map((one) => (
        <p key={one.serial}>{fetchedText(one)}</p>
      ))}
    </div>
  )
}

/** In the first run, all accounts are new. More would hide the rest of the page. */
const WARNINGS_SHOWN = 5

export function BankWarnings({ warnings }: { readonly warnings: readonly BankWarningBody[] }) {
  if (warnings.length === 0) return null
  const list = (some: readonly BankWarningBody[]) => (
    <ul>
      {some.map(({ payoutId, seller, why }) => (
        <li key={payoutId}>
          <Party account={seller} otherwise={payoutId} />: {warningTexts[why]}
        </li>
      ))}
    </ul>
  )
  const further = warnings.slice(WARNINGS_SHOWN)
  return (
    <Notice tone="warning">
      Look at these before the file goes to the bank. A new bank account can mean a stolen login. If
      in doubt, ask the seller, or cancel that payout.
      {list(warnings.slice(0, WARNINGS_SHOWN))}
      {further.length > 0 && (
        <details>
          <summary>{further.length.toLocaleString()} more</summary>
          {list(further)}
        </details>
      )}
    </Notice>
  )
}
