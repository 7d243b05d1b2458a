/** Keeps what the pages show up to date: after each action, all of it is loaded again. */
import { signal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import { toast } from '../kit/frame.tsx'
import { type Loading, useLoad } from '../kit/loading.tsx'
import { problemText } from '../kit/words.ts'
import { asOperator } from './session.ts'

const actions = signal(0)

/** If loading it again fails, the last value stays. Otherwise an open form would be lost. */
export function useView<Value>(key: string, load: () => Promise<Value>): Loading<Value> {
  const view = useLoad(`${actions.value} ${key}`, async () => ({
    key,
    value: await asOperator(load),
  }))
  const last = useRef(view.value)
  last.current = view.value ?? (last.current?.key === key ? last.current : undefined)
  const isStale = view.error !== undefined && last.current !== undefined
  useEffect(() => {
    if (isStale) toast(`This page may be out of date. ${problemText(view.error)}`, 'warning')
  }, [isStale])
  return { ...view, value: last.current?.value }
}

/** Also one that fails may have changed something, or shows that the page was out of date. */
export function act<Value>(action: () => Promise<Value>): Promise<Value> {
  return asOperator(action).finally(() => {
    actions.value += 1
  })
}

/** For what changes by itself. Undefined: not at the moment. */
export function useRefresh(view: Loading<unknown>, everyMs: number | undefined): void {
  useEffect(() => {
    if (view.isBusy || everyMs === undefined) return
    const timer = setTimeout(view.reload, everyMs)
    return () => clearTimeout(timer)
  }, [view.isBusy, everyMs])
}
