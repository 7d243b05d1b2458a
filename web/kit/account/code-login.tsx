/** The shop's usual way in: an email address, and then the code that is sent there. */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { CODE_LASTS_MS } from '../../../common/email-codes.ts'
import { isPaused } from '../../../roles/api/api-problem.ts'
import { newKey } from '../client-runtime.ts'
import { Button, emailInput, Field, Form, Notice } from '../components.tsx'
import { LegalNote } from '../legal/pages.tsx'
import { useAction } from '../loading.tsx'
import type { Session } from '../session.ts'
import { stored } from '../settings.ts'
import { fieldProblem, formProblem, hasCode, problemText } from '../words.ts'
import { CodeField, isAboutCode, type SentCode, sendCode, typedCode } from './code.tsx'

/** Leaves for the form with a password. `why` explains that no code has come. */
export type Detour = {
  readonly way: 'known' | 'new'
  readonly email: string
  readonly why?: string
}

type Props = {
  readonly session: Session
  /** What she has typed before. */
  readonly email: string
  readonly onDetour: (detour: Detour) => void
  /** The box with which she stays logged in. */
  readonly children: ComponentChildren
}

/** A phone may reload the page while she reads her mail. */
const awaited = stored<SentCode & { readonly untilMs: number }>('code', 'sessionStorage')

export function CodeLogin({ email, ...props }: Props) {
  const [typed, setTyped] = useState(email)
  const [sent, setSent] = useState<SentCode | undefined>(() => {
    const earlier = awaited.read()
    return earlier && earlier.untilMs > Date.now() ? earlier : undefined
  })
  function keep(now: SentCode | undefined): void {
    awaited.write(now && { ...now, untilMs: Date.now() + CODE_LASTS_MS })
    setTyped((now ?? sent)?.email ?? '')
    setSent(now)
  }
  if (sent === undefined) return <AddressStep {...props} email={typed} onSent={keep} />
  return <CodeStep {...props} sent={sent} onSent={keep} />
}

type StepProps = Omit<Props, 'email'> & { readonly onSent: (sent: SentCode | undefined) => void }

function AddressStep({
  session,
  email: first,
  onSent,
  onDetour,
}: StepProps & Pick<Props, 'email'>) {
  const [email, setEmail] = useState(first)
  const { isBusy, error, run } = useAction()
  const ask = (text: (name: string) => string) =>
    run(async () => {
      const typed = text('email').trim()
      // A password manager has filled in a username.
      if (!typed.includes('@')) return onDetour({ way: 'known', email: typed })
      try {
        onSent(await sendCode(session, typed))
      } catch (failure) {
        if (isPaused(failure) || fieldProblem(failure, 'email')) throw failure
        // Whoever has asked for so many codes is probably not new here.
        const way = hasCode(failure, 'RATE_LIMITED') ? 'known' : 'new'
        onDetour({ way, email: typed, why: problemText(failure) })
      }
    })
  const problem = formProblem(error)
  return (
    <Form onSubmit={ask}>
      <Field
        label="Email"
        name="email"
        {...emailInput}
        required
        defaultValue={first}
        onInput={(event) => setEmail(event.currentTarget.value)}
        hint="We will send you a code. You need no password."
        problem={fieldProblem(error, 'email')}
      />
      {problem && <Notice tone="bad">{problem}</Notice>}
      <Button type="submit" look="primary" isBusy={isBusy}>
        Email me a code
      </Button>
      <Button look="link" onClick={() => onDetour({ way: 'known', email })}>
        Log in with a password
      </Button>
    </Form>
  )
}

function CodeStep(props: StepProps & { readonly sent: SentCode }) {
  const { session, sent, onSent, onDetour, children } = props
  const { email } = sent
  const { isBusy, error, run } = useAction((failure) => {
    // Otherwise the same code would be sent again after a reload.
    if (hasCode(failure, 'CODE_EXPIRED')) onSent({ ...sent, key: newKey() })
  })
  const enter = (text: (name: string) => string) =>
    run(async () => {
      const request = { email, ...typedCode(text), stayLoggedIn: text('stay') !== '' }
      const begun = await session.client.loginWithCode(request, { idempotencyKey: sent.key })
      awaited.write(undefined)
      session.begin(begun)
    })
  const problem = isAboutCode(error) ? undefined : formProblem(error)
  return (
    <Form onSubmit={enter}>
      <CodeField {...{ session, email, sent, onSent, error }} />
      {children}
      <LegalNote before="you continue" />
      {problem && <Notice tone="bad">{problem}</Notice>}
      <Button type="submit" look="primary" isBusy={isBusy}>
        Continue
      </Button>
      <div class="row spread">
        <Button look="link" onClick={() => onSent(undefined)}>
          Change the address
        </Button>
        <Button
          look="link"
          onClick={() => onDetour({ way: 'new', email, why: 'No email has come?' })}
        >
          No email has come
        </Button>
      </div>
    </Form>
  )
}
