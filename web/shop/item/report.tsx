/** Lets a buyer tell the operator that something is wrong with an item. */
import { Flag } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { REASON_LENGTH_MAX } from '../../../common/office/standing.ts'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { Button, Dialog, Form, Notice, TextArea } from '../../kit/components.tsx'
import { useAction } from '../../kit/loading.tsx'
import { fieldProblem, formProblem, hasCode } from '../../kit/words.ts'
import { buyer, session } from '../buyer.ts'

type Props = { readonly itemId: string }

export function Report({ itemId }: Props) {
  const [step, setStep] = useState<'offered' | 'asked' | 'sent'>('offered')
  const { run } = useAction()
  if (step === 'sent') {
    return <Notice tone="good">Thank you for your report. Somebody will look at this item.</Notice>
  }
  const ask = () => run(() => session.askForLogin().then(() => setStep('asked')))
  return (
    <div class="row">
      <Button look="link" icon={Flag} onClick={ask}>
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
  const send = (text: (name: string) => string) =>
    run(async () => {
      await session.require(() => buyer.reportItem(itemId, text('reason').trim()))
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
      {problem && <Notice tone="bad">{problem}</Notice>}
      <WhyNot session={session} action="report items" />
      <Button type="submit" look="primary" isBusy={isBusy} isOff={isRestricted(session)}>
        Send the report
      </Button>
    </Form>
  )
}
