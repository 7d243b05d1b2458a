/** The audit log: what operators have done. */
import { ScrollText } from 'lucide-preact'
import type { ActionBody } from '../../office/api/bodies.ts'
import { Badge, Empty } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { capitalized, timeText } from '../kit/words.ts'
import { call } from './office.ts'
import { Entry, List, Words } from './parts/layout.tsx'
import { Party } from './parts/links.tsx'

export function AuditLogPage() {
  return (
    <>
      <Heading title="Activity log" />
      <List
        load={() => call('GET /v1/actions', { limit: 50 })}
        row={actionRow}
        empty={
          <Empty icon={ScrollText} title="No activity yet">
            <p>Each action of an operator shows up here, also those on the command line.</p>
          </Empty>
        }
      />
    </>
  )
}

const pagesOf: Readonly<Record<string, string>> = {
  item: 'items',
  purchase: 'purchases',
  order: 'orders',
  seller: 'sellers',
  buyer: 'buyers',
  run: 'payouts',
  payout: 'payouts',
}

/** The actions that the pages call by another name than the log. */
const actionTexts: Readonly<Record<string, string>> = {
  'hide item': 'Hide product',
  'unhide item': 'Unhide product',
  'make run': 'Pay sellers',
  'refuse purchase': 'Decline purchase',
  'send mail again': 'Send email again',
}

/** `hide item` and `item 3-1042` read as `Hide product: 3-1042`, with a link to its page. */
function Subject({ action, subject }: Pick<ActionBody, 'action' | 'subject'>) {
  const [, kind = '', id = ''] = /^(\w+) (.+)$/.exec(subject) ?? []
  const text = kind !== '' && action.endsWith(` ${kind}`) ? id : subject
  if (!Object.hasOwn(pagesOf, kind)) return <bdi>{text}</bdi>
  return (
    <a href={`/${pagesOf[kind]}/${encodeURIComponent(id)}`}>
      {kind === 'purchase' ? 'view purchase' : text}
    </a>
  )
}

export function actionRow({
  serial,
  at,
  operator,
  action,
  subject,
  note,
  account,
  isDone,
}: ActionBody) {
  // A subject may go on after the account, as in `seller 7 name 2`.
  const isAboutAccount =
    account !== null && `${subject} `.startsWith(`${account.role} ${account.id} `)
  return (
    <Entry
      key={serial}
      title={
        <span>
          {actionTexts[action] ?? capitalized(action)}
          {subject !== 'settings' && subject !== 'payouts' && (
            <>
              :{' '}
              {isAboutAccount ? <Party account={account} /> : <Subject {...{ action, subject }} />}
            </>
          )}
        </span>
      }
      about={
        <>
          {timeText(at)} ·{' '}
          {operator === null ? (
            'on the command line'
          ) : (
            <>
              by <bdi>{operator}</bdi>
            </>
          )}
          {account && !isAboutAccount && (
            <>
              {' '}
              · concerns <Party account={account} />
            </>
          )}
        </>
      }
      end={!isDone && <Badge tone="warning">Started, outcome unknown</Badge>}
    >
      <Words text={note} />
    </Entry>
  )
}
