/** The dialog that each action of an operator goes through, and the button that opens it. */
import type { LucideIcon } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { REASON_LENGTH_MAX } from '../../../common/office/standing.ts'
import { ApiProblem, isPaused } from '../../../roles/api/api-problem.ts'
import { Button, Dialog, Form, Notice, TextArea } from '../../kit/components.tsx'
import { toast, toastProblem } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { fieldProblem, hasCode, isUndecided, problemText } from '../../kit/words.ts'
import { act, reloadViews } from '../views.ts'

/**
 * `text` gets a field of the form by its name. Resolves with a sentence about the outcome, or with
 * undefined if the work reports that itself.
 */
type Work = (text: (name: string) => string) => Promise<string | undefined>

export type Closing = { readonly onClose: () => void }

type Look = 'primary' | 'danger'

/** Each attempt is a new request, so `work` must be harmless to repeat. */
export function useWork(work: Work, onDone?: () => void) {
  const isShown = useRef(true)
  useLayoutEffect(
    () => () => {
      isShown.current = false
    },
    [],
  )
  // A form that was closed meanwhile can no longer say it.
  const { isBusy, error, run } = useAction((error) => isShown.current || toastProblem(error))
  const submit = (text: (name: string) => string = () => '') =>
    run(async () => {
      const outcome = await act(() => work(text))
      if (outcome !== undefined) toast(outcome)
      if (isShown.current) onDone?.()
    })
  return { isBusy, error, submit }
}

/** Nothing if one of the `fields` shows it. */
export function Problem(props: { readonly error: unknown; readonly fields?: readonly string[] }) {
  const { error, fields = [] } = props
  if (error === undefined || fields.some((field) => fieldProblem(error, field))) return null
  if (hasCode(error, 'TOTP_NOT_SET_UP')) {
    return (
      <Notice tone="bad">
        Nothing was done. This marketplace has real money, so you first need to{' '}
        <a href="/settings?show=operators">turn on two-step authentication</a>.
      </Notice>
    )
  }
  const awaitsAnswer = isUndecided(error) && !isPaused(error) && error instanceof ApiProblem
  // The office's own words: they tell an upgrade under way from a group that is down.
  return (
    <Notice tone="bad">
      {problemText(error)} {awaitsAnswer && <small>({error.detail})</small>}
    </Notice>
  )
}

type FormState = { readonly error: unknown; readonly isBusy: boolean }

type DialogProps = Closing & {
  readonly title: string
  /** On the button that does it. */
  readonly verb: string
  /** On the button that does nothing. */
  readonly leave?: string
  readonly look?: Look
  readonly isOff?: boolean
  /** Asks for the field `reason`. This says who will see it. */
  readonly reasonHint?: string
  /** Asks for the field `note`. */
  readonly takesNote?: boolean
  /** The names of the fields among the children that show their own problems. */
  readonly fields?: readonly string[]
  readonly work: Work
  /** Default: `onClose`. */
  readonly onDone?: () => void
  readonly children: ComponentChildren | ((state: FormState) => ComponentChildren)
}

export function ActionDialog(props: DialogProps) {
  const {
    title,
    verb,
    leave = 'Cancel',
    look = 'primary',
    isOff = false,
    reasonHint,
    takesNote,
  } = props
  const { fields = [], work, onDone = props.onClose, children } = props
  const { isBusy, error, submit } = useWork(work, onDone)
  const onClose = (): void => {
    // A refusal often means that the page was out of date.
    if (error !== undefined) reloadViews()
    props.onClose()
  }
  const words = { maxLength: REASON_LENGTH_MAX, dir: 'auto', readOnly: isBusy } as const
  return (
    <Dialog title={title} onClose={onClose}>
      <Form onSubmit={(text) => isOff || submit(text)}>
        {typeof children === 'function' ? children({ error, isBusy }) : children}
        {reasonHint && (
          <TextArea
            {...words}
            label="Reason"
            name="reason"
            rows={3}
            required
            autofocus
            hint={reasonHint}
            problem={fieldProblem(error, 'reason')}
          />
        )}
        {takesNote && (
          <TextArea
            {...words}
            label="Note"
            name="note"
            rows={2}
            hint="Optional. Only operators see it, in the activity log."
            problem={fieldProblem(error, 'note')}
          />
        )}
        <Problem error={error} fields={['reason', 'note', ...fields]} />
        <div class="row">
          <Button type="submit" look={look} isBusy={isBusy} isOff={isOff}>
            {verb}
          </Button>
          <Button onClick={onClose}>{leave}</Button>
        </div>
      </Form>
    </Dialog>
  )
}

type OpenerProps = {
  readonly text: string
  /** In a list, where `text` does not tell the buttons apart. */
  readonly label?: string
  readonly icon?: LucideIcon
  readonly look?: Look | 'plain' | 'quiet'
  /** False: no button. A dialog that is open stays, because it may have something to say. */
  readonly isOffered?: boolean
  readonly children: (closing: Closing) => ComponentChildren
}

export function Opener({
  text,
  label,
  icon,
  look = 'plain',
  isOffered = true,
  children,
}: OpenerProps) {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      {isOffered && (
        <Button
          {...(icon && { icon })}
          look={look}
          aria-label={label}
          onClick={() => setOpen(true)}
        >
          {text}
        </Button>
      )}
      {isOpen && children({ onClose: () => setOpen(false) })}
    </>
  )
}
