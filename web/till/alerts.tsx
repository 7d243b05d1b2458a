/**
 * Makes new and cancelled orders hard to miss: with a banner, the title of the tab and a sound.
 * None of them takes the focus, because a scanner may be typing.
 */
import { Volume2, VolumeX, X } from 'lucide-preact'
import { useEffect } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { orderNumber } from '../../common/stores.ts'
import { unknownCode } from '../../seller/till/codes.ts'
import { isUrgent, noticeText, toPutBackIn, urgentText } from '../../seller/till/notices.ts'
import { isNew, type ShownOrder, type TillView } from '../../seller/till/view.ts'
import { Button, Notice } from '../kit/components.tsx'
import { useAction } from '../kit/loading.tsx'
import { counted, isolated } from '../kit/words.ts'
import { forgetMissed, missed } from './basket.ts'
import { chime, isSoundOn, switchSound } from './chime.ts'
import { act, clockText, toastTrouble, view } from './till.ts'

const REMIND_EVERY_MS = 30_000

function offersText([first, ...others]: readonly ShownOrder[]): string {
  if (first === undefined || others.length > 0) return `${others.length + 1} new orders.`
  const until =
    first.answerBy && !first.isRestored ? ` Answer by ${clockText(first.answerBy)}.` : ''
  return `New order ${orderNumber(first)}.${until}`
}

/** One at a time, the urgent ones first, so that the banner leaves room to sell. */
function NextNotice({ notices }: Pick<TillView['status'], 'notices'>) {
  const { isBusy, run } = useAction(toastTrouble)
  const notice = notices.find(isUrgent) ?? notices[0]
  if (notice === undefined) return null
  const dismiss = () => run(() => act('/v1/dismissals', { ids: [notice.id] }))
  const button = (
    <Button isOff={isBusy} onClick={dismiss}>
      {toPutBackIn(notice).length > 0 ? 'It is put back' : 'OK'}
    </Button>
  )
  return (
    <Notice key={notice.id} tone={isUrgent(notice) ? 'bad' : 'plain'} action={button}>
      {noticeText(notice, isolated)} {notices.length > 1 && <b>(1 of {notices.length})</b>}
    </Notice>
  )
}

export function Banner({ view: { orders, status } }: { readonly view: TillView }) {
  const { path } = useLocation()
  const offers = orders.filter(isNew)
  if (offers.length + status.notices.length === 0 && !missed.value) return null
  const toOrders = (
    <a class="button primary" href="/orders">
      Answer
    </a>
  )
  return (
    <section class="banner stack tight" aria-label="Alerts">
      {offers.length > 0 && (
        <Notice tone="warning" action={path !== '/orders' && toOrders}>
          <strong>{offersText(offers)}</strong>
        </Notice>
      )}
      <NextNotice notices={status.notices} />
      {missed.value && (
        <Notice
          tone="bad"
          action={<Button look="quiet" icon={X} label="Dismiss" onClick={forgetMissed} />}
        >
          {unknownCode(missed.value.code)}
        </Notice>
      )}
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
  const notices = view.value?.status.notices.filter(isUrgent) ?? []
  useTitleAlert(offers.length > 0 ? counted(offers.length, 'new order') : urgentText(notices))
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
