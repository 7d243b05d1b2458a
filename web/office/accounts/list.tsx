/** The lists of sellers and buyers. */
import { Ban, UserRoundCheck, Users } from 'lucide-preact'
import { isGeneratedUsername } from '../../../common/office/mail.ts'
import type { FoundBody, ManagedAccountBody } from '../../../office/api/bodies.ts'
import { Badge, Empty } from '../../kit/components.tsx'
import { capitalized, timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { countOf } from '../overview/waiting.tsx'
import { Entry, List, type Tab, Tabbed, Words } from '../parts/layout.tsx'
import { Party } from '../parts/links.tsx'
import { Approve, Likeness, Refuse } from './actions.tsx'
import { LookAlikes } from './look-alikes.tsx'

const lists = [
  {
    name: 'sellers',
    text: 'Sellers',
    query: { role: 'seller' },
    icon: Users,
    title: 'There are no sellers yet',
    hint: 'Whoever creates an account at the desk shows up here.',
  },
  {
    name: 'buyers',
    text: 'Buyers',
    query: { role: 'buyer' },
    icon: Users,
    title: 'There are no buyers yet',
    hint: 'Whoever creates an account in the shop shows up here.',
  },
  {
    name: 'waiting',
    text: 'To approve',
    query: { role: 'seller', which: 'unapproved' },
    icon: UserRoundCheck,
    title: 'No sellers to approve',
    hint: 'If the settings ask for approval, new sellers wait here until you decide.',
  },
  {
    name: 'suspended-sellers',
    text: 'Suspended sellers',
    query: { role: 'seller', which: 'suspended' },
    icon: Ban,
    title: 'No seller is suspended',
    hint: 'A seller whom you suspend shows up here, with the reason.',
  },
  {
    name: 'suspended-buyers',
    text: 'Suspended buyers',
    query: { role: 'buyer', which: 'suspended' },
    icon: Ban,
    title: 'No buyer is suspended',
    hint: 'A buyer whom you suspend shows up here, with the reason.',
  },
] as const

export function AccountsPage() {
  const tabs: Tab[] = lists.map(({ name, text, query, icon, title, hint }) => ({
    name,
    text,
    count: name === 'waiting' ? countOf('unapprovedSellers') : 0,
    content: (
      <List
        load={() => call('GET /v1/accounts', query)}
        row={accountRow}
        empty={
          <Empty {...{ icon, title }}>
            <p>{hint}</p>
          </Empty>
        }
      />
    ),
  }))
  const lookAlikes = {
    name: 'look-alikes',
    text: 'Look-alike names',
    count: countOf('lookAlikes'),
    content: <LookAlikes />,
  }
  const afterWaiting = tabs.findIndex(({ name }) => name === 'waiting') + 1
  return <Tabbed title="Accounts" tabs={tabs.toSpliced(afterWaiting, 0, lookAlikes)} />
}

export function accountRow(account: FoundBody['accounts'][number]) {
  const { role, id, name, username, email, pendingEmail, foundBy, createdAt, standing, reason } =
    account
  return (
    <Entry
      key={`${role} ${id}`}
      title={<Party account={account} />}
      about={
        <>
          {capitalized(role)}
          {username && username !== name && !isGeneratedUsername(username) && (
            <>
              {' '}
              · <bdi>{username}</bdi>
            </>
          )}
          {email && email !== name && ` · ${email}`}
          {!email && pendingEmail === name && ' · email not confirmed'} · since{' '}
          {timeText(createdAt)}
        </>
      }
      end={
        <>
          <StandingBadge account={account} />
          <Approve account={account} />
          <Refuse account={account} />
        </>
      }
    >
      {foundBy && (
        <small>
          Found by <Words text={foundBy} />
        </small>
      )}
      {(standing === 'suspended' || standing === 'refused') && <Words text={reason} />}
      {account.looksLike && <Likeness account={account} />}
    </Entry>
  )
}

/** Nothing for an account that can trade. */
function StandingBadge({
  account: { standing, deletion },
}: {
  readonly account: ManagedAccountBody
}) {
  if (deletion !== null) return <Badge>{deletion === 'done' ? 'Deleted' : 'Being deleted'}</Badge>
  if (standing === 'suspended') return <Badge tone="bad">Suspended</Badge>
  if (standing === 'refused') return <Badge>Declined</Badge>
  return standing === 'unapproved' ? <Badge tone="warning">Awaiting approval</Badge> : null
}
