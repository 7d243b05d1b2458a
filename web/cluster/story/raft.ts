/** Tells the elections of a products group. */
import type { Known } from './known.ts'
import { type EventOf, groupOf, type Told } from './steps.ts'

export function tellRaft(event: EventOf<'standing'>, known: Known): Told | undefined {
  const { process } = event
  const { state, termOrView: term } = event.standing
  const step = { rule: 'election', tone: 'warning', arrows: known.arrowsToPeers(process) } as const
  switch (state) {
    case 'preCandidate': {
      const isAlone = known.conditions.get(process) === 'cutOff'
      const outcome = isAlone ? '; nobody answers, so it starts no election' : ''
      const text = `${process} hears no leader, and asks whether the others would vote for it${outcome}.`
      return known.once(`ask ${process} ${term} ${isAlone}`, { ...step, text })
    }
    case 'candidate': {
      const text = `${process} starts an election: it opens term ${term}, votes for itself, and asks for votes.`
      return known.once(`campaign ${process} ${term}`, { ...step, text })
    }
    case 'leader': {
      const text = `The election is over: ${process} has a majority of the votes and leads in term ${term}${known.writesGoOn(event)}.`
      return known.once(`lead ${groupOf(process)} ${term}`, { ...step, text, tone: 'good' })
    }
    default:
      return tellSteppingDown(event, known)
  }
}

function tellSteppingDown(
  { process, standing }: EventOf<'standing'>,
  known: Known,
): Told | undefined {
  const before = known.standings.get(process)
  if (before?.state !== 'leader') return undefined
  const term = standing.termOrView
  const why =
    term === before.termOrView
      ? 'no majority has answered it for a while'
      : `the others have gone on to term ${term}`
  const text = `${process} steps down because ${why}; without a majority it could commit nothing.`
  return { text, rule: 'stepDown', tone: 'warning' }
}

export function tellRaftMessage(
  { process, to, name }: EventOf<'sent'>,
  known: Known,
): Told | undefined {
  const receiver = `${groupOf(process)}-${to}`
  const arrows = [[process, receiver]] as const
  const term = known.standings.get(process)?.termOrView ?? 0
  if (name === 'installSnapshot') {
    const text = `${receiver} needs writes that the leader no longer keeps, so it fetches a copy of a whole database.`
    return known.once(`snapshot ${receiver} ${term}`, { text, rule: 'snapshot', arrows })
  }
  // A vote that comes after the election is won changes nothing.
  if (term <= known.termWithLeader(process)) return undefined
  const text = `${process} gives its only vote in term ${term} to ${receiver}, whose log is at least as up to date as its own.`
  return known.once(`vote ${process} ${term}`, { text, rule: 'election', arrows })
}
