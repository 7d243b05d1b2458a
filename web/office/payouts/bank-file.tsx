/** Fetching files for the bank. Whoever gives a payout to the bank a second time pays twice. */
import { FileDown } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type {
  BankWarningBody,
  FetchBody,
  RunDetailBody,
  RunFileBody,
} from '../../../office/api/money/bodies.ts'
import { SEPA_CURRENCY, warningTexts } from '../../../office/api/money/words.ts'
import { Choice, Notice, Tick } from '../../kit/components.tsx'
import { saveFile } from '../../kit/save-file.ts'
import { isolated, timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { Party } from '../parts/links.tsx'
import { reloadViews } from '../views.ts'
import { countText } from './rows.tsx'
import {
  lastOwnAccount,
  OwnAccountFields,
  ownAccountFields,
  ownAccountIn,
  SepaReasons,
} from './sepa.tsx'

type Props = { readonly detail: RunDetailBody }

/** A new file for the payouts that have none, a copy of a file, or a new file in its place. */
type Purpose =
  { readonly kind: 'new' } | { readonly kind: 'again' | 'replace'; readonly file: RunFileBody }

const formats = [
  ['sepa', 'SEPA'],
  ['csv', 'CSV'],
] as const

const readers = [
  ['spreadsheet', 'A spreadsheet'],
  ['program', "The bank's program"],
] as const

const words = {
  new: { title: 'Download the bank file?', verb: 'Download bank file' },
  again: { title: 'Download the bank file again?', verb: 'Download again' },
  replace: { title: 'Replace this file?', verb: 'Download a new file' },
} as const

/** Undefined if an earlier release has not recorded it. */
function formatOf({ name }: RunFileBody): 'sepa' | 'csv' | undefined {
  if (name.endsWith('.xml')) return 'sepa'
  return name.endsWith('.csv') ? 'csv' : undefined
}

export const openFiles = ({ files }: RunDetailBody): RunFileBody[] =>
  files.filter(({ open }) => open.payouts > 0)

/** The files that have open payouts, and the payouts that still need one. */
export function BankFiles({ detail }: Props) {
  const { files, unfiled } = detail
  const opening = (purpose: Purpose) => (closing: Closing) => (
    <FetchDialog {...{ detail, purpose }} {...closing} />
  )
  return (
    <div class="stack">
      {files.length === 0 && <p class="muted">Nobody has it yet.</p>}
      {openFiles(detail).map((file) => (
        <div key={file.name} class="stack tight">
          <FileLine file={file} />
          <Fetches {...{ detail, file }} />
          <div class="row">
            <Opener
              text="Download again"
              label={`Download again: ${file.name}`}
              icon={FileDown}
              isOffered={formatOf(file) !== undefined}
            >
              {opening({ kind: 'again', file })}
            </Opener>
            <Opener text="Replace" label={`Replace: ${file.name}`}>
              {opening({ kind: 'replace', file })}
            </Opener>
          </div>
        </div>
      ))}
      {files.length > 0 && unfiled.payouts > 0 && (
        <Notice tone="warning">
          In no file yet: <strong>{countText(unfiled)}</strong>. Download a further file. It has
          none of the others.
          <SepaReasons reasons={unfiled.reasons} />
        </Notice>
      )}
      <div class="row">
        <Opener
          text="Download bank file"
          icon={FileDown}
          look="primary"
          isOffered={unfiled.payouts > 0}
        >
          {opening({ kind: 'new' })}
        </Opener>
      </div>
    </div>
  )
}

export function FileLine({ file }: { readonly file: RunFileBody }) {
  return (
    <p>
      <code class="id">{file.name}</code> has {countText(file.open)}
      {file.open.payouts < file.total.payouts && ' still open'}.
    </p>
  )
}

function firstFormat({ run, unfiled }: RunDetailBody, purpose: Purpose): string {
  if (run.total.amount.currency !== SEPA_CURRENCY) return 'csv'
  if (purpose.kind === 'new') return unfiled.reasons.length < unfiled.payouts ? 'sepa' : 'csv'
  return formatOf(purpose.file) ?? 'csv'
}

function FetchDialog({
  detail,
  purpose,
  onClose,
}: Props & Closing & { readonly purpose: Purpose }) {
  const { run, fetches, unfiled, warnings } = detail
  const [format, setFormat] = useState(firstFormat(detail, purpose))
  const [reader, setReader] = useState('spreadsheet')
  const [last] = fetches
  const work = async (text: (name: string) => string): Promise<string> => {
    const sepa = format === 'sepa' ? ownAccountIn(text) : undefined
    const request = {
      lastFetch: last?.serial,
      sepa,
      plain: reader === 'program',
      // Browsers may block the second download of one click.
      withoutRest: true,
      ...(purpose.kind === 'again' && { file: purpose.file.name }),
      ...(purpose.kind === 'replace' && { replaces: purpose.file.name }),
    }
    const file = await call('POST /v1/payout-runs/{id}/file', run.id, request).catch((error) => {
      // Somebody else may have been faster. Then this dialog must say who.
      reloadViews()
      throw error
    })
    saveFile(file.name, new Blob([file.text], { type: sepa ? 'application/xml' : 'text/csv' }))
    if (sepa) lastOwnAccount.write(sepa)
    return `${file.name} has ${countText(file)}.`
  }
  // Without such payouts, the server would take this request for a second copy.
  const isOff =
    purpose.kind === 'new' && unfiled.payouts <= (format === 'sepa' ? unfiled.reasons.length : 0)
  return (
    <ActionDialog
      {...words[purpose.kind]}
      look={purpose.kind === 'new' ? 'primary' : 'danger'}
      fields={format === 'sepa' ? ownAccountFields : []}
      {...{ work, onClose, isOff }}
    >
      {({ error }) => (
        <>
          {purpose.kind === 'new' ? <Unfiled detail={detail} /> : <FileLine file={purpose.file} />}
          {run.total.amount.currency === SEPA_CURRENCY && purpose.kind !== 'again' && (
            <Choice label="Format" value={format} options={formats} onChange={setFormat} />
          )}
          {format === 'csv' && (
            <Choice label="File for" value={reader} options={readers} onChange={setReader} />
          )}
          {format === 'sepa' && <OwnAccountFields error={error} />}
          {format === 'sepa' && purpose.kind === 'new' && unfiled.reasons.length > 0 && (
            <Notice tone="warning">
              A SEPA file leaves these out. They need a CSV file.
              <SepaReasons reasons={unfiled.reasons} />
            </Notice>
          )}
          {purpose.kind !== 'again' && <BankWarnings warnings={warnings} />}
          {purpose.kind !== 'new' && (
            <Confirmation key={last?.serial} {...{ detail, ...purpose }} />
          )}
        </>
      )}
    </ActionDialog>
  )
}

function Unfiled({ detail: { unfiled } }: Props) {
  if (unfiled.payouts === 0) return <p>Each payout is in a file now.</p>
  return (
    <p>
      In no file yet: <strong>{countText(unfiled)}</strong>. Other operators will see that you have
      the file.
    </p>
  )
}

type FileProps = Props & { readonly file: RunFileBody }

function Confirmation({ detail, file, kind }: FileProps & Pick<Purpose, 'kind'>) {
  const [risk, label] =
    kind === 'again'
      ? ['If the bank gets it twice, it may pay twice.', 'The bank will get only one copy']
      : [
          'If the bank pays both files, these sellers are paid twice. Destroy the old one.',
          'The bank has refused the old file, or never got it',
        ]
  return (
    <>
      <Notice tone="warning">
        {fetchedText(detail, file.name)} <strong>{risk}</strong>
      </Notice>
      <Tick name="isSure" label={label} required />
    </>
  )
}

/** Newest first. The fetches of an earlier release name no file. */
function fetchesOf({ fetches }: RunDetailBody, name: string): FetchBody[] {
  const named = fetches.filter(({ files }) => files?.includes(name))
  return named.length > 0 ? named : fetches.filter(({ files }) => files === null)
}

function fetchText({ operator, at }: FetchBody): string {
  const who = operator === null ? 'on the command line' : `by ${isolated(operator)}`
  return `The file was downloaded ${who} on ${timeText(at)}.`
}

/** Who has last downloaded the file of this name. */
export function fetchedText(detail: RunDetailBody, name: string): string {
  const [last] = fetchesOf(detail, name)
  return last ? fetchText(last) : 'The file was downloaded.'
}

function Fetches({ detail, file }: FileProps) {
  return (
    <div class="muted">
      {fetchesOf(detail, file.name).map((one) => (
        <p key={one.serial}>{fetchText(one)}</p>
      ))}
      {formatOf(file) === undefined && (
        <p>
          That was before an upgrade, so its format is unknown.{' '}
          {file.name.endsWith('-rest') &&
            'A CSV file had these payouts, but a SEPA file has left them out. If the bank never got them, replace this file.'}
        </p>
      )}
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
