/** A group as a drawing: its members in a ring, and the messages between them. */
import { Crown, Database, Pause, Server, Snail, Unplug, X } from 'lucide-preact'
import { type DatabaseGroup, slowDelayMs } from '../../operations/cluster/page/events.ts'
import { conditionOf, conditionTexts, type MemberView } from './member.ts'
import { type Arrow, groupOf, isReachable, receiversOf, runsRaft } from './story/steps.ts'
import { events, membersOf, shownMs, speed } from './timeline.ts'

type Point = { readonly x: number; readonly y: number }
type Places = ReadonlyMap<string, Point>

/** In hundredths of the drawing, which is square. */
function placesOf(names: readonly string[]): Places {
  const places = names.map((name, place) => {
    const angle = (2 * Math.PI * place) / names.length
    return [name, { x: 50 + 37 * Math.sin(angle), y: 50 - 37 * Math.cos(angle) }] as const
  })
  return new Map([...places, ['servers', { x: 50, y: 50 }]])
}

const between = (from: Point, to: Point, share: number): Point => ({
  x: from.x + (to.x - from.x) * share,
  y: from.y + (to.y - from.y) * share,
})

const icons = { up: Database, silent: X, killed: X, paused: Pause, cutOff: Unplug, slow: Snail }

type Props = {
  readonly group: DatabaseGroup
  readonly members: readonly MemberView[]
  /** Of the step that is being explained. */
  readonly arrows: readonly Arrow[]
  readonly selected: string | undefined
  readonly onSelect: (name: string) => void
}

export function Ring({ group, members, arrows, selected, onSelect }: Props) {
  const places = placesOf(members.map(({ name }) => name))
  const at = (name: string) => ({ left: `${places.get(name)?.x}%`, top: `${places.get(name)?.y}%` })
  return (
    <div class="ring">
      <svg viewBox="0 0 100 100" aria-hidden="true">
        <marker
          id={`head-${group}`}
          viewBox="0 0 6 6"
          refX="4"
          refY="3"
          markerWidth="4"
          markerHeight="4"
          orient="auto"
        >
          <path d="M0 0 6 3 0 6z" />
        </marker>
        <circle class="track" cx="50" cy="50" r="37" />
        {arrows.map((arrow) => (
          <ArrowLine
            key={arrow.join()}
            arrow={arrow}
            places={places}
            head={`url(#head-${group})`}
          />
        ))}
        <Messages group={group} places={places} />
      </svg>
      <span class="servers" style={at('servers')}>
        <Server size={16} /> servers
      </span>
      {members.map(({ name, condition, role, look }) => {
        const Icon =
          look === 'chief' && runsRaft(group) && condition === 'up' ? Crown : icons[condition]
        const isDisturbed = condition === 'cutOff' || condition === 'slow'
        return (
          <button
            key={name}
            type="button"
            class={`member ${look} ${condition}`}
            style={at(name)}
            aria-pressed={name === selected}
            onClick={() => onSelect(name)}
          >
            <span class="unseen">{group}-</span>
            <strong>
              {name.slice(group.length + 1)} <Icon size={16} />
            </strong>{' '}
            <span>{role}</span> {isDisturbed && <span>{conditionTexts[condition]}</span>}
          </button>
        )
      })}
    </div>
  )
}

function ArrowLine({
  arrow,
  places,
  head,
}: {
  readonly arrow: Arrow
  readonly places: Places
  readonly head: string
}) {
  const [from, to] = arrow.map((name) => places.get(name))
  if (from === undefined || to === undefined) return null
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const [start, end] = [between(from, to, 11 / length), between(to, from, 12.5 / length)]
  return <line class="arrow" x1={start.x} y1={start.y} x2={end.x} y2={end.y} marker-end={head} />
}

const kindsOfMessages: Readonly<Record<string, 'write' | 'ballot'>> = Object.fromEntries([
  ...['append', 'appendAccepted', 'forward', 'commitAdvanced', 'request', 'sequence'].map(
    (name) => [name, 'write'],
  ),
  ...['preVote', 'preVoteReply', 'vote', 'voteReply', 'timeoutNow'].map((name) => [name, 'ballot']),
  ...['join', 'propose', 'promise', 'recover', 'recovered'].map((name) => [name, 'ballot']),
])

/** A message takes less than a millisecond. It is drawn for this long from the moment it was sent. */
const flightMs = 400
const dotsMax = 120

function Messages({ group, places }: { readonly group: DatabaseGroup; readonly places: Places }) {
  const nowMs = shownMs.value
  const spanMs = flightMs * (speed.value ?? 1)
  const all = events.value
  const dots = []
  let place = spanMs === 0 ? -1 : all.findLastIndex(({ atMs }) => atMs <= nowMs)
  for (; dots.length < dotsMax; place -= 1) {
    const event = all[place]
    if (event === undefined || event.atMs < nowMs - spanMs - slowDelayMs) break
    if (groupOf(event.process) !== group) continue
    const { process } = event
    if (event.kind !== 'sent' && event.kind !== 'write') continue
    const kind = event.kind === 'sent' ? (kindsOfMessages[event.name] ?? 'beat') : 'write'
    for (const receiver of event.kind === 'sent'
      ? receiversOf(event, membersOf(group))
      : ['servers']) {
      const [from, to] = [places.get(process), places.get(receiver)]
      const isSlow = conditionOf(process) === 'slow' || conditionOf(receiver) === 'slow'
      const share = (nowMs - event.atMs) / (spanMs + (isSlow ? slowDelayMs : 0))
      // What is lost gets only a part of the way.
      const reach =
        conditionOf(process) === 'cutOff' ? 0.35 : isReachable(conditionOf(receiver)) ? 1 : 0.6
      if (from === undefined || to === undefined || share > reach) continue
      const { x, y } = between(from, to, share)
      dots.push(<circle class={kind} cx={x} cy={y} r={kind === 'beat' ? 0.7 : 1.5} />)
    }
  }
  return <g class="messages">{dots}</g>
}
