/** The layout of the cluster page, and its side: the story, the shoppers and the servers. */
import { Users } from 'lucide-preact'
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
import { durationText, groupOf } from './steps.ts'
import { groups, isConnected, liveMs, processes, story } from './timeline.ts'
import { StepLine } from './told.tsx'

export function ClusterPage() {
  const hasBegun = processes.value.length > 0
  return (
    <>
      <div class="stack tight">
        <Heading title="Why nothing happens when a machine dies">
          {canAct() && <Shoppers />}
        </Heading>
        <p class="muted">
          Each group keeps the same data on all its members. They apply the same writes in the same
          order, and a write counts once most of them have it on disk.
        </p>
      </div>
      {!isConnected.value && (
        <Notice tone="bad">
          The server of this page does not answer. The page goes on when it is back.
        </Notice>
      )}
      {hasBegun && (
        <>
          <Player />
          <div class="board">
            {groups.map((group) => (
              <GroupPanel key={group} group={group} />
            ))}
            <div class="stack side">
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
const waitingWritesMax = 2

/** Writes to both groups until it is switched off, and counts what a shopper would notice. */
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
  const told = story.value.filter(({ atMs }) => atMs <= liveMs.value).slice(-linesShownMax)
  return (
    <section class="card stack" aria-label="What happens">
      <h2>What happens</h2>
      <Guide isOpen={told.length === 0} />
      <div class="story" role="log" aria-label="Events, the latest first">
        <ol class="steps">
          {told.toReversed().map((step) => (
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

function Guide({ isOpen }: { readonly isOpen: boolean }) {
  if (!canAct()) {
    return (
      <small class="muted">
        {settings.hasControls
          ? 'To get buttons, open the whole address that npm start has printed, with its key.'
          : 'This page only watches.'}{' '}
        Failures, elections and view changes are explained here as they happen.
      </small>
    )
  }
  return (
    <details open={isOpen}>
      <summary>Things to try</summary>
      <ol class="guide">
        <li>Send a write to each group, and step through it.</li>
        <li>
          Switch on “Keep writing”, and kill the leader of the products group. Step back through the
          election.
        </li>
        <li>Kill any member of the customers group. Why must all the others wait for a moment?</li>
        <li>
          Cut the leader off. For a moment, two members believe that they lead. Why is that
          harmless?
        </li>
        <li>Slow down a follower, and then a member of the customers group. Compare the charts.</li>
        <li>Kill three members of one group. Then bring one back.</li>
      </ol>
    </details>
  )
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
