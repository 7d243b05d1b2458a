/** Logging in and out, and creating an account. */
import { LogOut, UserRound } from 'lucide-preact'
import { type ComponentChildren, Fragment } from 'preact'
import { useState } from 'preact/hooks'
import { Button, Choice, Dialog, Field, Form, Notice } from './components.tsx'
import { Heading } from './frame.tsx'
import { useAction } from './loading.tsx'
import type { Session } from './session.ts'
import { fieldProblem, formProblem } from './words.ts'

type Props = { readonly session: Session }

/** For the header. It also holds the dialog that asks for a login. */
export function AccountMenu({ session }: Props) {
  const { isBusy, run } = useAction()
  const holder = session.holder.value
  const prompt = session.prompt.value
  return (
    <div class="account">
      {holder === undefined ? (
        <Button icon={UserRound} onClick={() => run(() => session.askForLogin())}>
          Log in
        </Button>
      ) : (
        <>
          <bdi class="holder">{holder.name}</bdi>
          <Button
            look="quiet"
            icon={LogOut}
            label="Log out"
            isBusy={isBusy}
            onClick={() => run(() => session.logOut())}
          />
        </>
      )}
      {prompt && (
        <Dialog title="Log in to go on" onClose={prompt.cancel}>
          <LoginForm session={session} />
        </Dialog>
      )}
    </div>
  )
}

type NeedsAccountProps = Props & {
  readonly title: string
  /** Why it is worth logging in. */
  readonly reason: string
  readonly children: ComponentChildren
}

/** A page that only someone who is logged in can see. Others get the form in its place. */
export function NeedsAccount({ session, title, reason, children }: NeedsAccountProps) {
  const holder = session.holder.value
  if (holder !== undefined) return <Fragment key={holder.token}>{children}</Fragment>
  return (
    <div class="card stack narrow">
      <Heading title={title} />
      <p class="muted">{reason}</p>
      {session.prompt.value === undefined && <LoginForm session={session} />}
    </div>
  )
}

const ways = [
  ['known', 'I have an account'],
  ['new', 'I am new here'],
] as const

function LoginForm({ session }: Props) {
  const [way, setWay] = useState('known')
  const { isBusy, error, run } = useAction()
  const isNew = way === 'new'
  const problem = formProblem(error)
  const submit = (text: (name: string) => string) => {
    const name = text('name').trim()
    const account = {
      username: text('username').trim(),
      password: text('password'),
      ...(name && { name }),
    }
    return run(() => session.logIn(account, { isNew }))
  }
  return (
    <Form onSubmit={submit}>
      {session.hasExpired.value && (
        <Notice tone="plain">Your session has ended. Log in again to go on where you were.</Notice>
      )}
      <Choice label="Account" value={way} options={ways} onChange={setWay} />
      <Field
        label="Username"
        name="username"
        autocomplete="username"
        autocapitalize="none"
        dir="auto"
        required
        problem={fieldProblem(error, 'username')}
      />
      <Field
        label="Password"
        name="password"
        type="password"
        autocomplete={isNew ? 'new-password' : 'current-password'}
        required
        hint={isNew ? 'At least 8 characters.' : undefined}
        problem={fieldProblem(error, 'password')}
      />
      {isNew && (
        <Field
          label="Name to show"
          name="name"
          autocomplete="nickname"
          dir="auto"
          hint="Optional. Without one, your username is shown."
          problem={fieldProblem(error, 'name')}
        />
      )}
      {problem && <Notice tone="bad">{problem}</Notice>}
      <Button type="submit" look="primary" isBusy={isBusy}>
        {isNew ? 'Create account' : 'Log in'}
      </Button>
    </Form>
  )
}
