/** Things to try, one at a time. Together they show what both protocols do, and why. */
import { ChevronLeft, ChevronRight } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { Button, Notice } from '../kit/components.tsx'
import { canAct, settings } from './server.ts'

const stops = [
  'Send a write to each group. Then press “Step through it” below the drawing, and “Next step” in the bar.',
  'Switch on “Keep writing”, and kill the leader of the products group. No write fails. To see why, press “Replay”, then “Next step”.',
  'Bring it back, and kill a follower. Nobody waits, because three of five are enough.',
  'Kill any member of the customers group. Here all must wait for a moment, because its turn will come. Replay that, too.',
  'Pause the leader, and bring it back after the election. It wakes up believing that it leads, but nobody follows it.',
  'Bring all back. Slow down a follower, and then a member of the customers group. Compare the milliseconds per write.',
  'Cut off three members of one group. The other two refuse to work, because the three might go on without them. Bring one back.',
]

export function Tour() {
  const [at, setAt] = useState(0)
  if (!canAct()) {
    const why = settings.hasControls
      ? 'To get buttons, open the whole address that npm start has printed, with its key.'
      : 'This page only watches.'
    return <Notice tone="plain">{why} Failures are explained here as they happen.</Notice>
  }
  return (
    <section class="tour" aria-label="Things to try">
      <p aria-live="polite">
        <strong>
          Try this ({at + 1} of {stops.length}):
        </strong>{' '}
        {stops[at]}
      </p>
      <Button
        look="quiet"
        icon={ChevronLeft}
        label="The thing before"
        isOff={at === 0}
        onClick={() => setAt(at - 1)}
      />
      <Button
        icon={ChevronRight}
        label="The next thing to try"
        isOff={at === stops.length - 1}
        onClick={() => setAt(at + 1)}
      />
    </section>
  )
}
