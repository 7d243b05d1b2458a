/** The lists of sellers and buyers. */
import { Ban, Check, UserRoundCheck, Users, VenetianMask } from 'lucide-preact'
import { isGeneratedUsername } from '../../../common/office/mail.ts'
import type { FoundBody, LookAlikeBody, ManagedAccountBody } from '../../../office/api/bodies.ts'
import { Badge, Empty } from '../../kit/components.tsx'
import { capitalized, isolated, timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { countOf } from '../overview/waiting.tsx'
import { ActionDialog, Opener } from '../parts/action.tsx'
import { Entry, List, type Tab, Tabbed, Words } from '../parts/layout.tsx'
import { Party, uniqueNameOf } from '../parts/links.tsx'
import { Approve, Likeness, Refuse, Suspend } from './actions.tsx'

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

/** The shops whose names look like that of another shop, or of the marketplace. */
function LookAlikes() {
  return (
    <List
      load={() => call('GET /v1/look-alikes')}
      row={(one) => <LookAlike key={one.shop.account.id} {...one} />}
      empty={
        <Empty icon={VenetianMask} title="No names look alike">
          <p>A shop whose name looks like another shop’s, or like yours, shows up here.</p>
        </Empty>
      }
    />
  )
}

function LookAlike({ shop, marketplace, other, isOtherFirst }: LookAlikeBody) {
  return (
    <li class="stack">
      <Shop {...shop} isAcceptable />
      {marketplace !== null && (
        <p>
          It looks like the name of your marketplace, <bdi>{marketplace}</bdi>.
        </p>
      )}
      {other && (
        <>
          <p>
            {isOtherFirst
              ? 'It looks like this shop, which had the name first:'
              : 'It looks like this shop. It is not known which had the name first:'}
          </p>
          <Shop {...other} />
        </>
      )}
    </li>
  )
}

function Shop(props: LookAlikeBody['shop'] & { readonly isAcceptable?: boolean }) {
  const { account, namedAt, isRenamed, mixedScripts, isAcceptable } = props
  const warnings = [
    mixedScripts.length > 0 && `Mixes ${mixedScripts.join(' and ')} letters`,
    account.standing === 'unapproved' && 'Awaiting approval',
  ].filter((text) => text !== false)
  return (
    <div class="row spread">
      <div class="entry-text">
        <div class="entry-title">
          <Party account={account} />
        </div>
        <small class="muted">
          <bdi>{account.username}</bdi> · {isRenamed ? 'renamed' : 'signed up with this name'}{' '}
          {timeText(namedAt)}
        </small>
        {warnings.length > 0 && (
          <div class="row">
            {warnings.map((text) => (
              <Badge key={text} tone="warning">
                {text}
              </Badge>
            ))}
          </div>
        )}
      </div>
      <div class="row">
        {isAcceptable && <AcceptName account={account} />}
        <Refuse account={account} />
        <Suspend account={account} />
      </div>
    </div>
  )
}

function AcceptName({ account }: { readonly account: ManagedAccountBody }) {
  const name = uniqueNameOf(account)
  return (
    <Opener text="Accept name" label={`Accept name of ${name}`} icon={Check}>
      {(closing) => (
        <ActionDialog
          {...closing}
          title={`Accept the name of ${name}?`}
          verb="Accept name"
          takesNote
          work={async (text) => {
            const request = { name: account.name, note: text('note') }
            const { wasListed } = await call(
              'POST /v1/look-alikes/{id}/accept',
              account.id,
              request,
            )
            return wasListed
              ? `The name ${isolated(account.name)} is accepted.`
              : `${name} is no longer on the list.`
          }}
        >
          <p>
            The shop leaves this list for as long as it keeps this name, and its seller is no longer
            warned.
          </p>
        </ActionDialog>
      )}
    </Opener>
  )
}
