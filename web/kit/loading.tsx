/** Calls to the servers as pages need them: with what to show meanwhile, and when they fail. */
import type { ComponentChildren } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { LruMap } from '../../common/lru-map.ts'
import { isPaused } from '../../roles/api/api-problem.ts'
import type { PageBody } from '../../roles/api/bodies.ts'
import { Button, Notice } from './components.tsx'
import { hasReturned, pagesToReturnTo, shownPages } from './place.ts'
import { problemText } from './words.ts'

export type Loading<Value> = {
  /** Keeps the previous value during a reload. */
  readonly value: Value | undefined
  readonly error: unknown
  readonly isBusy: boolean
  reload(): void
}

const RETRY_IN_PAUSE_MS = 4_000

/**
 * Loads again whenever `key` changes, and until an outage is over. A late answer for an earlier key
 * is dropped.
 */
export function useLoad<Value>(key: string, load: () => Promise<Value>): Loading<Value> {
  const [round, setRound] = useState(0)
  const requestKey = `${round} ${key}`
  const [answer, setAnswer] = useState<{ requestKey?: string; value?: Value; error?: unknown }>({})
  useEffect(() => {
    let isWanted = true
    const attempt = (): void =>
      void load().then(
        (value) => isWanted && setAnswer({ requestKey, value }),
        (error) => {
          if (isWanted) setAnswer({ requestKey, error })
          if (isPaused(error)) setTimeout(() => isWanted && attempt(), RETRY_IN_PAUSE_MS)
        },
      )
    attempt()
    return () => {
      isWanted = false
    }
  }, [requestKey])
  const isBusy = answer.requestKey !== requestKey
  const reload = () => setRound((before) => before + 1)
  return { value: answer.value, error: isBusy ? undefined : answer.error, isBusy, reload }
}

const lastValues = new LruMap<string, unknown>(40)

/**
 * After Back, shows what `name` had last time until the new answer is there. It must name the whole
 * request. Only for what is public, because the values outlast a logout.
 */
export function keptForBack<Value>(name: string, loading: Loading<Value>): Loading<Value> {
  if (!loading.isBusy) lastValues.set(name, loading.value)
  if (!loading.isBusy || !hasReturned()) return loading
  return { ...loading, value: (lastValues.get(name) as Value | undefined) ?? loading.value }
}

type LoadedProps<Value> = {
  readonly from: Loading<Value>
  readonly children: (value: Value) => ComponentChildren
}

export function Loaded<Value>({ from: { value, error, reload }, children }: LoadedProps<Value>) {
  if (value !== undefined) return <>{children(value)}</>
  if (error === undefined) {
    return (
      <p class="loading muted" role="status">
        <span class="spinner" /> Loading …
        <small>This is taking longer than usual. This page keeps trying.</small>
      </p>
    )
  }
  if (isPaused(error)) {
    return (
      <Notice tone="plain">
        This cannot be shown while part of the marketplace is down. This page keeps trying.
      </Notice>
    )
  }
  return (
    <Notice tone="bad" action={<Button onClick={reload}>Try again</Button>}>
      {problemText(error)}
    </Notice>
  )
}

/** Somebody has closed a dialog instead of answering it. That is nothing to report. */
export class Cancelled extends Error {}

/** Something that a button does, one at a time. A failure sets `error`, and calls `onError`. */
export function useAction(onError?: (error: unknown) => void) {
  const [state, setState] = useState<{ isBusy: boolean; error?: unknown }>({ isBusy: false })
  const isRunning = useRef(false)
  async function run(work: () => Promise<unknown>): Promise<void> {
    if (isRunning.current) return
    isRunning.current = true
    setState({ isBusy: true })
    try {
      await work()
      setState({ isBusy: false })
    } catch (error) {
      const hasChanged = !(error instanceof Cancelled)
      setState({ isBusy: false, error: hasChanged ? error : undefined })
      if (hasChanged) onError?.(error)
    }
    isRunning.current = false
  }
  return { isBusy: state.isBusy, error: state.error, run }
}

type PagedProps<Entry> = {
  readonly nextPage: (next: string) => Promise<PageBody<Entry>>
  readonly children: (entries: readonly Entry[]) => ComponentChildren
}

/** A list once its first page is loaded, and a button for its next page. */
export function Paged<Entry>(
  props: PagedProps<Entry> & { readonly from: Loading<PageBody<Entry>> },
) {
  return <Loaded from={props.from}>{(first) => <Pages first={first} {...props} />}</Loaded>
}

/** The first `count` pages of a list. */
type Joined<Entry> = PageBody<Entry> & { readonly count: number }

/** By their first page. So a list that is kept for Back keeps its further pages, too. */
const joinedPages = new WeakMap<object, Joined<unknown>>()

function Pages<Entry>(props: PagedProps<Entry> & { readonly first: PageBody<Entry> }) {
  const { first, nextPage, children } = props
  const loaded = (joinedPages.get(first) ?? { ...first, count: 1 }) as Joined<Entry>
  const [list = ''] = first.next?.split('?') ?? []
  const toReturnTo = pagesToReturnTo()
  const wanted = toReturnTo[list] ?? 1
  // After Back, it loads as many pages as there were. Meanwhile, it does not get shorter.
  const isCatchingUp = loaded.count < wanted && loaded.next !== null
  const shown = useRef(loaded)
  if (!isCatchingUp || shown.current.count <= loaded.count) shown.current = loaded
  const { items, next } = shown.current
  const more = useAction()
  const showMore = () =>
    more.run(async () => {
      if (loaded.next === null) return
      const page = await nextPage(loaded.next)
      const count = loaded.count + 1
      toReturnTo[list] = Math.max(wanted, count)
      joinedPages.set(first, { items: [...loaded.items, ...page.items], next: page.next, count })
    })
  const pageCount = Math.max(wanted, loaded.count)
  useLayoutEffect(() => {
    shownPages.set(list, pageCount)
    return () => void shownPages.delete(list)
  }, [list, pageCount])
  useEffect(() => {
    if (isCatchingUp && !more.isBusy && more.error === undefined) void showMore()
  })
  return (
    <>
      {children(items)}
      {more.error !== undefined && <Notice tone="bad">{problemText(more.error)}</Notice>}
      {next !== null && (
        <div class="row centred">
          <Button isBusy={more.isBusy} onClick={showMore}>
            Show more
          </Button>
        </div>
      )}
    </>
  )
}
