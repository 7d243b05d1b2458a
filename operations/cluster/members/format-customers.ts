/**
 * Formats the state of the customers group for people: who is in the view, how far each member is,
 * what is wrong, and what happened last.
 */
import { type Column, formatTable } from '../../../platform/terminal/table.ts'
import type {
  SequencerMemberStatus,
  SequencerGroupStatus,
} from '../../../replication/operator/sequencer-status.ts'
import { formatDuration, formatList, numberColumn } from '../format.ts'
import { lacksMajority, salvageAdvice } from '../status/lost-majority.ts'

const defaultWidth = 80
const transitionsShown = 6

export function formatCustomers(view: SequencerGroupStatus, width = defaultWidth): string {
  const wrapAll = (lines: readonly string[]): string[] =>
    lines.flatMap((line) => wrap(shortViewIds(line), width))
  const table = formatTable(view.members, columnsOf(view), { width })
  const notes = view.members.flatMap((member) => notesOn(member, view))
  const blocks = [wrapAll(headlines(view)), [table], wrapAll(notes), history(view, width)]
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')
}

function headlines(view: SequencerGroupStatus): string[] {
  const { views, configured, quorum, writable, reason, epoch } = view
  const [main, ...others] = views
  const lines: string[] = []
  if (main === undefined) lines.push(`customers: no view; ${howToForm(view)}`)
  else {
    const { id, members, nextGlobalSequence, nextSequencer } = main
    const size = `${members.length} of ${configured}, ${quorum} needed`
    lines.push(`customers: view ${id} with ${formatList('member', members)} (${size})`)
    if (nextSequencer !== undefined) {
      lines.push(`Member ${nextSequencer} assigns the next number, ${nextGlobalSequence}.`)
    }
    if (others.length > 0) {
      const who = views.map(({ id, entered }) => `${formatList('member', entered)} in ${id}`)
      lines.push(`THE MEMBERS ARE IN DIFFERENT VIEWS: ${who.join('; ')}.`)
    }
  }
  if (epoch > 0) lines.push(`The members are those of epoch ${epoch}.`)
  if (view.changing) lines.push('A change of the members is in progress.')
  if (!writable) lines.push(`The group takes no writes: ${reason}`)
  if (lacksMajority(view)) lines.push(salvageAdvice)
  return lines
}

function howToForm({ configured, isFounded, quorum, members }: SequencerGroupStatus): string {
  const answers = members.some(({ problem }) => problem === '')
  if (isFounded || !answers) return `${quorum} of ${configured} members can form one`
  return `the group is new and forms once all ${configured} members run`
}

function columnsOf(view: SequencerGroupStatus): readonly Column<SequencerMemberStatus>[] {
  return [
    { title: 'member', value: ({ id }) => String(id) },
    { title: 'state', value: (member) => describeState(member, view) },
    numberColumn('received', ({ receivedUpTo }) => receivedUpTo),
    numberColumn('stable', ({ stableUpTo }) => stableUpTo),
    numberColumn('delivered', ({ deliveredUpTo }) => deliveredUpTo),
    numberColumn('applied', ({ appliedUpTo }) => appliedUpTo),
    { title: 'address', value: ({ address }) => address },
  ]
}

function describeState(member: SequencerMemberStatus, { views }: SequencerGroupStatus): string {
  const { role, outside, problem, condition, state, view } = member
  if (role === 'removed') return role
  if (problem !== '') return 'unreachable'
  if (role === 'outsider' || outside !== undefined) return 'outside'
  if (member.halt !== undefined) return 'halted'
  if (role === 'joining') return role
  switch (state) {
    case 'operational':
      return view === views[0]?.id ? 'in the view' : `in ${shortViewIds(view ?? 'a view')}`
    case 'rebuild':
      return 'disk lost'
    case 'gather':
      if (condition === 'empty') return 'new'
      return condition === 'lagging' || condition === 'leaving' ? condition : 'gather'
    case 'commit':
    case 'recovery':
    case 'starting':
      return state
    case undefined:
      return '-'
  }
}

function notesOn(member: SequencerMemberStatus, view: SequencerGroupStatus): string[] {
  const { id, role, outside, problem, notHeardBy, reason, transfer, isHeldBack } = member
  if (outside !== undefined) return [outside]
  if (role === 'removed') return []
  const notes: string[] = []
  if (problem !== '') notes.push(`Member ${id} does not answer: ${problem}.`)
  if (notHeardBy.length > 0) {
    const silences = notHeardBy.flatMap(({ forMs }) => (forMs === undefined ? [] : [forMs]))
    const others = formatList(
      'member',
      notHeardBy.map((other) => other.id),
    )
    const since =
      silences.length === 0 ? 'since they started' : `for ${formatDuration(Math.max(...silences))}`
    notes.push(`Member ${id} has not been heard by ${others} ${since}.`)
  }
  // The reason of the whole group is in the headlines.
  if (reason !== '' && reason !== view.reason) notes.push(`Member ${id}: ${reason}`)
  if (transfer !== undefined) notes.push(`Member ${id} is ${transfer}.`)
  if (isHeldBack) {
    notes.push(`Member ${id} has left and returned often, so the others wait before they admit it.`)
  }
  return notes
}

/** The recent state changes of one member in the view, and of all members outside it. */
function history({ members, views }: SequencerGroupStatus, width: number): string[] {
  const [main] = views
  const inside = members.filter(({ id }) => main?.entered.includes(id)).slice(0, 1)
  const outside = members.filter(
    ({ role, view }) => role !== 'removed' && (view === undefined || view !== main?.id),
  )
  return [...inside, ...outside].flatMap(({ id, transitions }) => {
    if (transitions.length === 0) return []
    const lines = transitions.slice(-transitionsShown).flatMap((transition) => {
      const { at, msAgo, from, to, reason } = transition
      const when = `  ${at.slice(11, 19)}  ${formatDuration(msAgo).padStart(7)} ago  `
      return wrap(`${when}${from} → ${to}: ${shortViewIds(reason)}`, width, when.length + 2)
    })
    return [`Recent state changes of member ${id} (UTC):`, ...lines]
  })
}

/** Number and representative are enough to tell views apart. */
function shortViewIds(text: string): string {
  return text.replaceAll(/\b(\d+\.\d+)\.\d{10,}/g, '$1')
}

/** Breaks lines at spaces, and indents all but the first. */
function wrap(text: string, width: number, indent = 2): string[] {
  const lines: string[] = []
  let rest = text
  while (rest.length > width) {
    const cut = rest.lastIndexOf(' ', width)
    if (cut <= indent) break
    lines.push(rest.slice(0, cut))
    rest = `${' '.repeat(indent)}${rest.slice(cut + 1)}`
  }
  return [...lines, rest]
}
