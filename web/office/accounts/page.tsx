/** The page of a seller or a buyer: who it is, what it has traded, and what was done to it. */
import type { AccountRole } from '../../../common/office/standing.ts'
import type { AccountDetailBody, ManagedAccountBody } from '../../../office/api/bodies.ts'
import type { WholeShopBody } from '../../../roles/api/shops.ts'
import { Notice } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { useWithheld } from '../../kit/withheld.ts'
import { capitalized, isolated, timeText } from '../../kit/words.ts'
import { itemRow } from '../items/list.tsx'
import { call } from '../office.ts'
import { Card, Detail, Facts, ListCard, Missing, Tabs, Words } from '../parts/layout.tsx'
import { nameOf } from '../parts/links.tsx'
import { actionRow } from '../audit-log.tsx'
import { orderRow, purchaseRow } from '../sales/lists.tsx'
import { useRefresh, useView } from '../views.ts'
import {
  Approve,
  ChangeTier,
  Delete,
  Likeness,
  Recover,
  Refuse,
  Reinstate,
  Suspend,
} from './actions.tsx'
import { SellerMoney } from './money.tsx'

const refreshEveryMs = 3_000

const linesOf = (text: string | undefined) =>
  text?.split('\n').map((line, place) => (
    <div key={place} dir="auto">
      {line}
    </div>
  ))

const pageOf = (role: AccountRole) =>
  function AccountPage({ id }: { readonly id: string }) {
    const view = useView(id, () => call('GET /v1/accounts/{role}/{id}', role, Number(id)))
    const account = view.value?.account
    const isChanging = account?.isUntold || (account?.deletion ?? 'done') !== 'done'
    useRefresh(view, isChanging ? refreshEveryMs : undefined)
    return (
      <Detail title={capitalized(role)} from={view}>
        {(detail) => <Account {...detail} />}
      </Detail>
    )
  }

export const SellerPage = pageOf('seller')
export const BuyerPage = pageOf('buyer')

function Account(detail: AccountDetailBody) {
  const { account, missing } = detail
  const trade = <Trade {...detail} />
  const tabs = [
    { name: 'account', text: 'Account', content: trade },
    { name: 'money', text: 'Finances', content: <SellerMoney account={account} /> },
  ]
  return (
    <>
      <Heading title={isolated(nameOf(account))}>
        <div class="row">
          <Approve account={account} />
          <Refuse account={account} />
          <Reinstate account={account} />
          <Suspend account={account} />
          <ChangeTier account={account} />
          <Recover account={account} />
          <Delete account={account} />
        </div>
      </Heading>
      <Standing account={account} />
      <Missing sentences={missing} />
      {account.role === 'seller' ? <Tabs title="Seller" tabs={tabs} /> : trade}
    </>
  )
}

function Trade({ account, shop, purchases, items, orders, actions }: AccountDetailBody) {
  const { role, id, username, email, pendingEmail, formerEmails, tier, createdAt } = account
  return (
    <div class="with-side side-first">
      <div class="stack wide">
        <Card title={capitalized(role)}>
          <Facts
            of={{
              Username: username && <bdi>{username}</bdi>,
              'Account ID': String(id),
              Email: email ?? 'None is confirmed',
              Unconfirmed: pendingEmail,
              Formerly: formerEmails.join(', ') || null,
              Tier: tier && capitalized(tier),
              Since: timeText(createdAt),
            }}
          />
        </Card>
        {shop && <ShopCard shop={shop} />}
        <ListCard
          title="Activity"
          first={actions}
          row={actionRow}
          empty="What operators do about this account shows up here."
        />
      </div>
      <div class="stack wide">
        {role === 'buyer' ? (
          <ListCard
            title="Purchases"
            first={purchases}
            row={purchaseRow}
            empty="This buyer’s purchases would show up here."
          />
        ) : (
          <ListCard
            title="Products"
            first={items}
            row={itemRow}
            empty="This seller’s products would show up here, also hidden ones."
          />
        )}
        <ListCard
          title="Orders"
          first={orders}
          row={orderRow}
          empty={`This ${role}’s orders would show up here.`}
        />
      </div>
    </div>
  )
}

const deletionTexts = {
  waiting:
    'This account is being deleted. It is erased when its open orders have ended and no money is owed.',
  erasing: 'This account is being erased. Nobody can log in to it any more.',
  done: 'This account is deleted. Only its amounts are left.',
}

function Standing({ account }: { readonly account: ManagedAccountBody }) {
  const { standing, reason, deletion, isUntold } = account
  if (deletion !== null) return <Notice tone="plain">{deletionTexts[deletion]}</Notice>
  return (
    <>
      {standing === 'suspended' && (
        <Notice tone="warning">
          This account is suspended: <Words text={reason} />
        </Notice>
      )}
      {standing === 'unapproved' && (
        <Notice tone="warning">
          This seller waits for your approval, and can offer nothing yet.
        </Notice>
      )}
      <Likeness account={account} />
      {standing === 'refused' && (
        <Notice tone="plain">
          This seller’s application was declined: <Words text={reason} />
        </Notice>
      )}
      {isUntold && (
        <Notice tone="warning">
          The seller’s products do not follow this yet, because their products group has not
          answered. The office keeps trying.
        </Notice>
      )}
    </>
  )
}

/** What a seller has published about the shop, also while the public cannot see it. */
function ShopCard({ shop }: { readonly shop: WholeShopBody }) {
  const { logo, text, place, hours, email, phone, dispatchDays, returnPolicy, formerNames } = shop
  const renames = formerNames.toReversed().map(({ name, until }, at) => (
    <div key={at}>
      <bdi>{name}</bdi> <small class="muted">until {timeText(until)}</small>
    </div>
  ))
  const logoUrl = useWithheld(logo)
  const facts = {
    Logo: logoUrl && <img class="logo" src={logoUrl} alt="The shop’s logo" />,
    About: linesOf(text),
    Location: linesOf(place),
    'Opening hours': linesOf(hours),
    'Public email': email,
    'Public phone': phone,
    'Days to dispatch': dispatchDays?.toString(),
    'Return policy': linesOf(returnPolicy),
    'Former names': renames.length > 0 && renames,
  }
  return (
    <Card title="Shop page">
      {Object.values(facts).some(Boolean) ? (
        <Facts of={facts} />
      ) : (
        <p class="muted">The seller has published nothing but the name.</p>
      )}
    </Card>
  )
}
