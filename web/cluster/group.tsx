/** One database group: its drawing, its buttons, the way of a write, and how far each member is. */
import { Rewind } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { DatabaseGroup } from '../../operations/cluster/page/events.ts'
import { productGroupOf } from '../../common/product-groups.ts'
import { Badge, Button, Notice } from '../kit/components.tsx'
import { toast } from '../kit/frame.tsx'
import { useAction } from '../kit/loading.tsx'
import { sentence } from '../kit/words.ts'
import { Buttons, toastRefusal } from './buttons.tsx'
import { colourOf, groupView, type MemberView } from './member.ts'
import { Ring } from './ring.tsx'
import { canAct, sendWrite, settings } from './server.ts'
import { durationText, groupOf, runsRaft, type Step } from './story/steps.ts'
import { goLive, journeys, latestOf, momentMs, showStep, speed, steps, story } from './timeline.ts'
import { Sentence, StepLine } from './told.tsx'

const about = {
  products: {
    title: 'Products: Raft',
    idea: 'Items and stock. One elected leader numbers all writes. Each election begins a new “term”.',
    idle: 'All is quiet. The leader keeps sending “I am here”, a heartbeat, so that nobody starts an election.',
  },
  customers: {
    title: 'Customers: rotating sequencer',
    idea: 'Accounts and carts. Members number the writes in turns. The list of who takes turns is the “view”.',
    idle: 'All is quiet. The members keep telling each other how far they are, so a silent one is noticed.',
  },
}

function aboutGroup(group: DatabaseGroup): typeof about.products {
  if (group === 'customers') return about.customers
  if (group === 'products') return about.products
  return {
    ...about.products,
    title: `Products ${productGroupOf(group)}: Raft`,
    idea: 'The items and stock of other sellers. This group has its own leader, terms and log.',
  }
}

type Props = { readonly group: DatabaseGroup }

export function GroupPanel({ group }: Props) {
  const { title, idea } = aboutGroup(group)
  const hasProtocol = !settings.groupsWithoutProtocol.includes(group)
  return (
    <section class={`card stack group ${group}`} style={colourOf(group)} aria-label={title}>
      <div class="stack tight">
        <h2>{title}</h2>
        <small class="muted">{idea}</small>
      </div>
      {hasProtocol ? (
        <AtWork group={group} />
      ) : (
        <Notice tone="plain">
          Here this group keeps its data in your own PostgreSQL, so there is no protocol to draw.
        </Notice>
      )}
    </section>
  )
}

/** News stays under the drawing for this long. */
const captionMs = 12_000

/** Live, a write is too quick to follow. Only its end is shown, and only if nothing else happens. */
function stepShown(group: DatabaseGroup): Step | undefined {
  const nowMs = momentMs.value
  const isRecent = ({ process, atMs }: Step) =>
    groupOf(process) === group && atMs <= nowMs && atMs > nowMs - captionMs
  if (speed.value !== undefined) return steps.value.findLast(isRecent)
  return (
    story.value.findLast(isRecent) ??
    steps.value.findLast((step) => isRecent(step) && step.tone === 'good')
  )
}

function AtWork({ group }: Props) {
  const { members, chief, headline, tone } = groupView(group)
  const [chosen, choose] = useState<string>()
  // The turn moves on all the time, and a button must not change its meaning under the finger.
  const selected = chosen ?? (runsRaft(group) ? chief : undefined) ?? members[0]?.name
  const step = stepShown(group)
  const isFresh =
    step !== undefined && momentMs.value - step.atMs < (speed.value === undefined ? 600 : 100)
  return (
    <>
      <div class="row spread headline">
        <Badge tone={tone}>{headline}</Badge>
        {canAct() && <SendWrite group={group} />}
      </div>
      <Ring
        group={group}
        members={members}
        arrows={(isFresh && step.arrows) || []}
        selected={selected}
        onSelect={choose}
      />
      <p class={`caption ${step?.tone ?? ''}`}>
        {step ? (
          <Sentence step={step} />
        ) : tone === 'good' ? (
          aboutGroup(group).idle
        ) : (
          `${headline}.`
        )}
      </p>
      {canAct() && selected && <Buttons process={selected} onAct={() => choose(selected)} />}
      <LastWrite group={group} />
      <Positions members={members} />
    </>
  )
}

function SendWrite({ group }: Props) {
  const { isBusy, run } = useAction(toastRefusal)
  const send = () =>
    run(async () => {
      goLive()
      const failure = await sendWrite(group)
      if (failure !== null) toast(`The write has failed. ${sentence(failure)}`, 'bad')
    })
  return (
    <Button look="primary" isBusy={isBusy} onClick={send}>
      Send a write
    </Button>
  )
}

function LastWrite({ group }: Props) {
  const journey = journeys.value.findLast(
    ({ process, startMs }) => groupOf(process) === group && startMs <= momentMs.value,
  )
  const stepThrough = (first: Step | undefined): void => {
    if (first !== undefined) showStep(first)
    document.querySelector(`.${group} .headline`)?.scrollIntoView({ block: 'nearest' })
  }
  return (
    <div class="stack journey">
      <div class="row spread">
        <h3>
          {journey
            ? `A write, ${Math.round((momentMs.value - journey.startMs) / 1_000)} s ago`
            : 'The way of a write'}
        </h3>
        {journey && (
          <Button icon={Rewind} onClick={() => stepThrough(journey.steps[0])}>
            Step through it
          </Button>
        )}
      </div>
      {journey ? (
        <ol class="steps" aria-label="Steps of the write">
          {journey.steps.map((step) => (
            <StepLine
              key={step.text}
              step={step}
              when={durationText(step.atMs - journey.startMs)}
            />
          ))}
        </ol>
      ) : (
        <small class="muted">
          No write in the last minute. Whatever somebody does in the shop shows up here, too.
        </small>
      )}
    </div>
  )
}

function Positions({ members }: { readonly members: readonly MemberView[] }) {
  return (
    <div class="stack tight">
      <h3>How far each member is</h3>
      <table>
        <thead>
          <tr>
            <th aria-label="Member">No.</th>
            <th class="figure">On disk</th>
            <th class="figure">Committed</th>
            <th class="figure">Applied</th>
            <th class="figure">Waiting</th>
          </tr>
        </thead>
        <tbody>
          {members.map(({ name, look }) => {
            const load = latestOf(name, 'load')
            return (
              <tr key={name} class={look === 'down' ? 'muted' : ''}>
                <th scope="row">{name.replace(/^.*-/, '')}</th>
                {(['logged', 'committed', 'applied'] as const).map((stage) => (
                  <td key={stage} class="figure">
                    {latestOf(name, stage)?.index ?? '–'}
                  </td>
                ))}
                <td class="figure">
                  {look === 'down' ? '–' : `${load?.waitingCalls ?? 0} · ${load?.toApply ?? 0}`}
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
      <small class="muted">
        The last entry of the log at each stage. Waiting: calls without an answer · writes not yet
        applied. The log also has entries of the members’ own, which set their common clock.
      </small>
    </div>
  )
}
