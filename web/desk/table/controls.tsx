/** What stands around a table: the search field and the filters above it, and its pages below. */
import { ChevronLeft, ChevronRight, Search } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { Button } from '../../kit/components.tsx'
import { cursorIn, type Place } from './place.ts'

/** A line for a SearchField, a Choice and Selects. Only screen readers get their labels. */
export function Toolbar({ children }: { readonly children: ComponentChildren }) {
  return <div class="toolbar row">{children}</div>
}

const TYPING_PAUSE_MS = 250

type SearchProps = {
  readonly label: string
  readonly placeholder: string
  readonly value: string
  readonly maxLength?: number
  readonly onSearch: (text: string) => void
}

/** Searches when the typing pauses, and at Enter, which a barcode scanner sends. */
export function SearchField({ label, placeholder, value, maxLength, onSearch }: SearchProps) {
  const [typed, setTyped] = useState<string>()
  // A filter may change during the pause, and `onSearch` with it.
  const search = useRef(onSearch)
  search.current = onSearch
  function submit(): void {
    if (typed === undefined) return
    search.current(typed)
    setTyped(undefined)
  }
  useEffect(() => {
    const timer = setTimeout(submit, TYPING_PAUSE_MS)
    return () => clearTimeout(timer)
  }, [typed])
  return (
    <div class="table-search">
      <Search size={18} />
      <input
        type="search"
        aria-label={label}
        placeholder={placeholder}
        maxLength={maxLength}
        value={typed ?? value}
        onInput={(event) => setTyped(event.currentTarget.value)}
        onKeyDown={({ key }) => key === 'Enter' && submit()}
      />
    </div>
  )
}

/** A cursor leads only forwards. This has the page from which the seller came to each. */
const cursorBefore = new Map<string, string | undefined>()

type PagerProps = {
  readonly place: Pick<Place<string>, 'cursor' | 'turnTo'>
  /** As in the page's body. */
  readonly next: string | null
  /** `next` is still that of the page before. */
  readonly isBusy?: boolean
}

export function Pager({ place: { cursor, turnTo }, next, isBusy = false }: PagerProps) {
  const following = cursorIn(next)
  if (cursor === undefined && following === undefined) return null
  function turn(to: string | undefined): void {
    turnTo(to)
    scrollTo(0, 0)
  }
  function forwards(): void {
    if (following !== undefined) cursorBefore.set(following, cursor)
    turn(following)
  }
  return (
    <nav class="row centred" aria-label="Pages">
      <Button
        icon={ChevronLeft}
        isOff={cursor === undefined}
        onClick={() => turn(cursorBefore.get(cursor ?? ''))}
      >
        {cursor === undefined || cursorBefore.has(cursor) ? 'Previous' : 'First page'}
      </Button>
      <Button isOff={isBusy || following === undefined} onClick={forwards}>
        Next <ChevronRight size={18} />
      </Button>
    </nav>
  )
}
