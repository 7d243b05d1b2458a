/** The pages to which the links in mails lead. The token shows who reads the mailbox. */
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { newKey } from '../client-runtime.ts'
import { Button, Field, Form, Notice } from '../components.tsx'
import { Heading } from '../frame.tsx'
import { useAction } from '../loading.tsx'
import type { Session } from '../session.ts'
import { fieldProblem, formProblem, hasCode } from '../words.ts'
import { ForgottenForm, LoginForm } from './login.tsx'
import { NewPasswordField } from './parts.tsx'

type Props = { readonly session: Session }

/** With the same key, a second try gets the answer to the first, which has used the link up. */
type Link = { readonly token: string; readonly idempotencyKey: string }

function linkInAddress(): Link | undefined {
  const token = new URLSearchParams(location.hash.slice(1)).get('token')
  return token ? { token, idempotencyKey: newKey() } : undefined
}

/** Removes the token from the address, so that neither onlookers nor the history have it. */
function useLink(): Link | undefined {
  const [link, setLink] = useState(linkInAddress)
  useLayoutEffect(() => {
    history.replaceState(null, '', location.pathname)
    // Another link is opened in this window.
    const take = (): void => setLink(linkInAddress())
    addEventListener('hashchange', take)
    return () => removeEventListener('hashchange', take)
  }, [link])
  return link
}

const isUseless = (error: unknown): boolean =>
  hasCode(error, 'LINK_INVALID') || fieldProblem(error, 'token') !== undefined

function Card({
  title,
  children,
}: {
  readonly title: string
  readonly children: ComponentChildren
}) {
  return (
    <div class="card stack narrow">
      <Heading title={title} />
      {children}
    </div>
  )
}

export function ConfirmPage({ session }: Props) {
  const link = useLink()
  return (
    <Card title="Your email address">
      {link ? (
        <Confirm
          key={`${link.idempotencyKey} ${session.holder.value?.id}`}
          session={session}
          link={link}
        />
      ) : (
        <Unconfirmed why="This page needs the link in your email." />
      )}
    </Card>
  )
}

/**
 * It takes a click, because the scanners of mail providers open links and run their scripts. A buyer
 * must also be logged in. Otherwise she could give her address to a stranger's account, and her next
 * code would lead her into that.
 */
function Confirm({ session, link: { token, idempotencyKey } }: Props & { readonly link: Link }) {
  const [isDone, setDone] = useState(false)
  const { isBusy, error, run } = useAction()
  const isShop = session.role === 'buyer'
  const send = isShop ? session.client.confirmOwnEmail : session.client.confirmEmail
  const confirm = () =>
    run(async () => {
      await session.browse(() => send({ token }, { idempotencyKey }))
      setDone(true)
    })
  if (isDone) {
    return (
      <>
        <Notice tone="good" takesFocus>
          Thank you. Your address is confirmed.
        </Notice>
        <ToAccount />
      </>
    )
  }
  if (isShop && session.holder.value === undefined) {
    return (
      <>
        <p>
          If you have entered this address for your account, log in to it. If not, close this page.
        </p>
        <p class="muted">
          The new address does not log in yet. Use your username, or get a code at the address that
          the account has had until now.
        </p>
        {session.prompt.value === undefined && <LoginForm session={session} expectsKnown />}
      </>
    )
  }
  if (isUseless(error)) {
    const why = `This link is used or has expired${isShop ? ', or it is for another account' : ''}.`
    return <Unconfirmed why={why} />
  }
  const problem = formProblem(error)
  return (
    <Form onSubmit={confirm}>
      <p>If you have entered this address for your account, confirm it. If not, close this page.</p>
      {problem && <Notice tone="bad">{problem}</Notice>}
      <Button type="submit" look="primary" isBusy={isBusy}>
        Confirm my address
      </Button>
    </Form>
  )
}

function Unconfirmed({ why }: { readonly why: string }) {
  return (
    <>
      <Notice tone="warning" takesFocus>
        {why} Your account page shows whether your address is confirmed, and can send a new link.
      </Notice>
      <ToAccount />
    </>
  )
}

function ToAccount() {
  return (
    <a class="button primary" href="/account">
      Go to your account
    </a>
  )
}

export function ResetPage({ session }: Props) {
  const link = useLink()
  return (
    <Card title="Reset your password">
      {link ? (
        <Reset key={link.idempotencyKey} session={session} link={link} />
      ) : (
        <ForgottenForm session={session} />
      )}
    </Card>
  )
}

function Reset({ session, link }: Props & { readonly link: Link }) {
  const [isDone, setDone] = useState(false)
  // A key stands for one request, so each password that is tried has its own.
  const [keys] = useState(() => new Map<string, string>())
  const [needsDigits, setNeedsDigits] = useState(false)
  const [hasTriedDigits, setTriedDigits] = useState(false)
  const { isBusy, error, run } = useAction((failure) => {
    setTriedDigits(needsDigits)
    if (hasCode(failure, 'CARD_DIGITS_REQUIRED')) setNeedsDigits(true)
  })
  const reset = (text: (name: string) => string) =>
    run(async () => {
      const digits = needsDigits && { cardLast4: text('cardLast4').trim() }
      const request = { token: link.token, newPassword: text('newPassword'), ...digits }
      const idempotencyKey = keys.get(request.newPassword) ?? newKey()
      keys.set(request.newPassword, idempotencyKey)
      await session.browse(() => session.client.resetPassword(request, { idempotencyKey }))
      // A login of this browser has ended too, unless it is that of another account.
      await session.refreshAccount()
      setDone(true)
    })
  if (isDone) {
    return (
      <>
        <Notice tone="good" takesFocus>
          Your password is changed, and you are logged out on all devices.
        </Notice>
        <a class="button primary" href="/account">
          Log in with the new password
        </a>
      </>
    )
  }
  if (isUseless(error)) {
    return (
      <>
        <Notice tone="warning">
          This link is used or has expired, so your password stays as it is. Ask for a new one.
        </Notice>
        <ForgottenForm session={session} />
      </>
    )
  }
  const isAboutDigits = hasCode(error, 'CARD_DIGITS_REQUIRED')
  const problem = isAboutDigits && !hasTriedDigits ? undefined : formProblem(error)
  return (
    <Form onSubmit={reset}>
      <p class="muted">This logs you out on all your devices.</p>
      <NewPasswordField error={error} />
      {needsDigits && (
        <Field
          label="Last four digits of your card"
          name="cardLast4"
          inputMode="numeric"
          autocomplete="off"
          required
          hint="This address was never confirmed, so we ask for a card that you have paid with here. If you do not have it any more, ask the marketplace to give you the account back."
          problem={fieldProblem(error, 'cardLast4')}
        />
      )}
      {problem && <Notice tone="bad">{problem}</Notice>}
      <Button type="submit" look="primary" isBusy={isBusy}>
        Set the password
      </Button>
    </Form>
  )
}
