/** What stands above every page of the shop, and beside the buttons that a pause stops. */
import { useEffect, useMemo, useRef } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { isPaused } from '../../roles/api/api-problem.ts'
import { StandingBanner } from '../kit/account/standing.tsx'
import { Notice } from '../kit/components.tsx'
import { toast } from '../kit/frame.tsx'
import { paymentMode } from '../kit/payment-mode.tsx'
import { timeText } from '../kit/words.ts'
import { session } from './buyer.ts'
import { catalogRound, paused, shownAsOfMs, watchForPause } from './pause.ts'

/** Browsing does not notice an outage of a group that it does not need. So it asks now and then. */
const ASK_AGAIN_AFTER_MS = 30_000

export function Banner() {
  const { url } = useLocation()
  const askedAtMs = useRef(Number.NEGATIVE_INFINITY)
  useEffect(() => {
    if (performance.now() - askedAtMs.current < ASK_AGAIN_AFTER_MS) return
    askedAtMs.current = performance.now()
    watchForPause(0)
  }, [url])
  return (
    <>
      <PauseNote />
      <StandingBanner session={session} />
    </>
  )
}

const causes = {
  all: ['Ordering is paused.', 'Part of the marketplace is down, but you can look around.'],
  some: ['Ordering is paused for some items.', 'Part of the marketplace is down.'],
  none: ['The marketplace is slow to answer.', ''],
} as const

function PauseNote() {
  const [title, cause] = causes[paused.value ?? 'none']
  const asOfMs = shownAsOfMs.value
  const isOn = paused.value !== undefined
  useEffect(() => (isOn ? () => toast('You can order again.') : undefined), [isOn])
  // Screen readers announce changes only of a region that was there before.
  return (
    <div class="pause" aria-live="polite">
      {asOfMs !== undefined && (
        <Notice tone="warning">
          <strong>{title}</strong> {cause} Prices and stock are from {timeText(asOfMs)} or later.
          This note disappears by itself.
        </Notice>
      )}
    </div>
  )
}

export const isClosed = (): boolean => paymentMode.value === 'closed'

/** Stands where the way to the checkout would be. */
export function WhileClosed() {
  return (
    <p>
      <strong>You cannot check out at the moment,</strong> because this marketplace is not open for
      orders.
    </p>
  )
}

/** The error of a button, unless it tells of a pause that is over. */
export function useLasting(error: unknown): unknown {
  const round = useMemo(() => catalogRound.peek(), [error])
  return isPaused(error) && round !== catalogRound.value ? undefined : error
}

/** Whether nothing at all can be ordered. Otherwise a button that cannot work says so when pressed. */
export const isAllPaused = (): boolean => paused.value === 'all'

/** Stands beside a button that is off because of isAllPaused(). `action` follows "You can". */
export function WhilePaused({ action }: { readonly action: string }) {
  return isAllPaused() ? <p class="muted">You can {action} as soon as the pause is over.</p> : null
}
