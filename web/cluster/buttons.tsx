/** What one can do to a process. */
import type { Action, Condition } from '../../operations/cluster/page/events.ts'
import { Button } from '../kit/components.tsx'
import { toast } from '../kit/frame.tsx'
import { useAction } from '../kit/loading.tsx'
import { sentence } from '../kit/words.ts'
import { act } from './server.ts'
import { groupOf } from './story/steps.ts'
import { events, goLive } from './timeline.ts'

type Offer = {
  readonly text: string
  readonly when: readonly Condition[]
}

const offers: Readonly<Record<Action, Offer>> = {
  kill: { text: 'Kill', when: ['up', 'slow', 'cutOff', 'paused', 'silent'] },
  pause: { text: 'Pause', when: ['up', 'slow', 'cutOff'] },
  cutOff: { text: 'Cut off', when: ['up', 'slow'] },
  slowDown: { text: 'Slow down', when: ['up', 'cutOff'] },
  bringBack: { text: 'Bring back', when: ['slow', 'cutOff', 'paused', 'killed'] },
}

export const toastRefusal = (error: unknown): void =>
  toast(sentence((error as Error).message), 'bad')

/** They act now, whichever moment the page shows. So they bring it back to now. */
export function Buttons({
  process,
  onAct,
}: {
  readonly process: string
  readonly onAct?: () => void
}) {
  const { isBusy, run } = useAction(toastRefusal)
  const last = events.value.findLast(
    (event) => event.kind === 'condition' && event.process === process,
  )
  const condition = last?.kind === 'condition' ? last.condition : 'up'
  const actions: readonly Action[] = groupOf(process)
    ? ['kill', 'pause', 'cutOff', 'slowDown', 'bringBack']
    : ['kill', 'pause', 'bringBack']
  const press = (action: Action) => {
    onAct?.()
    goLive()
    return run(() => act(process, action))
  }
  return (
    <fieldset class="buttons">
      <legend>
        What shall happen to <strong>{process}</strong>?
      </legend>
      {actions.map((action) => {
        const { text, when } = offers[action]
        return (
          <Button
            key={action}
            look={action === 'kill' ? 'danger' : 'plain'}
            isOff={isBusy || !when.includes(condition)}
            onClick={() => press(action)}
          >
            {text}
          </Button>
        )
      })}
    </fieldset>
  )
}
