/** What an operator can do about an account. Each button shows only where it applies. */
import { Ban, Check, Gauge, KeyRound, Trash2, Undo2, X } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { type Tier, tiers } from '../../../common/fair-queue.ts'
import type { ManagedAccountBody } from '../../../office/api/bodies.ts'
import { Choice, emailInput, Field, Notice } from '../../kit/components.tsx'
import { capitalized, fieldProblem } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { Party, uniqueNameOf } from '../parts/links.tsx'

type Props = { readonly account: ManagedAccountBody }

const is = ({ standing, deletion }: ManagedAccountBody, wanted: typeof standing): boolean =>
  deletion === null && standing === wanted

/** Nothing unless the name of an applicant could be taken for another. */
export function Likeness({ account: { looksLike } }: Props) {
  if (looksLike === undefined) return null
  const { marketplace, shop } = looksLike
  return (
    <Notice tone="warning">
      This name looks like that of
      {marketplace !== null && (
        <>
          {' '}
          your marketplace, <bdi>{marketplace}</bdi>
          {shop && ', and of'}
        </>
      )}
      {shop && (
        <>
          {' '}
          another shop,{' '}
          <Party account={{ role: 'seller', id: shop.sellerId, name: shop.name, username: '' }} />
        </>
      )}
      .
    </Notice>
  )
}

export function Approve({ account }: Props) {
  const { role, id } = account
  const name = uniqueNameOf(account)
  return (
    <Opener
      text="Approve"
      label={`Approve ${name}`}
      icon={Check}
      look="primary"
      isOffered={is(account, 'unapproved')}
    >
      {(closing) => (
        <ActionDialog
          {...closing}
          title={`Approve ${name}?`}
          verb="Approve"
          takesNote
          work={async (text) => {
            await call('POST /v1/accounts/{role}/{id}/approve', role, id, { note: text('note') })
            return `${name} is approved.`
          }}
        >
          <Likeness account={account} />
          <p>The seller can then add products and sell them.</p>
        </ActionDialog>
      )}
    </Opener>
  )
}

export function Refuse({ account }: Props) {
  const { role, id } = account
  const name = uniqueNameOf(account)
  return (
    <Opener text="Decline" label={`Decline ${name}`} icon={X} isOffered={is(account, 'unapproved')}>
      {(closing) => (
        <ActionDialog
          {...closing}
          title={`Decline ${name}?`}
          verb="Decline"
          look="danger"
          reasonHint="The seller sees it at the desk, and in an email. Operators see it, too."
          work={async (text) => {
            await call('POST /v1/accounts/{role}/{id}/refuse', role, id, { reason: text('reason') })
            return `${name} is declined.`
          }}
        >
          <p>
            The seller can offer nothing, and no longer waits for you. To undo this, find the
            account under Sellers, and reconsider it.
          </p>
        </ActionDialog>
      )}
    </Opener>
  )
}

const suspensions = {
  seller:
    'Nobody can find or buy this seller’s products then. The seller can still log in, and ship or refund open orders.',
  buyer:
    'The buyer can buy nothing then, but can still log in. Purchases that are not paid yet are cancelled for good. Open orders are not affected.',
}

export function Suspend({ account }: Props) {
  const { role, id } = account
  const name = uniqueNameOf(account)
  return (
    <Opener
      text="Suspend"
      icon={Ban}
      isOffered={is(account, 'active') || is(account, 'unapproved')}
    >
      {(closing) => (
        <ActionDialog
          {...closing}
          title={`Suspend ${name}?`}
          verb="Suspend"
          look="danger"
          reasonHint={`The ${role} sees it in the account, and in an email. Operators see it, too.`}
          work={async (text) => {
            await call('POST /v1/accounts/{role}/{id}/suspend', role, id, {
              reason: text('reason'),
            })
            return `${name} is suspended.`
          }}
        >
          <p>{suspensions[role]} You can end the suspension at any time.</p>
        </ActionDialog>
      )}
    </Opener>
  )
}

const reinstatements = {
  seller:
    'The seller’s products are for sale again, except those that were hidden one by one. A seller who was never approved waits for that again.',
  buyer: 'The buyer can buy again.',
}

export function Reinstate({ account }: Props) {
  const { role, id } = account
  const name = uniqueNameOf(account)
  const isRefused = is(account, 'refused')
  const verb = isRefused ? 'Reconsider' : 'Reinstate'
  return (
    <Opener
      text={verb}
      icon={Undo2}
      look="primary"
      isOffered={isRefused || is(account, 'suspended')}
    >
      {(closing) => (
        <ActionDialog
          {...closing}
          title={`${verb} ${name}?`}
          verb={verb}
          takesNote
          work={async (text) => {
            const { standing } = await call('POST /v1/accounts/{role}/{id}/reinstate', role, id, {
              note: text('note'),
            })
            return `${name} is reinstated${standing === 'unapproved' ? ', and waits for approval again' : ''}.`
          }}
        >
          <p>{isRefused ? 'The seller waits for your approval again.' : reinstatements[role]}</p>
        </ActionDialog>
      )}
    </Opener>
  )
}

/** A buyer who has never confirmed an address has only the pending one. */
function ownersAddresses({ role, email, pendingEmail, formerEmails }: Props['account']): string[] {
  const hasHadNone = role === 'buyer' && !email && formerEmails.length === 0
  return hasHadNone && pendingEmail ? [pendingEmail] : formerEmails
}

export function Recover({ account }: Props) {
  return (
    <Opener text="Recover" icon={KeyRound} isOffered={ownersAddresses(account).length > 0}>
      {(closing) => <RecoverDialog account={account} {...closing} />}
    </Opener>
  )
}

function RecoverDialog({ account, onClose }: Props & Closing) {
  const { role, id } = account
  const name = uniqueNameOf(account)
  return (
    <ActionDialog
      title={`Give ${name} back to its owner?`}
      verb="Recover"
      look="danger"
      fields={['email']}
      onClose={onClose}
      work={async (text) => {
        const { email } = await call('POST /v1/accounts/{role}/{id}/recover', role, id, {
          email: text('email'),
        })
        return `${email} gets a link to set a password.`
      }}
    >
      {({ error }) => (
        <>
          <p>
            For an account that was stolen, or that its owner cannot reset. Ask about its orders
            first. Its password and all its logins end.
            {role === 'seller' && ' Have the owner check the bank account afterwards.'}
          </p>
          <Field
            label="The owner’s address"
            name="email"
            {...emailInput}
            autocomplete="off"
            required
            hint={`One that the account has had: ${ownersAddresses(account).join(', ')}`}
            problem={fieldProblem(error, 'email')}
          />
        </>
      )}
    </ActionDialog>
  )
}

export function ChangeTier({ account }: Props) {
  return (
    <Opener
      text="Change tier"
      icon={Gauge}
      isOffered={account.tier !== null && account.deletion === null}
    >
      {(closing) => <TierDialog account={account} {...closing} />}
    </Opener>
  )
}

function TierDialog({ account, onClose }: Props & Closing) {
  const [tier, setTier] = useState(account.tier ?? 'standard')
  const name = uniqueNameOf(account)
  return (
    <ActionDialog
      title={`The tier of ${name}`}
      verb="Save"
      onClose={onClose}
      work={async () => {
        await call('PUT /v1/buyers/{id}/tier', account.id, { tier })
        return `${name} is now a ${tier} buyer.`
      }}
    >
      <p>When purchases have to queue, a higher tier is served more often.</p>
      <Choice
        label="Tier"
        value={tier}
        options={tiers.map((one) => [one, capitalized(one)])}
        onChange={(chosen) => setTier(chosen as Tier)}
      />
    </ActionDialog>
  )
}

export function Delete({ account }: Props) {
  return (
    <Opener text="Delete" icon={Trash2} look="danger" isOffered={account.deletion === null}>
      {(closing) => <DeleteDialog account={account} {...closing} />}
    </Opener>
  )
}

function DeleteDialog({ account, onClose }: Props & Closing) {
  const { role, id } = account
  const [typed, setTyped] = useState('')
  const name = uniqueNameOf(account)
  return (
    <ActionDialog
      title={`Delete ${name} permanently?`}
      verb="Delete permanently"
      look="danger"
      isOff={typed.trim().normalize() !== account.username}
      takesNote
      onClose={onClose}
      work={async (text) => {
        await call('POST /v1/accounts/{role}/{id}/delete', role, id, { note: text('note') })
        return `${name} is being deleted.`
      }}
    >
      <Notice tone="warning">
        <strong>This cannot be undone.</strong> To stop an account for a while, suspend it.
      </Notice>
      <p>
        {role === 'seller' ? 'Its products are unpublished at once.' : 'It can buy nothing more.'}{' '}
        When its open orders have ended{role === 'seller' && ' and its balance is 0'}, its names,
        addresses and own words are erased, and so are the notes about it. The amounts stay.
      </p>
      <Field
        label="Type the username to confirm"
        autocomplete="off"
        autocapitalize="none"
        dir="auto"
        value={typed}
        onInput={(event) => setTyped(event.currentTarget.value)}
      />
    </ActionDialog>
  )
}
