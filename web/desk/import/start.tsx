/** The button that starts an import. It says what will happen, and then how far that is. */
import { hasOpenDoubts, type Outcome } from '../../../seller/import/run.ts'
import { recognised } from '../../../seller/import/summary.ts'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { Button, Notice } from '../../kit/components.tsx'
import { useAction } from '../../kit/loading.tsx'
import { capitalized, counted, listed, problemText } from '../../kit/words.ts'
import { session } from '../seller.ts'
import { galleriesToLoad } from './pictures/choice.tsx'
import { type Prepared, progress } from './run.ts'

type Props = {
  readonly prepared: Prepared
  readonly outcome: Outcome
  /** The file is being read again. */
  readonly isOld: boolean
  /** What the seller has to do first. */
  readonly obstacle: string | undefined
  readonly hasNewAnswers: boolean
  /** The answers are saved as they are now. */
  readonly isKept: boolean
  readonly onStart: () => Promise<void>
  readonly onKeep: () => void
}

export function Start(props: Props) {
  const { prepared, outcome, isOld, obstacle, hasNewAnswers, isKept, onStart, onKeep } = props
  const { isBusy, error, run } = useAction()
  const { existing, invalid, notes } = outcome
  const steps = stepsOf(prepared, outcome)
  const leftOut = new Set(notes.flatMap(({ kind, line }) => (kind === 'left out' ? line : [])))
  const label = capitalized(listed(steps)) || whyIdle(outcome)
  return (
    <>
      <div class="row spread start">
        <p role="status" tabIndex={-1}>
          {recognised(outcome)}.{existing > 0 && ` You have ${existing.toLocaleString()} already.`}
          {invalid > 0 && ` ${counted(invalid, 'line')} with a problem will be left out.`}
          {leftOut.size > 0 && ` Not for sale, and left out: ${counted(leftOut.size, 'line')}.`}
        </p>
        <div class="row">
          {steps.length === 0 && hasNewAnswers && (
            <Button isOff={isOld || isKept} onClick={onKeep}>
              {isKept ? 'Saved for the next file' : 'Save my answers for the next file'}
            </Button>
          )}
          <Button
            look="primary"
            isBusy={isBusy}
            isOff={isOld || obstacle !== undefined || steps.length === 0 || isRestricted(session)}
            onClick={() => run(onStart)}
          >
            {isBusy ? progress.value : (obstacle ?? (error ? 'Continue' : label))}
          </Button>
        </div>
      </div>
      <WhyNot session={session} action="import products" />
      {error !== undefined && (
        <Notice tone="bad">
          Stopped after {progress.value}. {problemText(error)}
        </Notice>
      )}
    </>
  )
}

/** For the button of an import that would change nothing. */
function whyIdle(outcome: Outcome): string {
  if (outcome.differences.length > 0 || outcome.cleared > 0) return 'Choose what to do'
  return hasOpenDoubts(outcome) ? 'See the warning above' : 'Nothing to do'
}

function stepsOf(prepared: Prepared, { created, drafts, updated }: Outcome): string[] {
  const { edits, galleries } = prepared.plan
  return [
    created > drafts && `add ${counted(created - drafts, 'product')}`,
    drafts > 0 && `save ${counted(drafts, 'draft')}`,
    updated > 0 && `update ${counted(updated, 'product')}`,
    updated === 0 && edits.length > 0 && 'confirm the stock',
    galleriesToLoad(galleries, prepared).length > 0 && 'load the pictures',
  ].filter((step) => step !== false)
}
