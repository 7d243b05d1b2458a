/** The buyer's vote on an item that was bought. */
import { signal } from '@preact/signals'
import { ThumbsDown, ThumbsUp } from 'lucide-preact'
import { isRestricted, whyNot } from '../../kit/account/standing.tsx'
import { Button } from '../../kit/components.tsx'
import { toastProblem } from '../../kit/frame.tsx'
import { useAction, useLoad } from '../../kit/loading.tsx'
import { buyer, session } from '../buyer.ts'
import { noteChange } from '../catalog.ts'

/** An item may be in several purchases, and they all show its one vote. */
const votesCast = signal(0)

/** `isEarly`: no unit has left the seller yet. */
type Props = { readonly itemId: string; readonly isEarly?: boolean }

export function Vote({ itemId, isEarly }: Props) {
  const { value: vote, isBusy: isLoading } = useLoad(`${itemId} ${votesCast.value}`, () =>
    session.call(() => buyer.ownVote(itemId)),
  )
  const { isBusy, run } = useAction(toastProblem)
  const cast = (wanted: 'up' | 'down') =>
    run(async () => {
      await session
        .require(() => buyer.giveFeedback(itemId, wanted))
        .finally(() => {
          noteChange()
          votesCast.value += 1
        })
    })
  const button = (own: 'up' | 'down') => ({
    'aria-pressed': vote === own,
    isOff: isBusy || isLoading || Boolean(vote) || isRestricted(session),
    onClick: () => cast(own),
  })
  const invitation = isEarly
    ? 'You can rate it once. You may want to wait until it arrives.'
    : 'How is it? You can rate it once.'
  return (
    <div class="row below">
      <Button icon={ThumbsUp} label="Thumbs up" {...button('up')} />
      <Button icon={ThumbsDown} label="Thumbs down" {...button('down')} />
      <small class="muted" aria-live="polite">
        {vote
          ? `You gave it a thumbs ${vote}.`
          : vote === null && (whyNot(session, 'rate items') ?? invitation)}
      </small>
    </div>
  )
}
