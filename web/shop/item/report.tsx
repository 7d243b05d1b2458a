/** Lets anybody tell the operator that something is wrong with an item. */
import { Flag } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { REASON_LENGTH_MAX } from '../../../common/office/standing.ts'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { Button, Dialog, emailInput, Field, Form, Notice, TextArea } from '../../kit/components.tsx'
import { useAction } from '../../kit/loading.tsx'
import { fieldProblem, formProblem, hasCode } from '../../kit/words.ts'
import { buyer, session } from '../buyer.ts'

type Props = { readonly itemId: string }

export function Report({ itemId }: Props) {
  const [step, setStep] = useState<'offered' | 'asked' | 'sent'>('offered')
  if (step === 'sent') {
    return <Notice tone="good">Thank you for your report. Somebody will look at this item.</Notice>
  }
  return (
    <div class="row">
      <Button look="link" icon={Flag} onClick={() => setStep('asked')}>
        Report this item
      </Button>
      {step === 'asked' && (
        <Dialog title="Report this item" onClose={() => setStep('offered')}>
          <ReportForm itemId={itemId} onSent={() => setStep('sent')} />
        </Dialog>
      )}
    </div>
  )
}

function ReportForm({ itemId, onSent }: Props & { readonly onSent: () => void }) {
  const { isBusy, error, run } = useAction()
  const isGuest = session.holder.value === undefined
  const send = (text: (name: string) => string) =>
    run(async () => {
      const reason = text('reason').trim()
      const [name, email] = [text('name').trim() || undefined, text('email').trim() || undefined]
      if (isGuest) await buyer.reportItemAsGuest(itemId, { reason, name, email })
      else await session.require(() => buyer.reportItem(itemId, reason))
      onSent()
    })
  const problem = hasCode(error, 'ITEM_NOT_FOUND')
    ? 'This item is no longer for sale, so it needs no report.'
    : formProblem(error)
  return (
    <Form onSubmit={send}>
      <TextArea
        label="What is wrong with it?"
        name="reason"
        dir="auto"
        rows={4}
        maxLength={REASON_LENGTH_MAX}
        required
        autofocus
        hint="Only those who run the marketplace read this. The seller does not learn who you are."
        problem={fieldProblem(error, 'reason')}
      />
      {isGuest && (
        <>
          <Field
            label="Your name (optional)"
            name="name"
            dir="auto"
            autocomplete="name"
            problem={fieldProblem(error, 'name')}
          />
          <Field
            label="Your email (optional)"
            name="email"
            {...emailInput}
            hint="Only to answer you. Both are deleted once the report is decided."
            problem={fieldProblem(error, 'email')}
          />
        </>
      )}
      <small class="muted">
        By sending it, you confirm that you believe it to be accurate and complete.
      </small>
      {problem && <Notice tone="bad">{problem}</Notice>}
      <WhyNot session={session} action="report items" />
      <Button type="submit" look="primary" isBusy={isBusy} isOff={isRestricted(session)}>
        Send the report
      </Button>
    </Form>
  )
}
