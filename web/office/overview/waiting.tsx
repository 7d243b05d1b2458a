/** What waits for an operator: the counts in the header, and the list on the first page. */
import { signal } from '@preact/signals'
import {
  CircleCheck,
  Flag,
  Handshake,
  type LucideIcon,
  MailWarning,
  MailX,
  ShieldQuestionMark,
  UserRoundCheck,
} from 'lucide-preact'
import { useEffect } from 'preact/hooks'
import type { OverviewBody } from '../../../office/api/marketplace-bodies.ts'
import { counted, listed } from '../../kit/words.ts'
import { office } from '../office.ts'
import { Card } from '../parts/layout.tsx'
import { useRefresh, useView } from '../views.ts'

type Waiting = OverviewBody['waiting']

export const refreshEveryMs = 30_000

/** The office stops counting here. */
const COUNT_MAX = 1_000

const latest = signal<Waiting | undefined>(undefined)

export const countOf = (kind: Exclude<keyof Waiting, 'pausedPartners'>): number =>
  latest.value?.[kind] ?? 0

/** Keeps the counts up to date for as long as it is rendered. */
export function WatchWaiting() {
  const view = useView('', () => office.overview({ days: 7 }))
  useRefresh(view, refreshEveryMs)
  useEffect(() => {
    latest.value = view.value?.waiting
  }, [view.value])
  return null
}

type Task = {
  readonly count: number
  readonly thing: string
  readonly rest: string
  readonly hint: string
  readonly icon: LucideIcon
  readonly href: string
}

const tasksOf = (waiting: Waiting): Task[] => [
  {
    count: waiting.reviews,
    thing: 'purchase',
    rest: 'to review',
    hint: 'The buyer waits, and the money is held.',
    icon: ShieldQuestionMark,
    href: '/sales?show=reviews',
  },
  {
    count: waiting.reports,
    thing: 'report',
    rest: 'about items',
    hint: 'Hide the item, or dismiss the report.',
    icon: Flag,
    href: '/items?show=reported',
  },
  {
    count: waiting.unapprovedSellers,
    thing: 'seller',
    rest: 'to approve',
    hint: 'They can offer nothing until then.',
    icon: UserRoundCheck,
    href: '/accounts?show=waiting',
  },
  {
    count: waiting.pausedPartners.length,
    thing: 'partner',
    rest: 'paused',
    hint: `No trade with ${listed(waiting.pausedPartners)} since the restore.`,
    icon: Handshake,
    href: '/partners',
  },
  {
    count: waiting.mailsStuck,
    thing: 'mail',
    rest: 'stuck',
    hint: 'Check the mail server.',
    icon: MailWarning,
    href: '/mail?show=due',
  },
  {
    count: waiting.mailsGivenUp,
    thing: 'mail',
    rest: 'given up',
    hint: 'The outbox says why.',
    icon: MailX,
    href: '/mail?show=outbox',
  },
]

export function WaitingCard({ waiting }: { readonly waiting: Waiting }) {
  const tasks = tasksOf(waiting).filter(({ count }) => count > 0)
  return (
    <Card title="Waiting for you">
      {tasks.length === 0 ? (
        <p class="all-done muted">
          <CircleCheck size={22} /> Nothing. Purchases to review, reported items, new sellers and
          stuck mail would show up here.
        </p>
      ) : (
        <ul class="tasks">
          {tasks.map(({ count, thing, rest, hint, icon: Icon, href }) => (
            <li key={href}>
              <a href={href}>
                <Icon size={24} />
                <strong>
                  {count >= COUNT_MAX && 'At least '}
                  {counted(count, thing)} {rest}
                </strong>{' '}
                <small class="muted">{hint}</small>
              </a>
            </li>
          ))}
        </ul>
      )}
    </Card>
  )
}
