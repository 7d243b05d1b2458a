/** Logging in and out. */
import { LogOut } from 'lucide-preact'
import { type ComponentChildren, Fragment } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { Button, Dialog, Field, Form, Notice } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { useAction } from '../kit/loading.tsx'
import { fieldProblem, formProblem, hasCode } from '../kit/words.ts'
import { hasEnded, hasOperators, logIn, logOut, operator } from './session.ts'

/** Without a session, the login stands in the place of every page. */
export function NeedsOperator({ children }: { readonly children: ComponentChildren }) {
  if (operator.value !== undefined) return <Fragment key={operator.value}>{children}</Fragment>
  return (
    <div class="card stack narrow">
      <Heading title="Office" />
      {hasOperators.value ? (
        <p class="muted">Log in to run the marketplace. Operators have accounts of their own.</p>
      ) : (
        <>
          <p>
            There is no operator yet. Make the first one in a terminal, where the marketplace runs.
            Then log in here.
          </p>
          <code class="command">./agora operators add USERNAME</code>
        </>
      )}
      <LoginForm />
    </div>
  )
}

/** For the header. It also holds the dialog that asks for a new login. */
export function OperatorMenu() {
  const { isBusy, run } = useAction()
  const username = operator.value
  if (username === undefined) return null
  return (
    <div class="account">
      <bdi class="holder">{username}</bdi>
      <Button
        look="quiet"
        icon={LogOut}
        label="Log out"
        isBusy={isBusy}
        onClick={() => run(logOut)}
      />
      {hasEnded.value && (
        <Dialog title="Log in to continue" onClose={logOut}>
          <Notice tone="plain">
            Your session has ended. Log in again to continue. If you close this, you are logged out.
          </Notice>
          <LoginForm username={username} />
        </Dialog>
      )}
    </div>
  )
}

function LoginForm({ username = '' }: { readonly username?: string }) {
  const [asksForCode, setAsksForCode] = useState(false)
  const { isBusy, error, run } = useAction((error) => {
    if (hasCode(error, 'TOTP_REQUIRED')) setAsksForCode(true)
  })
  const problem = hasCode(error, 'TOTP_REQUIRED') ? undefined : formProblem(error)
  const submit = (text: (name: string) => string) =>
    run(() =>
      logIn({ username: text('username').trim(), password: text('password'), ...codeIn(text) }),
    )
  return (
    <Form onSubmit={submit}>
      <Field
        label="Username"
        name="username"
        autocomplete="username"
        autocapitalize="none"
        dir="auto"
        required
        defaultValue={username}
        onInput={() => setAsksForCode(false)}
        problem={fieldProblem(error, 'username')}
      />
      <Field
        label="Password"
        name="password"
        type="password"
        autocomplete="current-password"
        autofocus={username !== ''}
        required
        problem={fieldProblem(error, 'password')}
      />
      {asksForCode && <CodeField error={error} takesFocus />}
      {problem && <Notice tone="bad">{problem}</Notice>}
      <Button type="submit" look="primary" isBusy={isBusy}>
        Log in
      </Button>
    </Form>
  )
}

/** For a request, from a form that may have a CodeField. */
export function codeIn(text: (name: string) => string): { readonly totpCode?: string } {
  return text('code') === '' ? {} : { totpCode: text('code') }
}

export function CodeField(props: { readonly error: unknown; readonly takesFocus?: boolean }) {
  const { error, takesFocus = false } = props
  const place = useRef<HTMLDivElement>(null)
  // Browsers heed `autofocus` only while nothing else has the focus.
  useEffect(() => {
    if (takesFocus) place.current?.querySelector('input')?.focus()
  }, [takesFocus])
  return (
    <div ref={place}>
      <Field
        label="One-time code"
        name="code"
        inputmode="numeric"
        autocomplete="one-time-code"
        required
        hint="The 6 digits in your authenticator app. Each code works once."
        problem={fieldProblem(error, 'totpCode')}
      />
    </div>
  )
}
