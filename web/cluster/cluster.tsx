/** The layout of the cluster page, and its side: the story, the shoppers and the servers. */
import { ChevronLeft, ChevronRight, Rewind, Users } from 'lucide-preact'
import { useEffect, useState } from 'preact/hooks'
import { Button, Notice } from '../kit/components.tsx'
import { Heading } from '../kit/frame.tsx'
import { counted } from '../kit/words.ts'
import { Buttons, toastRefusal } from './buttons.tsx'
import { Charts } from './charts.tsx'
import { GroupPanel } from './group.tsx'
import { conditionOf, conditionTexts } from './member.ts'
import { Player } from './player.tsx'
import { canAct, sendWrite, settings, tally } from './server.ts'
import { durationText, groupOf } from './story/steps.ts'
import { firstMs, groups, isConnected, liveMs, processes, showStep, story } from './timeline.ts'
import { StepLine } from './told.tsx'

const stops = [
  'Send a write to each group. Then press “Step through it” below the drawing, and “Next step” in the bar.',
  'Switch on “Keep writing”, and kill the leader of the products group. No write fails. To see why, press “Replay”, then “Next step”.',
  'Bring it back, and kill a follower. Nobody waits, because three of five are enough.',
  'Kill any member of the customers group. Here all must wait for a moment, because its turn will come. Replay that, too.',
  'Pause the leader, and bring it back after the election. It wakes up believing that it leads, but nobody follows it.',
  'Bring all back. Slow down a follower, and then a member of the customers group. Compare the milliseconds per write.',
  'Cut off three members of one group. The other two refuse to work, because the three might go on without them. Bring one back.',
]

export function ClusterPage() {
  const hasBegun = processes.value.length > 0
  return (
    <>
      <div class="stack tight">
        <Heading title="Why nothing happens when a machine dies">
          {canAct() && <Shoppers />}
        </Heading>
        <p class="muted">
          All members of a group keep the same numbered list of writes, the log. A write is
          committed once most of them have it on disk.
        </p>
      </div>
      {!isConnected.value && (
        <Notice tone="bad">
          The server of this page does not answer. The page goes on when it is back.
        </Notice>
      )}
      {hasBegun && (
        <>
          <Tour />
          <Player />
          <div class="board">
            <div class="groups">
              {groups.map((group) => (
                <GroupPanel key={group} group={group} />
              ))}
            </div>
            <div class="stack">
              <Story />
              <Charts />
              <Servers />
            </div>
          </div>
        </>
      )}
    </>
  )
}

const writeEveryMs = 300
/** While a group takes no writes, they must not use up the few connections of a browser. */
const waitingWritesMax = groups.length > 2 ? 1 : 2

/** Writes to all groups until it is switched off, and counts what a shopper would notice. */
function Shoppers() {
  const [isOn, setOn] = useState(false)
  useEffect(() => {
    const timers = (isOn ? groups : []).map((group) => {
      let waiting = 0
      return setInterval(async () => {
        if (waiting >= waitingWritesMax) return
        waiting += 1
        await sendWrite(group).catch((error) => {
          setOn(false)
          toastRefusal(error)
        })
        waiting -= 1
      }, writeEveryMs)
    })
    return () => timers.forEach(clearInterval)
  }, [isOn])
  const { answered, failed, slowestMs } = tally.value
  return (
    <div class="row">
      {answered + failed > 0 && (
        <small class="tally">
          {counted(answered, 'write')} answered,{' '}
          <strong class={failed > 0 ? 'bad-text' : ''}>{failed} failed</strong>, slowest{' '}
          {durationText(slowestMs)}
        </small>
      )}
      <Button icon={Users} aria-pressed={isOn} onClick={() => setOn(!isOn)}>
        Keep writing
      </Button>
    </div>
  )
}

const linesShownMax = 60

function Story() {
  const shown = story.value.filter(({ atMs }) => atMs <= liveMs.value).slice(-linesShownMax)
  const failure = shown.findLast(({ tone, atMs }) => tone === 'bad' && atMs >= firstMs.value)
  return (
    <section class="card stack" aria-label="What happens">
      <div class="row spread replay">
        <h2>What happens</h2>
        <Button
          icon={Rewind}
          isOff={failure === undefined}
          onClick={() => failure && showStep(failure)}
        >
          Replay
        </Button>
      </div>
      <small class="muted">
        {shown.length === 0
          ? 'Nothing has failed yet.'
          : 'The latest comes first. Click a time to go there.'}
      </small>
      <div class="story" role="log" aria-label="Events, the latest first">
        <ol class="steps">
          {shown.toReversed().map((step) => (
            <StepLine key={`${step.atMs} ${step.text}`} step={step} when={clockText(step.atMs)} />
          ))}
        </ol>
      </div>
      <ul class="legend">
        <li class="write">a write on its way</li>
        <li class="ballot">a vote or view change</li>
        <li class="beat">a heartbeat or read</li>
      </ul>
    </section>
  )
}

const clockTimes = new Map<number, string>()

/** Made once for each moment. Otherwise it would flicker, and screen readers would repeat it. */
function clockText(atMs: number): string {
  const text =
    clockTimes.get(atMs) ??
    new Date(Date.now() - (liveMs.peek() - atMs)).toLocaleTimeString('en-GB')
  if (clockTimes.size > 100 * linesShownMax) clockTimes.clear()
  clockTimes.set(atMs, text)
  return text
}

function Servers() {
  const [selected, select] = useState<string>()
  const servers = processes.value.filter((name) => groupOf(name) === undefined)
  return (
    <section class="card stack" aria-label="Servers">
      <div class="stack tight">
        <h2>Servers</h2>
        <small class="muted">
          Those for sellers and buyers keep nothing. Any of them takes any request.
        </small>
      </div>
      <div class="server-list">
        {servers.map((name) => (
          <button
            key={name}
            type="button"
            class={`server ${conditionOf(name)}`}
            aria-pressed={name === selected}
            onClick={() => select(name)}
          >
            {name} <span>{conditionTexts[conditionOf(name)]}</span>
          </button>
        ))}
      </div>
      {canAct() && selected && <Buttons process={selected} />}
    </section>
  )
}

/** Things to try, one at a time. Together they show what both protocols do, and why. */
function Tour() {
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
