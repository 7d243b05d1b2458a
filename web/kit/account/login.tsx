/** The form that logs in or creates an account, and the one for a forgotten password. */
import { useEffect, useState } from 'preact/hooks'
import { isEmail } from '../../../common/office/mail.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { Button, Choice, Field, Form, Notice } from '../components.tsx'
import { toast } from '../frame.tsx'
import { LegalNote } from '../legal/pages.tsx'
import { useAction } from '../loading.tsx'
import type { Session } from '../session.ts'
import { fieldProblem, formProblem, hasCode, problemText } from '../words.ts'
import { setEmail } from './email.tsx'
import { NEW_PASSWORD_HINT } from './parts.tsx'

type Props = { readonly session: Session }

const ways = [
  ['known', 'Log in'],
  ['new', 'Sign up'],
] as const

/** `expectsNew`: it begins with "Sign up". */
export function LoginForm({ session, expectsNew }: Props & { readonly expectsNew?: boolean }) {
  const [way, setWay] = useState(expectsNew ? 'new' : 'known')
  const { isBusy, error, run } = useAction()
  if (way === 'forgotten') {
    return (
      <>
        <ForgottenForm session={session} />
        <Button look="quiet" onClick={() => setWay('known')}>
          Back to login
        </Button>
      </>
    )
  }
  const isNew = way === 'new'
  const isShop = session.role === 'buyer'
  const problem = isShop ? problemInShop(error) : formProblem(error)
  const submit = (text: (name: string) => string) =>
    run(() => (isShop && isNew ? signUp(session, text) : enter(session, text, isNew)))
  return (
    <Form onSubmit={submit}>
      {session.hasExpired.value && (
        <Notice tone="plain">
          {session.wasBeingDeleted
            ? 'Your session has ended. If your last order has ended too, your account is deleted.'
            : 'Your session has ended. Log in again to continue.'}
        </Notice>
      )}
      <Choice label="Account" value={way} options={ways} onChange={setWay} />
      <Field
        {...(isShop ? emailField(isNew) : { label: isNew ? 'Username' : 'Username or email' })}
        name="username"
        autocomplete="username"
        autocapitalize="none"
        dir="auto"
        required
        problem={fieldProblem(error, isShop && isNew ? 'email' : 'username')}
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
      {isNew && !isShop && <NewcomerFields error={error} />}
      <label class="tick">
        <input type="checkbox" name="stay" defaultChecked={isShop} />{' '}
        {isShop ? 'Keep me logged in' : 'Stay logged in'}
      </label>
      {isNew && <LegalNote before="you create an account" />}
      {problem && <Notice tone="bad">{problem}</Notice>}
      <Button type="submit" look="primary" isBusy={isBusy}>
        {isNew ? 'Create account' : 'Log in'}
      </Button>
      {!isNew && (
        <Button look="link" onClick={() => setWay('forgotten')}>
          Forgot your password?
        </Button>
      )}
    </Form>
  )
}

/** Accounts that have a username can go on using it, so only a sign-up needs an address. */
function emailField(isNew: boolean) {
  const field = { label: 'Email', inputMode: 'email' } as const
  return isNew
    ? {
        ...field,
        type: 'email' as const,
        hint: 'For your orders, and to log in. Check it for typos.',
      }
    : { ...field, hint: 'Or your username, if you have one.' }
}

function problemInShop(error: unknown): string | undefined {
  if (hasCode(error, 'BAD_CREDENTIALS')) return 'Wrong email or password.'
  return formProblem(error)
}

function signUp(session: Session, text: (name: string) => string): Promise<void> {
  const account = { email: text('username').trim(), password: text('password') }
  return session.logIn(account, { isNew: true, stayLoggedIn: text('stay') !== '' })
}

function NewcomerFields({ error }: { readonly error: unknown }) {
  return (
    <>
      <Field
        label="Display name"
        name="name"
        autocomplete="nickname"
        dir="auto"
        hint="Optional. Without one, your username is shown."
        problem={fieldProblem(error, 'name')}
      />
      <Field
        label="Email"
        name="email"
        type="email"
        autocomplete="email"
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
  // Once the account exists, this form is gone and cannot show it.
  if (email !== '' && !isEmail(email)) {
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
export function ForgottenForm({ session }: Props) {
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
  const isShop = session.role === 'buyer'
  const problem = formProblem(error)
  if (isAsked) {
    return (
      <Notice
        tone="good"
        takesFocus
        action={<Button onClick={() => setAsked(false)}>Ask again</Button>}
      >
        {isShop
          ? 'If an account has this address'
          : 'If that account has a confirmed email address'}
        , an email is on its way. Its link works once, for an hour. If none arrives, check your spam
        folder.
      </Notice>
    )
  }
  return (
    <Form onSubmit={ask}>
      <p>We will email you a link to reset your password.</p>
      <Field
        {...(isShop ? emailField(false) : { label: 'Username or email' })}
        name="usernameOrEmail"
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
