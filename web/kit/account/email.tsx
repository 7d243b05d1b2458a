/** The account's e-mail address, and the hint for those who have none. */
import { Mail } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { isGeneratedUsername } from '../../../common/office/mail.ts'
import type { EmailBody } from '../../../roles/api/account-bodies.ts'
import type { EmailRequest } from '../../../roles/api/account-client.ts'
import { Badge, Button, Dialog, emailInput, Field, Form, Notice } from '../components.tsx'
import { toast } from '../frame.tsx'
import { Loaded, useAction } from '../loading.tsx'
import type { Session } from '../session.ts'
import { fieldProblem, formProblem } from '../words.ts'
import { CodeField, isAboutCode, type SentCode, sendsCodes, typedCode } from './code.tsx'
import { noteChange, useEmail } from './own-email.ts'
import { PasswordDialog, Section } from './parts.tsx'

type Props = { readonly session: Session }

/** `confirmed`: the address that the account has. Setting that again sends no mail. */
export async function setEmail(
  session: Session,
  request: EmailRequest,
  confirmed?: string | null,
): Promise<void> {
  await session.call(() => session.client.setEmail(request)).finally(noteChange)
  const { email } = request
  toast(
    email === confirmed
      ? `Your address stays ${email}.`
      : `An email is on its way to ${email}. Open its link to confirm the address.`,
  )
}

type Task = 'set' | 'prove' | 'repeat' | 'remove'

export function EmailSection({ session }: Props) {
  const loading = useEmail(session)
  const [dialog, setDialog] = useState<{ readonly task: Task; readonly email: EmailBody }>()
  // Without a username, the address is the only way to log in.
  const mayRemove = !isGeneratedUsername(session.account.value?.username ?? '')
  return (
    <Section title="Email" note="For order updates, and to reset a forgotten password.">
      <Loaded from={loading}>
        {(email) => (
          <Addresses
            email={email}
            mayRemove={mayRemove}
            onTask={(task) => setDialog({ task, email })}
          />
        )}
      </Loaded>
      {dialog && <TaskDialog session={session} {...dialog} onClose={() => setDialog(undefined)} />}
    </Section>
  )
}

type AddressesProps = {
  readonly email: EmailBody
  readonly mayRemove: boolean
  readonly onTask: (task: Task) => void
}

function Addresses({
  email: { address, pending, signedUpWith },
  mayRemove,
  onTask,
}: AddressesProps) {
  const hasAny = address !== null || pending !== null
  return (
    <>
      {address !== null && (
        <p class="row">
          <strong>{address}</strong> <Badge tone="good">Confirmed</Badge>
        </p>
      )}
      {pending !== null && (
        <div class="stack tight">
          <p class="row">
            <strong>{pending}</strong> <Badge tone="warning">Not confirmed yet</Badge>
          </p>
          <small class="muted">
            {signedUpWith === pending
              ? 'Confirm it, or change it if it is mistyped. Until then, our emails have no details.'
              : 'Open the link that we have sent there. It works for a day.'}
            {address !== null && ' Until then, emails go to your confirmed address.'}
            {signedUpWith &&
              signedUpWith !== pending &&
              ` Until then, log in with ${signedUpWith}.`}
          </small>
        </div>
      )}
      {!hasAny && <p>You have not added an email address.</p>}
      <div class="row">
        {pending !== null && sendsCodes() && (
          <Button look="primary" onClick={() => onTask('prove')}>
            Confirm with a code
          </Button>
        )}
        {pending !== null && <Button onClick={() => onTask('repeat')}>Resend link</Button>}
        <Button look={hasAny ? 'plain' : 'primary'} onClick={() => onTask('set')}>
          {hasAny ? 'Change address' : 'Add an address'}
        </Button>
        {hasAny && mayRemove && <Button onClick={() => onTask('remove')}>Remove</Button>}
      </div>
    </>
  )
}

type TaskProps = Props & {
  readonly task: Task
  readonly email: EmailBody
  readonly onClose: () => void
}

function TaskDialog({ task, email: { address, pending }, ...dialog }: TaskProps) {
  const { session } = dialog
  if (task === 'prove') return <CodeDialog {...dialog} email={pending ?? ''} />
  if (task === 'remove') {
    const remove = async (password: string): Promise<void> => {
      await session.call(() => session.client.removeEmail({ password })).finally(noteChange)
      toast('Your address is removed.')
    }
    return (
      <PasswordDialog
        {...dialog}
        title="Remove your address?"
        action="Remove address"
        isDangerous
        work={remove}
      >
        {() => <p>You then get no more emails, and cannot reset a forgotten password.</p>}
      </PasswordDialog>
    )
  }
  return (
    <PasswordDialog
      {...dialog}
      title={task === 'repeat' ? 'Resend link' : 'Your email address'}
      action="Send the link"
      work={(password, text) =>
        setEmail(session, { email: text('email').trim(), password }, address)
      }
    >
      {(error) => (
        <Field
          label="Email address"
          name="email"
          {...emailInput}
          required
          defaultValue={task === 'repeat' ? (pending ?? '') : ''}
          hint="We will send you a link to confirm it."
          problem={fieldProblem(error, 'email')}
        />
      )}
    </PasswordDialog>
  )
}

type CodeDialogProps = Pick<TaskProps, 'session' | 'onClose'> & { readonly email: string }

function CodeDialog({ session, email, onClose }: CodeDialogProps) {
  const [sent, setSent] = useState<SentCode>()
  const { isBusy, error, run } = useAction()
  const confirm = (text: (name: string) => string) =>
    run(async () => {
      const request = { emailCode: typedCode(text) }
      const repeatable = { idempotencyKey: sent?.key }
      await session
        .call(() => session.client.confirmOwnEmail(request, repeatable))
        .finally(noteChange)
      toast('Your address is confirmed.')
      onClose()
    })
  const problem = isAboutCode(error)
    ? undefined
    : (fieldProblem(error, 'emailCode') ?? formProblem(error))
  return (
    <Dialog title="Confirm your address" onClose={onClose}>
      <Form onSubmit={confirm}>
        {!sent && <p>We will send a code to {email}.</p>}
        <CodeField {...{ session, email, sent, error }} onSent={setSent} />
        {problem && <Notice tone="bad">{problem}</Notice>}
        {sent && (
          <Button type="submit" look="primary" isBusy={isBusy}>
            Confirm my address
          </Button>
        )}
      </Form>
    </Dialog>
  )
}

/** Accounts are never merged, so she must know where to look for orders that are missing. */
export function OtherOrders({ session }: Props) {
  const { value } = useEmail(session)
  if (!value?.hasOtherOrders) return null
  return (
    <Notice tone="plain">
      Are orders missing? Another account has ordered with {value.address}, too. To open it, log
      out, and log in with its password and its username, or with this address if it has no
      username. If you do not know the password, <a href="/account/reset">reset it</a> or ask the
      marketplace.
    </Notice>
  )
}

/** Only for an account without a confirmed address. `children` go on: "… to hear of this". */
export function EmailHint({ session, children }: Props & { readonly children: ComponentChildren }) {
  const { value } = useEmail(session)
  if (value === undefined || value.address !== null) return null
  return (
    <p class="email-hint muted">
      <Mail size={18} />
      <span>
        <a href="/account">{value.pending === null ? 'Add an' : 'Confirm your'} email address</a>{' '}
        {children}
      </span>
    </p>
  )
}
