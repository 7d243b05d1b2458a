/**
 * Makes new and cancelled orders hard to miss: with a banner, the title of the tab and a sound.
 * None of them takes the focus, because a scanner may be typing.
 */
import { Volume2, VolumeX } from 'lucide-preact'
import { useEffect } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { orderNumber } from '../../common/stores.ts'
import { noticeText } from '../../till/notices.ts'
import { isNew, type ShownOrder, type TillView } from '../../till/view.ts'
import { Button, Notice } from '../kit/components.tsx'
import { useAction } from '../kit/loading.tsx'
import { counted, isolated } from '../kit/words.ts'
import { chime, isSoundOn, switchSound } from './chime.ts'
import { act, clockText, toastTrouble, view } from './till.ts'

const REMIND_EVERY_MS = 30_000

function offersText([first, ...others]: readonly ShownOrder[]): string {
  if (first === undefined || others.length > 0) return `${others.length + 1} new orders.`
  const until =
    first.answerBy && !first.isRestored ? ` Answer by ${clockText(first.answerBy)}.` : ''
  return `New order ${orderNumber(first)}.${until}`
}

export function Banner({ view: { orders, status } }: { readonly view: TillView }) {
  const { path } = useLocation()
  const { run } = useAction(toastTrouble)
  const offers = orders.filter(isNew)
  if (offers.length + status.notices.length === 0) return null
  const toOrders = (
    <a class="button primary" href="/orders">
      Answer
    </a>
  )
  const dismiss = (id: string) => run(() => act('/v1/dismissals', { ids: [id] }))
  return (
    <section class="banner stack tight" aria-label="Alerts">
      {offers.length > 0 && (
        <Notice tone="warning" action={path !== '/orders' && toOrders}>
          <strong>{offersText(offers)}</strong>
        </Notice>
      )}
      {status.notices.map((notice) => (
        <Notice
          key={notice.id}
          tone="bad"
          action={<Button onClick={() => dismiss(notice.id)}>It is put back</Button>}
        >
          {noticeText(notice, isolated)}
        </Notice>
      ))}
    </section>
  )
}

/** Each page sets its own title, so the words are put before it again after every change. */
function useTitleAlert(words: string): void {
  useEffect(() => {
    if (words === '') return
    const prefix = `● ${words} · `
    const add = (): void => {
      if (!document.title.startsWith(prefix)) document.title = prefix + document.title
    }
    const observer = new MutationObserver(add)
    observer.observe(document.head, { subtree: true, childList: true, characterData: true })
    add()
    return () => {
      observer.disconnect()
      document.title = document.title.replace(prefix, '')
    }
  }, [words])
}

let heard: readonly string[] = []

/** Sounds for each new key, and reminds for as long as there are any. */
function useChime(keys: readonly string[]): void {
  useEffect(() => {
    if (keys.some((key) => !heard.includes(key))) chime()
    heard = keys
    if (keys.length === 0) return
    const timer = setInterval(chime, REMIND_EVERY_MS)
    return () => clearInterval(timer)
  }, [keys.join()])
}

/** It stands in the header, and so outlasts a change of the page. */
export function SoundSwitch() {
  const offers = view.value?.orders.filter(isNew) ?? []
  const notices = view.value?.status.notices ?? []
  const toPutBack = notices.length > 0 ? `${notices.length} to put back` : ''
  useTitleAlert(offers.length > 0 ? counted(offers.length, 'new order') : toPutBack)
  useChime([...offers.map(({ offer }) => `${offer}`), ...notices.map(({ id }) => id)])
  return (
    <Button
      look="quiet"
      icon={isSoundOn.value ? Volume2 : VolumeX}
      label={`Switch the sound ${isSoundOn.value ? 'off' : 'on'}`}
      onClick={switchSound}
    />
  )
}
