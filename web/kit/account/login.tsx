/** The form that logs in or creates an account, and the one for a forgotten password. */
import { useEffect, useState } from 'preact/hooks'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { Button, Choice, emailInput, Field, Form, Notice } from '../components.tsx'
import { toast } from '../frame.tsx'
import { LegalNote } from '../legal/pages.tsx'
import { useAction } from '../loading.tsx'
import type { Session } from '../session.ts'
import { fieldProblem, formProblem, problemText } from '../words.ts'
import { sendsCodes } from './code.tsx'
import { CodeLogin } from './code-login.tsx'
import { setEmail } from './email.tsx'
import { NEW_PASSWORD_HINT } from './parts.tsx'

type Props = { readonly session: Session }

type LoginProps = Props & {
  /** Where no code can be sent, it begins with "Sign up". */
  readonly expectsNew?: boolean
  /** It begins with the password, because a code might lead into a new account. */
  readonly expectsKnown?: boolean
}

/** `email` is what she has typed so far. With `why`, no code has come, and a username is offered. */
type Step = {
  readonly way: 'code' | 'known' | 'new' | 'forgotten'
  readonly email: string
  readonly why?: string
}

export function LoginForm({ session, expectsNew, expectsKnown }: LoginProps) {
  const first = sendsCodes() && !expectsKnown ? 'code' : expectsNew ? 'new' : 'known'
  const [step, setStep] = useState<Step>({ way: first, email: '' })
  const { way, email } = step
  const goTo = (next: Step['way']): void => setStep({ ...step, way: next })
  return (
    <div class="stack">
      {session.hasExpired.value && (
        <Notice tone="plain">
          {session.wasBeingDeleted
            ? 'Your session has ended. If your last order has ended too, your account is deleted.'
            : 'Your session has ended. Log in again to continue.'}
        </Notice>
      )}
      {way === 'code' && (
        <CodeLogin session={session} email={email} onDetour={setStep}>
          <Stay session={session} />
        </CodeLogin>
      )}
      {(way === 'known' || way === 'new') && <PasswordForm {...{ session, step, goTo }} />}
      {way === 'forgotten' && (
        <>
          <ForgottenForm session={session} email={email} />
          <Button look="quiet" onClick={() => goTo('known')}>
            Back to login
          </Button>
        </>
      )}
      {way !== 'code' && sendsCodes() && (
        <Button look="link" onClick={() => goTo('code')}>
          Use a code by email instead
        </Button>
      )}
    </div>
  )
}

function Stay({ session }: Props) {
  const isShop = session.role === 'buyer'
  return (
    <label class="tick">
      <input type="checkbox" name="stay" defaultChecked={isShop} />{' '}
      {isShop ? 'Keep me logged in' : 'Stay logged in'}
    </label>
  )
}

const ways = [
  ['known', 'Log in'],
  ['new', 'Sign up'],
] as const

type PasswordProps = Props & { readonly step: Step; readonly goTo: (way: Step['way']) => void }

function PasswordForm({ session, step: { way, email, why }, goTo }: PasswordProps) {
  const { isBusy, error, run } = useAction()
  const isNew = way === 'new'
  const problem = formProblem(error)
  return (
    <Form onSubmit={(text) => run(() => enter(session, text, isNew))}>
      {why && (
        <Notice tone="warning" takesFocus>
          {why}{' '}
          {isNew
            ? 'You can go on with a username and a password instead. That makes a new account, without any orders that you have placed before.'
            : 'You can log in with a password instead. “Forgot your password?” also sets a first one.'}
        </Notice>
      )}
      {(why || !sendsCodes()) && (
        <Choice
          label="Account"
          value={way}
          options={ways}
          onChange={(next) => goTo(next === 'new' ? 'new' : 'known')}
        />
      )}
      <Field
        label={isNew ? 'Username' : 'Username or email'}
        name="username"
        autocomplete="username"
        autocapitalize="none"
        dir="auto"
        required
        key={way}
        defaultValue={isNew ? '' : email}
        problem={fieldProblem(error, 'username')}
      />
      <Field
        label="Password"
        name="password"
        type="password"
        autocomplete={isNew ? 'new-password' : 'current-password'}
        required
        hint={isNew ? NEW_PASSWORD_HINT : undefined}
        problem={fieldProblem(error, 'password')}
      />
      {isNew && <NewcomerFields {...{ session, email, error }} />}
      <Stay session={session} />
      {isNew && <LegalNote before="you create an account" />}
      {problem && <Notice tone="bad">{problem}</Notice>}
      <Button type="submit" look="primary" isBusy={isBusy}>
        {isNew ? 'Create account' : 'Log in'}
      </Button>
      {!isNew && (
        <Button look="link" onClick={() => goTo('forgotten')}>
          Forgot your password?
        </Button>
      )}
    </Form>
  )
}

type NewcomerProps = Props & { readonly email: string; readonly error: unknown }

function NewcomerFields({ session, email, error }: NewcomerProps) {
  return (
    <>
      {session.role === 'seller' && (
        <Field
          label="Display name"
          name="name"
          autocomplete="nickname"
          dir="auto"
          hint="Optional. Without one, your username is shown."
          problem={fieldProblem(error, 'name')}
        />
      )}
      <Field
        label="Email"
        name="email"
        {...emailInput}
        defaultValue={email}
        hint="Optional. For order updates, and to reset a forgotten password."
        problem={fieldProblem(error, 'email')}
      />
    </>
  )
}

async function enter(
  session: Session,
  text: (name: string) => string,
  isNew: boolean,
): Promise<void> {
  const [name, email, password] = [text('name').trim(), text('email').trim(), text('password')]
  // Once the account exists, this form is gone and cannot show it. The server checks the rest.
  if (email !== '' && !/^[^\s@]+@[^\s@]+\.[^\s@]+$/.test(email)) {
    const errors = [{ path: 'email', message: 'must be an address like ada@example.com' }]
    throw new ApiProblem(400, { errors })
  }
  const account = { username: text('username').trim(), password, ...(name && { name }) }
  await session.logIn(account, { isNew, stayLoggedIn: text('stay') !== '' })
  if (email === '') return
  await setEmail(session, { email, password }).catch((error: unknown) => {
    const advice = 'You can add it on your account page.'
    toast(
      `Your account was created, but without your email address. ${problemText(error)} ${advice}`,
      'bad',
    )
  })
}

/** Asks for the mail with a link that resets the password. */
export function ForgottenForm({ session, email = '' }: Props & { readonly email?: string }) {
  const [isAsked, setAsked] = useState(false)
  // The button that has led here is gone.
  useEffect(() => document.querySelector<HTMLElement>('[name=usernameOrEmail]')?.focus(), [isAsked])
  const { isBusy, error, run } = useAction()
  const ask = (text: (name: string) => string) =>
    run(async () => {
      const usernameOrEmail = text('usernameOrEmail').trim()
      await session.browse(() => session.client.askForPasswordReset({ usernameOrEmail }))
      setAsked(true)
    })
  const problem = formProblem(error)
  if (isAsked) {
    return (
      <Notice
        tone="good"
        takesFocus
        action={<Button onClick={() => setAsked(false)}>Ask again</Button>}
      >
        If that account has a confirmed address, an email is on its way. Its link works once, for an
        hour. If none arrives, check your spam folder, or ask the marketplace.
      </Notice>
    )
  }
  return (
    <Form onSubmit={ask}>
      <p>We will email you a link to reset your password.</p>
      <Field
        label="Username or email"
        name="usernameOrEmail"
        defaultValue={email}
        autocomplete="username"
        autocapitalize="none"
        dir="auto"
        required
        problem={fieldProblem(error, 'usernameOrEmail')}
      />
      {problem && <Notice tone="bad">{problem}</Notice>}
      <Button type="submit" look="primary" isBusy={isBusy}>
        Send me a link
      </Button>
    </Form>
  )
}
