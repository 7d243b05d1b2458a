/** The account page of buyers and sellers, and the two pages below it. */
import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { isGeneratedUsername } from '../../../common/office/mail.ts'
import { NeedsAccount } from '../account.tsx'
import { Heading, type SitePage } from '../frame.tsx'
import type { Session } from '../session.ts'
import { EmailSection } from './email.tsx'
import {
  DeletionSection,
  DownloadSection,
  Goodbye,
  type OwnOrders,
  WaitingSection,
} from './leaving.tsx'
import { ConfirmPage, ResetPage } from './links.tsx'
import { LoginsSection, PasswordSection } from './logins.tsx'

type Props = {
  readonly session: Session
  readonly orders: OwnOrders
  /** What only this role has. */
  readonly sections?: ComponentChildren
}

type AccountPath = '/account' | '/account/confirm' | '/account/reset'

/** The paths of the links are those of roles/server/accounts/link-tokens.ts. */
export function accountPages(props: Props): SitePage<AccountPath>[] {
  const { session } = props
  return [
    { path: '/account', page: () => <AccountPage {...props} /> },
    { path: '/account/confirm', page: () => <ConfirmPage session={session} /> },
    { path: '/account/reset', page: () => <ResetPage session={session} /> },
  ]
}

function AccountPage({ session, orders, sections }: Props) {
  const [isGone, setGone] = useState(false)
  const account = session.account.value
  const holderId = session.holder.value?.id
  useEffect(() => {
    if (holderId !== undefined) setGone(false)
  }, [holderId])
  if (isGone && holderId === undefined) return <Goodbye />
  return (
    <NeedsAccount session={session} title="Your account" reason="Log in to see your account.">
      <div class="stack wide column">
        <div class="stack tight">
          <Heading title="Your account" />
          <p class="muted" hidden={!session.holder.value?.name}>
            <bdi>{session.holder.value?.name}</bdi>
            {account &&
              account.username !== account.name &&
              !isGeneratedUsername(account.username) && (
                <>
                  , logged in as <bdi>{account.username}</bdi>
                </>
              )}
          </p>
        </div>
        {account?.isBeingDeleted && <WaitingSection session={session} orders={orders} />}
        <EmailSection session={session} />
        <PasswordSection session={session} />
        {sections}
        <LoginsSection session={session} />
        <DownloadSection session={session} />
        {!account?.isBeingDeleted && (
          <DeletionSection session={session} onGone={() => setGone(true)} />
        )}
      </div>
    </NeedsAccount>
  )
}
