/** The mails that no mail server has taken, and those that have yet to be sent. */
import { Inbox, MailCheck, Send } from 'lucide-preact'
import type { DueMailBody, KeptMailBody } from '../../../office/api/marketplace-bodies.ts'
import { Badge, Button, Empty, Notice } from '../../kit/components.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { capitalized, counted, timeText } from '../../kit/words.ts'
import { call, site } from '../office.ts'
import { countOf } from '../overview/waiting.tsx'
import { Problem, useWork } from '../parts/action.tsx'
import { Entry, List, Missing, Tabbed } from '../parts/layout.tsx'
import { Party } from '../parts/links.tsx'
import { useRefresh, useView } from '../views.ts'
import { piecesOf } from './own-links.ts'

const refreshEveryMs = 5_000

const ownSites = [site.shopUrl, site.deskUrl].filter((url) => url !== null)

export function MailPage() {
  const outbox = (
    <List
      load={() => call('GET /v1/outbox')}
      row={keptRow}
      reloadsOnReturn
      empty={
        <Empty icon={Inbox} title="The outbox is empty">
          <p>
            Until a mail server is set up, every email shows up here instead of being sent. After
            that, only those that could not be sent do.
          </p>
        </Empty>
      }
    />
  )
  const tabs = [
    { name: 'outbox', text: 'Outbox', content: outbox },
    { name: 'due', text: 'Due or stuck', count: countOf('mailsStuck'), content: <Due /> },
  ]
  return <Tabbed title="Email" tabs={tabs} />
}

function keptRow({ messageId, keptAt, account, isGivenUp, canResend, mail }: KeptMailBody) {
  if (mail === null) {
    const title = 'This email cannot be read, because the cluster’s secret has changed'
    return <Entry key={messageId} title={title} about={timeText(keptAt)} />
  }
  return (
    <li key={messageId}>
      <details class="mail">
        <summary>
          <bdi>{mail.subject}</bdi> {isGivenUp && <Badge tone="bad">Failed</Badge>}
          <small class="muted">
            To {mail.to} · {timeText(keptAt)}
          </small>
        </summary>
        <div class="stack">
          {mail.problem && (
            <Notice tone="warning">
              It could not be sent. <bdi>{mail.problem}</bdi>
            </Notice>
          )}
          {canResend && <Resend messageId={messageId} />}
          <MailText text={mail.text} />
          <small class="muted">
            For <Party account={account} /> · Message-ID {messageId}
          </small>
        </div>
      </details>
    </li>
  )
}

function Resend({ messageId }: { readonly messageId: string }) {
  const { isBusy, error, submit } = useWork(async () => {
    await call('POST /v1/mails', { messageId })
    return 'The email is being sent again.'
  })
  return (
    <>
      <Problem error={error} />
      <div class="row">
        <Button icon={Send} isBusy={isBusy} onClick={() => submit()}>
          Send again
        </Button>
      </div>
    </>
  )
}

/** The plain part. The HTML of a mail never gets into this page. */
function MailText({ text }: { readonly text: string }) {
  return (
    <p class="written letter">
      {piecesOf(text.trim(), ownSites).map(({ text, isLink }, place) =>
        isLink ? (
          <a key={place} href={text} target="_blank" rel="noreferrer">
            {text}
          </a>
        ) : (
          text
        ),
      )}
    </p>
  )
}

function Due() {
  const view = useView('', () => call('GET /v1/mails'))
  useRefresh(view, refreshEveryMs)
  return (
    <Loaded from={view}>
      {({ items, count, missing }) => (
        <>
          <Missing sentences={missing} />
          {count > items.length && (
            <p class="muted">
              These are the first {items.length} of {counted(count, 'email')}.
            </p>
          )}
          {items.length === 0 ? (
            <Empty icon={MailCheck} title="No emails are waiting">
              <p>An email shows up here until it is sent. If that fails, you see why.</p>
            </Empty>
          ) : (
            <ul class="card lines">{items.map(dueRow)}</ul>
          )}
        </>
      )}
    </Loaded>
  )
}

const kindTexts: Readonly<Record<string, string>> = {
  confirm: 'Link to confirm an address',
  reset: 'Link to reset a password',
  notice: 'Notice of a change to the account',
  standing: 'Decision about the account',
  hidden: 'Hidden product',
  order: 'New order',
}

function dueRow(mail: DueMailBody, place: number) {
  const { kind, account, causedAt, dueAt, attempts, problem, isStuck } = mail
  const retry = ` · ${counted(attempts, 'failed attempt')}, the next on ${timeText(dueAt)}`
  return (
    <Entry
      key={place}
      title={
        <span>
          {kindTexts[kind] ?? capitalized(kind)}, for <Party account={account} />
        </span>
      }
      about={`Due since ${timeText(causedAt)}${attempts > 0 ? retry : ''}`}
      end={isStuck && <Badge tone="warning">Stuck</Badge>}
    >
      {problem && <bdi>{problem}</bdi>}
    </Entry>
  )
}
