/** Keeps what the pages show up to date: after each action, all of it is loaded again. */
import { signal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import { toast } from '../kit/frame.tsx'
import { type Loading, useLoad } from '../kit/loading.tsx'
import { problemText } from '../kit/words.ts'
import { asOperator } from './session.ts'

const rounds = signal(0)

export function reloadViews(): void {
  rounds.value += 1
}

export async function act<Value>(action: () => Promise<Value>): Promise<Value> {
  const value = await asOperator(action)
  reloadViews()
  return value
}

type Seen<Value> = { readonly key: string; readonly round: number; readonly value: Value }

/** If loading it again fails, the last value stays. Otherwise an open form would be lost. */
export function useView<Value>(key: string, load: () => Promise<Value>): Loading<Value> {
  const round = rounds.value
  const last = useRef<Seen<Value> | undefined>(undefined)
  const view = useLoad(`${round} ${key}`, async () => {
    const seen = { key, round, value: await asOperator(load) }
    // A refresh without news gives the same object, so that lists keep their further pages.
    return JSON.stringify(seen) === JSON.stringify(last.current) ? last.current : seen
  })
  last.current = view.value ?? (last.current?.key === key ? last.current : undefined)
  const isStale = view.error !== undefined && last.current !== undefined
  useEffect(() => {
    if (isStale) toast(`This page may be out of date. ${problemText(view.error)}`, 'warning')
  }, [isStale])
  useEffect(() => {
    // An action often removes the button that had the focus.
    if (last.current?.round && document.activeElement === document.body)
      document.querySelector('main')?.focus({ preventScroll: true })
  }, [last.current?.round])
  return { ...view, value: last.current?.value }
}

/** For what changes by itself. Undefined: not at the moment. */
export function useRefresh(view: Loading<unknown>, everyMs: number | undefined): void {
  useEffect(() => {
    if (view.isBusy || everyMs === undefined) return
    const timer = setTimeout(view.reload, everyMs)
    return () => clearTimeout(timer)
  }, [view.isBusy, everyMs])
}
