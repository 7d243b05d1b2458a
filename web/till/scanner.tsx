/**
 * A scanner is a keyboard that types a code and Enter, wherever the focus is. A scan opens the
 * count on the page of the stock, and goes into the basket on all others.
 */
import { useEffect, useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { itemsNamed, itemsWithCode } from '../../seller/till/codes.ts'
import type { Shelf } from '../../seller/till/view.ts'
import { Button, Dialog } from '../kit/components.tsx'
import { addScanned, forgetMissed, missed, scanTaker } from './basket.ts'
import { setCounting } from './stock.tsx'
import { moneyText, view } from './till.ts'

/** After a longer pause, a new code begins. */
const PAUSE_MS = 500

const itemsWith = (code: string): Shelf[] => itemsWithCode(code, view.value?.shelves ?? [])

/** What Enter has ended, if it is a scan. `keys`: what was typed without a pause. */
function codeIn(keys: string, field: HTMLInputElement | undefined): string | undefined {
  if (field === undefined) return keys || undefined
  // The other fields take numbers of up to six digits.
  if (field.type !== 'search') return /^\d{0,6}$/.test(keys) ? undefined : keys
  const typed = field.value.trim()
  const known = [typed, keys].find((code) => code !== '' && itemsWith(code).length > 0)
  const isName = itemsNamed(typed, view.value?.shelves ?? []).length > 0
  return known ?? (isName ? undefined : keys || typed)
}

/** Returns a function that stops it. */
function listenForCodes(onCode: (code: string) => void): () => void {
  let [keys, lastMs] = ['', 0]
  const onKey = (event: KeyboardEvent): void => {
    const { key, target, timeStamp } = event
    const field = target instanceof HTMLInputElement ? target : undefined
    if (timeStamp - lastMs > PAUSE_MS) keys = ''
    // Windows reports AltGr as Ctrl and Alt.
    const isShortcut = event.metaKey || (event.ctrlKey && !event.altKey)
    if (key.length === 1 && !isShortcut && (key !== ' ' || keys !== '')) {
      ;[keys, lastMs] = [keys + key, timeStamp]
      // A blank would press the button that has the focus.
      if (field === undefined) event.preventDefault()
    }
    if (key === 'Backspace') keys = ''
    if (key !== 'Enter') return
    const [code, typed] = [codeIn(keys.trim(), field), keys]
    keys = ''
    if (code === undefined) return
    event.preventDefault()
    event.stopPropagation()
    if (field !== undefined) {
      field.value = field.type === 'search' ? '' : field.value.replace(typed, '')
      field.dispatchEvent(new Event('input', { bubbles: true }))
    }
    onCode(code)
  }
  addEventListener('keydown', onKey, { capture: true })
  return () => removeEventListener('keydown', onKey, { capture: true })
}

export function Scanner() {
  const { path, route } = useLocation()
  /** Codes that several items have. Scanning goes on while the cashier is asked. */
  const [unclear, setUnclear] = useState<readonly string[]>([])
  const take = (shelf: Shelf): void => {
    const { pathname } = location
    if (scanTaker.value) scanTaker.value(shelf)
    else if (pathname === '/stock') setCounting(shelf)
    else {
      addScanned(shelf.itemId)
      if (pathname !== '/') route('/')
    }
  }
  useEffect(
    () =>
      listenForCodes((code) => {
        const [only, other] = itemsWith(code)
        if (only === undefined) missed.value = { code, path: location.pathname }
        else if (other === undefined) take(only)
        else setUnclear((before) => [...before, code])
      }),
    [],
  )
  useEffect(() => {
    // A scan may have come since the page has changed.
    if (missed.value?.path !== location.pathname) forgetMissed()
  }, [path])
  const [code] = unclear
  if (code === undefined) return null
  const next = (): void => setUnclear((before) => before.slice(1))
  return (
    <Dialog key={unclear.length} title={`Which item is ${code}?`} onClose={next}>
      {itemsWith(code).map((shelf) => (
        <Button
          key={shelf.itemId}
          onClick={() => {
            take(shelf)
            next()
          }}
        >
          <bdi>{shelf.name}</bdi> · {moneyText(shelf.price)}
        </Button>
      ))}
    </Dialog>
  )
}
