/** What the sections of the account page are made of. */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { oneTimePassword } from '../../../common/email-codes.ts'
import { isGeneratedUsername } from '../../../common/office/mail.ts'
import { Button, Dialog, Field, Form, HiddenUsername, Notice } from '../components.tsx'
import { useAction } from '../loading.tsx'
import type { Session } from '../session.ts'
import { fieldProblem, formProblem, hasCode } from '../words.ts'
import { CodeField, type SentCode, typedCode } from './code.tsx'
import { useEmail } from './own-email.ts'

export const NEW_PASSWORD_HINT = 'At least 8 characters.'

type SectionProps = {
  readonly title: string
  /** Below the title. */
  readonly note?: string | undefined
  /** Beside the title. */
  readonly action?: ComponentChildren
  readonly children?: ComponentChildren
}

export function Section({ title, note, action, children }: SectionProps) {
  return (
    <section class="card stack" aria-label={title}>
      <div class="with-action">
        <div class="stack tight">
          <h2>{title}</h2>
          {note && <p class="muted">{note}</p>}
        </div>
        {action}
      </div>
      {children}
    </section>
  )
}

type PasswordDialogProps = {
  readonly session: Session
  readonly title: string
  /** The text of the button. */
  readonly action: string
  readonly isDangerous?: boolean
  /** `text` gives the other fields. The dialog closes once this has succeeded. */
  readonly work: (password: string, text: (name: string) => string) => Promise<void>
  readonly onClose: () => void
  /** Before and after the field for the password. They get the error of the last try. */
  readonly children?: (error: unknown) => ComponentChildren
  readonly after?: (error: unknown) => ComponentChildren
  /** Follows the text of a refusal. */
  readonly remedy?: (error: unknown) => ComponentChildren
}

/**
 * For a change that needs the password, so that an open browser is not enough to make it. An account
 * without one gets a code instead.
 */
export function PasswordDialog(props: PasswordDialogProps) {
  const { session, title, action, isDangerous, work, onClose, children, after, remedy } = props
  const { isBusy, error, run } = useAction()
  const { value: email, error: unknownEmail } = useEmail(session)
  const codeGoesTo = email?.lacksPassword && email.address
  const isKnown = session.role === 'seller' || email !== undefined || unknownEmail !== undefined
  const [sent, setSent] = useState<SentCode>()
  const isReady = codeGoesTo ? sent !== undefined : isKnown
  const submit = (text: (name: string) => string) =>
    run(async () => {
      if (!isReady) return
      await work(codeGoesTo ? oneTimePassword(typedCode(text)) : text('password'), text)
      onClose()
    })
  const username = session.account.value?.username ?? ''
  const login = isGeneratedUsername(username) ? (email?.address ?? email?.signedUpWith) : username
  const isWrong = hasCode(error, 'WRONG_PASSWORD')
  const ofField = fieldProblem(error, 'password') ?? fieldProblem(error, 'currentPassword')
  const problem = isWrong ? undefined : formProblem(error)
  return (
    <Dialog title={title} onClose={onClose}>
      <Form onSubmit={submit}>
        {children?.(error)}
        <HiddenUsername value={login} />
        {codeGoesTo ? (
          <>
            {!sent && <p>To make sure that it is you, we will send a code to {codeGoesTo}.</p>}
            <CodeField {...{ session, sent, error }} email={codeGoesTo} onSent={setSent} />
          </>
        ) : (
          isKnown && (
            <Field
              label="Current password"
              name="password"
              type="password"
              autocomplete="current-password"
              required
              problem={isWrong ? 'This is not your password.' : ofField}
            />
          )
        )}
        {after?.(error)}
        {problem && (
          <Notice tone="bad">
            {problem} {remedy?.(error)}
          </Notice>
        )}
        <div class="row">
          <Button
            type="submit"
            look={isDangerous ? 'danger' : 'primary'}
            isBusy={isBusy}
            isOff={!isReady}
          >
            {action}
          </Button>
          <Button onClick={onClose}>Cancel</Button>
        </div>
      </Form>
    </Dialog>
  )
}

export function NewPasswordField({ error }: { readonly error: unknown }) {
  return (
    <Field
      label="New password"
      name="newPassword"
      type="password"
      autocomplete="new-password"
      required
      hint={NEW_PASSWORD_HINT}
      problem={fieldProblem(error, 'newPassword')}
    />
  )
}
