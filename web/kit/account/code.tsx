/** Asks for the code that proves an email address, and takes it. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { CODE_DIGITS, CODE_LASTS_MS, type TypedCode } from '../../../common/email-codes.ts'
import { newKey } from '../client-runtime.ts'
import { Button, Field, Notice } from '../components.tsx'
import { useAction } from '../loading.tsx'
import { settings } from '../market.ts'
import type { Session } from '../session.ts'
import { fieldProblem, hasCode, problemText } from '../words.ts'

export const sendsCodes = (): boolean => settings.sendsCodes === true

/** With the same `key`, the same code is sent again, so it does not matter which email comes first. */
export type SentCode = { readonly email: string; readonly ticket: string; readonly key: string }

export async function sendCode(session: Session, email: string, key = newKey()): Promise<SentCode> {
  const ask = () => session.client.askForCode({ email }, { idempotencyKey: key })
  return { email, key, ticket: (await session.browse(ask)).ticket }
}

/** From a form with a CodeField. */
export const typedCode = (text: (name: string) => string): TypedCode => ({
  ticket: text('ticket'),
  code: text('code').normalize('NFKC').replace(/\D/g, ''),
})

export const isAboutCode = (error: unknown): boolean =>
  hasCode(error, 'WRONG_CODE') || hasCode(error, 'CODE_EXPIRED')

type CodeFieldProps = {
  readonly session: Session
  readonly email: string
  /** Undefined: a button asks for the code first. */
  readonly sent: SentCode | undefined
  readonly onSent: (sent: SentCode) => void
  /** Of the last try. */
  readonly error: unknown
}

export function CodeField({ session, email, sent, onSent, error }: CodeFieldProps) {
  const { isBusy, error: unsent, run } = useAction()
  /** The error that a later email has made obsolete. */
  const [resent, setResent] = useState<{ readonly after: unknown }>()
  const isResent = resent !== undefined && resent.after === error
  const box = useRef<HTMLDivElement>(null)
  // The button that has led here is gone.
  useEffect(() => box.current?.querySelector<HTMLElement>('[name=code]')?.focus(), [sent])
  const problem = isResent ? undefined : codeProblem(error)
  const isUsedUp = problem !== undefined && !hasCode(error, 'WRONG_CODE')
  const send = () =>
    run(async () => {
      onSent(await sendCode(session, email, isUsedUp ? undefined : sent?.key))
      if (sent) setResent({ after: error })
    })
  return (
    <div class="stack tight" ref={box}>
      {sent && (
        <>
          <p role="status">
            We have sent a code to <strong>{email}</strong>
            {isResent && ' again'}.
          </p>
          <input type="hidden" name="ticket" value={sent.ticket} />
          <Field
            key={sent.ticket}
            class="code"
            label={`${CODE_DIGITS}-digit code`}
            name="code"
            inputMode="numeric"
            autocomplete="one-time-code"
            required
            hint={`It expires within ${CODE_LASTS_MS / 60_000} minutes.`}
            problem={problem}
          />
        </>
      )}
      <div class="row">
        <Button look={sent ? 'link' : 'primary'} isBusy={isBusy} onClick={send}>
          {sent ? (isUsedUp ? 'Send a new code' : 'Send it again') : 'Email me a code'}
        </Button>
      </div>
      {unsent !== undefined && <Notice tone="bad">{problemText(unsent)}</Notice>}
    </div>
  )
}

function codeProblem(error: unknown): string | undefined {
  // Where the code stands in for the password, the server does not say why it fails.
  if (hasCode(error, 'WRONG_PASSWORD')) return 'This code is wrong, or has expired.'
  return isAboutCode(error) ? problemText(error) : fieldProblem(error, 'code')
}
