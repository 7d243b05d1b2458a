/** What the office's pages are laid out with: tabs, lists, cards and facts. */
import { ExternalLink } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useEffect } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import type { Money } from '../../../common/money.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import { Notice } from '../../kit/components.tsx'
import { Heading, NotFound } from '../../kit/frame.tsx'
import { Loaded, type Loading, Paged } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { office } from '../office.ts'
import { asOperator } from '../session.ts'
import { useView } from '../views.ts'

type Children = { readonly children?: ComponentChildren }

export type Tab = {
  /** The value of `show` in the address. */
  readonly name: string
  readonly text: string
  readonly count?: number | undefined
  readonly content: ComponentChildren
}

type TabsProps = { readonly title: string; readonly tabs: readonly Tab[] }

/** A page that is only tabs. */
export function Tabbed(props: TabsProps) {
  return (
    <>
      <Heading title={props.title} />
      <Tabs {...props} />
    </>
  )
}

/** Parts of a page, each with an address of its own. The first is the default. */
export function Tabs({ title, tabs }: TabsProps) {
  const { path, query } = useLocation()
  const shown = tabs.find(({ name }) => name === query.show) ?? tabs[0]
  return (
    <>
      <nav class="tabs" aria-label={title}>
        {tabs.map(({ name, text, count = 0 }) => (
          <a key={name} href={`${path}?show=${name}`} aria-current={name === shown?.name}>
            {text} {count > 0 && <span class="count">{count}</span>}
          </a>
        ))}
      </nav>
      <div key={shown?.name} class="stack wide">
        {shown?.content}
      </div>
    </>
  )
}

type RowsProps<Value> = {
  /** It is an `li`. */
  readonly row: (value: Value) => ComponentChildren
  readonly empty: ComponentChildren
}

const nextPage = <Value,>(next: string) => asOperator(() => office.nextPage<Value>(next))

type ListProps<Value> = RowsProps<Value> & {
  readonly load: () => Promise<PageBody<Value>>
  /** For what people cause in another window, and then come back to see. */
  readonly reloadsOnReturn?: boolean
}

/** A list that is all of its page. */
export function List<Value>({ load, row, empty, reloadsOnReturn }: ListProps<Value>) {
  const view = useView('', load)
  useEffect(() => {
    if (!reloadsOnReturn) return
    addEventListener('focus', view.reload)
    return () => removeEventListener('focus', view.reload)
  }, [reloadsOnReturn])
  return (
    <Paged from={view} nextPage={nextPage<Value>}>
      {(all) => (all.length === 0 ? empty : <ul class="card lines">{all.map(row)}</ul>)}
    </Paged>
  )
}

/** A list among others, whose first page has come with the rest of its page. */
export function ListCard<Value>(
  props: RowsProps<Value> & Children & { readonly title: string; readonly first: PageBody<Value> },
) {
  const { title, first, row, empty, children } = props
  const from = { value: first, error: undefined, isBusy: false, reload() {} }
  return (
    <Card title={title} action={children}>
      <Paged from={from} nextPage={nextPage<Value>}>
        {(all) =>
          all.length === 0 ? <p class="muted">{empty}</p> : <ul class="lines">{all.map(row)}</ul>
        }
      </Paged>
    </Card>
  )
}

export const whole = <Value,>(items: readonly Value[]): PageBody<Value> => ({ items, next: null })

type EntryProps = Children & {
  readonly picture?: ComponentChildren
  readonly title: ComponentChildren
  /** In small print, below the title. */
  readonly about?: ComponentChildren
  /** At the other side: badges, an amount, buttons. */
  readonly end?: ComponentChildren
}

export function Entry({ picture, title, about, end, children }: EntryProps) {
  return (
    <li class="entry">
      {picture}
      <div>
        <div class="entry-text">
          <div class="entry-title">{title}</div>
          {children}
          {about && <small class="muted">{about}</small>}
        </div>
        {end && <div class="row">{end}</div>}
      </div>
    </li>
  )
}

/** An entry with much to say, whose amount must stay beside its title. */
export function TallEntry({ title, end, children }: Omit<EntryProps, 'picture' | 'about'>) {
  return (
    <li class="entry-text">
      <div class="row spread">
        <div class="entry-title">{title}</div>
        <div class="row">{end}</div>
      </div>
      {children}
    </li>
  )
}

export function Card(
  props: Children & { readonly title: string; readonly action?: ComponentChildren },
) {
  return (
    <section class="card stack" aria-label={props.title}>
      <div class="row spread">
        <h2>{props.title}</h2>
        {props.action}
      </div>
      {props.children}
    </section>
  )
}

/** Leaves out those without a value. */
export function Facts({ of }: { readonly of: Readonly<Record<string, ComponentChildren>> }) {
  const known = Object.entries(of).filter(([, value]) => value)
  return (
    <dl class="facts">
      {known.map(([name, value]) => (
        <div key={name}>
          <dt class="muted">{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  )
}

type Amount = Pick<Money, 'amount'>

type SumsProps = {
  /** Leaves out those that are false. */
  readonly of: Readonly<Record<string, Amount | false>>
  readonly total?: Amount
}

/** Amounts below each other, as on a bill. */
export function Sums({ of, total }: SumsProps) {
  const line = (name: string, amount: Amount | false | undefined) =>
    amount && (
      <div key={name} class={amount === total ? 'total' : undefined}>
        <dt>{name}</dt>
        <dd class="figure">{moneyText(amount)}</dd>
      </div>
    )
  return (
    <dl class="amounts">
      {Object.entries(of).map(([name, amount]) => line(name, amount))}
      {line('Total', total)}
    </dl>
  )
}

type StepProps = {
  readonly title: string
  readonly action?: ComponentChildren
  readonly children: ComponentChildren
}

/** In an `ol` of the class `steps`. */
export function Step({ title, action, children }: StepProps) {
  return (
    <li>
      <div>
        <h3>{title}</h3>
        {children}
        {action && <div class="row">{action}</div>}
      </div>
    </li>
  )
}

type DetailProps<Value> = {
  /** The heading until it is loaded. */
  readonly title: string
  readonly from: Loading<Value>
  readonly children: (value: Value) => ComponentChildren
}

/** The page of one thing, whose id is in the address. */
export function Detail<Value>({ title, from, children }: DetailProps<Value>) {
  if (from.error instanceof ApiProblem && [400, 404].includes(from.error.status))
    return <NotFound />
  return (
    <>
      {from.value === undefined && <Heading title={title} />}
      <Loaded from={from}>{children}</Loaded>
    </>
  )
}

/** What an answer lacks, because a group has not answered. */
export function Missing({ sentences }: { readonly sentences: readonly string[] }) {
  return sentences.length === 0 ? null : <Notice tone="warning">{sentences.join(' ')}</Notice>
}

/** What a user or an operator has written. */
export function Words({ text }: { readonly text: string | null | undefined }) {
  return text ? (
    <q>
      <bdi>{text}</bdi>
    </q>
  ) : null
}

/** A link to another site, which opens beside the office. */
export function Outside({ href, children }: Children & { readonly href: string }) {
  return (
    <a class="button" href={href} target="_blank" rel="noreferrer">
      <ExternalLink size={18} /> {children}
    </a>
  )
}
