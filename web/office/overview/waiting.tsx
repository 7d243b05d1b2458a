/** What waits for an operator: the counts in the header, and the list on the first page. */
import { signal } from '@preact/signals'
import {
  Banknote,
  CircleCheck,
  CirclePause,
  Clock,
  CreditCard,
  Flag,
  HandCoins,
  Handshake,
  Lock,
  type LucideIcon,
  MailWarning,
  MailX,
  Scale,
  ShieldQuestionMark,
  Undo2,
  UserRoundCheck,
  VenetianMask,
} from 'lucide-preact'
import { useEffect } from 'preact/hooks'
import type { OverviewBody } from '../../../office/api/marketplace-bodies.ts'
import { moneyText } from '../../kit/market.ts'
import { counted, listed } from '../../kit/words.ts'
import { call } from '../office.ts'
import { Card } from '../parts/layout.tsx'
import { useRefresh, useView } from '../views.ts'

type Waiting = OverviewBody['waiting']

export const refreshEveryMs = 30_000

/** The office stops counting here. */
const COUNT_MAX = 1_000

const latest = signal<Waiting | undefined>(undefined)

export const countOf = (
  ...kinds: Exclude<keyof Waiting, 'pausedPartners' | 'payable' | 'lostAmount'>[]
): number => kinds.reduce((sum, kind) => sum + Number(latest.value?.[kind] ?? 0), 0)

/** Keeps the counts up to date for as long as it is rendered. */
export function WatchWaiting() {
  const view = useView('', () => call('GET /v1/overview', { days: 7 }))
  useRefresh(view, refreshEveryMs)
  useEffect(() => {
    latest.value = view.value?.waiting
  }, [view.value])
  return null
}

type Task = {
  readonly count: number
  /** Without it, `rest` says all. */
  readonly thing?: string
  readonly rest: string
  readonly hint: string
  readonly icon: LucideIcon
  readonly href: string
}

const tasksOf = (waiting: Waiting): Task[] => [
  {
    count: Number(waiting.payoutsLocked),
    rest: 'Payouts are locked',
    hint: 'A restore may have lost some. Enter them.',
    icon: Lock,
    href: '/payouts',
  },
  {
    count: waiting.lostPayments,
    thing: 'lost payment',
    rest: waiting.lostPayments > 0 ? `of ${moneyText(waiting.lostAmount)} to decide` : '',
    hint: 'A restore has lost the purchases. Keep or refund the money.',
    icon: HandCoins,
    href: '/sales?show=lost',
  },
  {
    count: waiting.paymentProblems ?? 0,
    thing: 'problem',
    rest: 'at Stripe',
    hint: 'Disputes have a deadline.',
    icon: CreditCard,
    href: '/sales?show=problems',
  },
  {
    count: Number(waiting.paymentProblems === null),
    rest: 'Stripe has not answered',
    hint: 'It may have disputes or failed refunds.',
    icon: CreditCard,
    href: '/sales?show=problems',
  },
  {
    count: waiting.lostDisputes,
    thing: 'lost dispute',
    rest: 'to decide',
    hint: 'A refund made at Stripe counts as one. Its money is held until you say who covers it.',
    icon: CreditCard,
    href: '/sales?show=waiting',
  },
  {
    count: waiting.failedRefunds,
    thing: 'refund',
    rest: 'to pay or hand back',
    hint: 'The buyer is owed money.',
    icon: Undo2,
    href: '/sales?show=waiting',
  },
  {
    count: waiting.claims,
    thing: 'return',
    rest: 'to decide',
    hint: 'The buyer has asked you, or has waited too long.',
    icon: Scale,
    href: '/sales?show=waiting',
  },
  {
    count: waiting.lateOrders,
    thing: 'order',
    rest: 'late',
    hint: 'Ask the seller, or refund what has not shipped.',
    icon: Clock,
    href: '/sales?show=waiting',
  },
  {
    count: waiting.reviews,
    thing: 'purchase',
    rest: 'to review',
    hint: 'The buyer waits, and the money is held.',
    icon: ShieldQuestionMark,
    href: '/sales?show=reviews',
  },
  {
    count: waiting.interruptedRuns,
    thing: 'run',
    rest: 'of payouts to finish',
    hint: 'It has no file for the bank until then.',
    icon: CirclePause,
    href: '/payouts',
  },
  {
    count: waiting.openPayouts,
    thing: 'payout',
    rest: 'open',
    hint: 'Send the file, or mark what the bank has done.',
    icon: Banknote,
    href: '/payouts',
  },
  {
    count: Number(waiting.payable.amount > 0 && !waiting.payoutsLocked),
    rest: `${moneyText(waiting.payable)} can be paid out`,
    hint: 'Pay sellers.',
    icon: Banknote,
    href: '/payouts',
  },
  {
    count: waiting.reports,
    thing: 'report',
    rest: 'about products',
    hint: 'Hide the product, or dismiss the report.',
    icon: Flag,
    href: '/items?show=reported',
  },
  {
    count: waiting.lookAlikes,
    thing: 'shop',
    rest: 'with a look-alike name',
    hint: 'Suspend the seller, or accept the name.',
    icon: VenetianMask,
    href: '/accounts?show=look-alikes',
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
    thing: 'email',
    rest: 'stuck',
    hint: 'Check the mail server.',
    icon: MailWarning,
    href: '/mail?show=due',
  },
  {
    count: waiting.mailsGivenUp,
    thing: 'email',
    rest: 'that failed',
    hint: 'The outbox says why.',
    icon: MailX,
    href: '/mail?show=outbox',
  },
]

export function WaitingCard({ waiting }: { readonly waiting: Waiting }) {
  const tasks = tasksOf(waiting).filter(({ count }) => count > 0)
  return (
    <Card title="To do">
      {tasks.length === 0 ? (
        <p class="all-done muted">
          <CircleCheck size={22} /> Nothing. Late orders, returns, unpaid refunds, purchases to
          review, payouts, reported products, look-alike names, new sellers and stuck email would
          show up here.
        </p>
      ) : (
        <ul class="tasks">
          {tasks.map(({ count, thing, rest, hint, icon: Icon, href }) => (
            <li key={hint}>
              <a href={href}>
                <Icon size={24} />
                <strong>
                  {count >= COUNT_MAX && 'At least '}
                  {thing && counted(count, thing)} {rest}
                </strong>{' '}
                <small class="muted">{hint}</small>
              </a>
            </li>
          ))}
        </ul>
      )}
      {waiting.unpaid > 0 && (
        <small class="muted">
          Buyers have yet to pay for{' '}
          <a href="/sales?show=unpaid">{counted(waiting.unpaid, 'purchase')}</a>. You need not do
          anything.
        </small>
      )}
    </Card>
  )
}
