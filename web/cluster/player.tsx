/** Stops the time of the page, slows it down, and steps through what has happened. */
import { Radio, StepBack, StepForward } from 'lucide-preact'
import { Button, Choice } from '../kit/components.tsx'
import {
  firstMs,
  goLive,
  liveMs,
  momentMs,
  neighbourStep,
  play,
  shownMs,
  showStep,
  speed,
} from './timeline.ts'

const speeds = [
  ['0', 'Stop'],
  ['0.01', '1/100'],
  ['0.1', '1/10'],
  ['1', '1×'],
] as const

export function Player() {
  const isLive = speed.value === undefined
  const agoMs = isLive ? 0 : Math.round(liveMs.value - momentMs.value)
  const ago = isLive ? 'now' : `${(agoMs / 1_000).toFixed(1)} s ago`
  const stepTo = (direction: 'before' | 'after') => {
    const step = neighbourStep(direction)
    return { isOff: step === undefined, onClick: () => step && showStep(step) }
  }
  return (
    <section class="card player" aria-label="Time">
      <Button icon={Radio} aria-pressed={isLive} onClick={goLive}>
        Live
      </Button>
      <Button icon={StepBack} aria-label="Step back" {...stepTo('before')}>
        <span class="link-text">Step back</span>
      </Button>
      <Button icon={StepForward} aria-label="Next step" {...stepTo('after')}>
        <span class="link-text">Next step</span>
      </Button>
      <Choice
        label="Speed"
        value={String(speed.value ?? 1)}
        options={speeds}
        onChange={(value) => play(shownMs.peek(), Number(value))}
      />
      <div class="scrubber">
        <input
          type="range"
          aria-label="The moment that is shown"
          aria-valuetext={ago}
          min={-Math.ceil(Math.max(0, liveMs.value - firstMs.value) / 100)}
          max={0}
          value={-Math.round(agoMs / 100)}
          onInput={(event) => play(liveMs.value + 100 * Number(event.currentTarget.value), 0)}
        />
        <small class="figure muted">{ago}</small>
      </div>
    </section>
  )
}
