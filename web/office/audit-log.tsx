/** The audit log: what operators have done. */
import { ScrollText } from 'lucide-preact'
import type { ActionBody } from '../../office/api/bodies.ts'
import { Badge, Empty } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { capitalized, timeText } from '../kit/words.ts'
import { office } from './office.ts'
import { Entry, List, Words } from './parts/layout.tsx'
import { Party } from './parts/links.tsx'

export function AuditLogPage() {
  return (
    <>
      <Heading title="Record" />
      <List
        load={() => office.listActions({ limit: 50 })}
        row={actionRow}
        empty={
          <Empty icon={ScrollText} title="Nobody has done anything yet">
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

/** `hide item` and `item 3-1042` read as `Hide item: 3-1042`, with a link to its page. */
function Subject({ action, subject }: Pick<ActionBody, 'action' | 'subject'>) {
  const [, kind = '', id = ''] = /^(\w+) (.+)$/.exec(subject) ?? []
  const text = kind !== '' && action.endsWith(` ${kind}`) ? id : subject
  if (!Object.hasOwn(pagesOf, kind)) return <bdi>{text}</bdi>
  return <a href={`/${pagesOf[kind]}/${encodeURIComponent(id)}`}>{text}</a>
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
  const isAboutAccount = account !== null && subject === `${account.role} ${account.id}`
  return (
    <Entry
      key={serial}
      title={
        <span>
          {capitalized(action)}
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
      end={!isDone && <Badge tone="warning">Begun, outcome unknown</Badge>}
    >
      <Words text={note} />
    </Entry>
  )
}
