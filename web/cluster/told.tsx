/** A step as the page shows it: when it happened, its sentence, and the link to its rule. */
import { rules, type Step } from './story/steps.ts'
import { firstMs, momentMs, showStep, speed } from './timeline.ts'

export function Sentence({ step: { text, rule } }: { readonly step: Step }) {
  return (
    <span>
      {text}{' '}
      {rule && (
        <a href={`/docs/${rules[rule]}`} target="_blank" rel="noreferrer">
          Why?
        </a>
      )}
    </span>
  )
}

/** `when` is also the button that shows this moment. */
export function StepLine({ step, when }: { readonly step: Step; readonly when: string }) {
  const isShown = speed.value === 0 && momentMs.value === step.atMs
  return (
    <li class={`step ${step.tone ?? ''}`} aria-current={isShown && 'step'}>
      <button
        type="button"
        class="figure"
        title="Show this moment"
        disabled={step.atMs < firstMs.value}
        onClick={() => showStep(step)}
      >
        {when}
      </button>
      <Sentence step={step} />
    </li>
  )
}
