/** Tells the view changes of the customers group. Each phase is told for its first member only. */
import { listed } from '../../kit/words.ts'
import type { Known } from './known.ts'
import type { EventOf, Told } from './steps.ts'

export function tellSequencer(event: EventOf<'standing'>, known: Known): Told | undefined {
  const { process } = event
  const step = { rule: 'recovery', tone: 'warning', arrows: known.arrowsToPeers(process) } as const
  switch (event.standing.state) {
    case 'gather':
      return tellLeaving(event, known)
    case 'commit': {
      const text = `${process} proposes a new view, and each member promises to do nothing more in the old one.`
      return known.once(`commit ${known.view}`, { ...step, text })
    }
    case 'recovery': {
      const text =
        'The new view continues from the longest log of its members, so no write that was answered is lost.'
      return known.once(`recovery ${known.view}`, { ...step, text })
    }
    case 'rebuild': {
      const text = `${process} has lost its disk, and fetches the data of the others before it counts again.`
      return known.once(`rebuild ${process} ${known.view}`, { text, rule: 'rebuild' })
    }
    default:
      return tellNewView(event, known)
  }
}

function tellLeaving({ process, standing }: EventOf<'standing'>, known: Known): Told | undefined {
  // Only a member of the present view ends it. Others are late, or on their way back.
  if (known.standings.get(process)?.termOrView !== known.view) return undefined
  if (known.conditions.get(process) === 'cutOff') {
    const text = `${process} hears nobody and leaves its view; alone it is not a majority, so it refuses to work.`
    return { text, rule: 'noView', tone: 'warning' }
  }
  const reason = (standing.reason ?? '')
    .replace(/member (\d+)/g, 'customers-$1')
    .replace(/(view \d+)\.\d+\.\d+/g, '$1')
  const text = `A view change begins: ${process} leaves view ${known.view} because ${reason}, and each member reports whom it can hear.`
  return known.once(`gather ${known.view}`, {
    text,
    rule: 'gather',
    tone: 'warning',
    arrows: known.arrowsToPeers(process),
  })
}

function tellNewView(event: EventOf<'standing'>, known: Known): Told | undefined {
  const { termOrView: number = 0, view = [] } = event.standing
  if (number <= known.view) return undefined
  const late = known
    .reachablePeersOf(event.process)
    .filter((name) => !view.some((id) => name === `customers-${id}`))
  const later =
    late.length === 0
      ? ''
      : `; ${listed(late)} ${late.length === 1 ? 'was' : 'were'} not ready in time, and will join in the next`
  const text = `The view change is over${known.writesGoOn(event)}: members ${listed(view.map(String))} take turns in view ${number}${later}.`
  return { text, rule: 'viewChange', tone: 'good' }
}
