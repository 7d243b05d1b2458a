/**
 * Back returns to the place in a list. A browser alone cannot do that, because the list is not there
 * yet when it scrolls. Each entry of the history has its place, which also outlasts a reload.
 */
type Place = {
  readonly scrollY: number
  /** How many pages each list showed. */
  readonly pages: Record<string, number>
}

/** Safari allows only about three changes of the history per second. */
const SAVE_AFTER_MS = 350

/** Of the lists that are on the screen. */
export const shownPages = new Map<string, number>()

/** The entry to which Back, Forward or a reload has led, for as long as it is shown. */
let returned: { readonly href: string; readonly place: Place | undefined } | undefined
/** Where to scroll as soon as the page is long enough. */
let targetY: number | undefined
let saving: ReturnType<typeof setTimeout> | undefined

export const hasReturned = (): boolean => returned?.href === location.href

/** How many pages this list had when the visitor left it. The list raises it as it grows. */
export const pagesToReturnTo = (): Record<string, number> =>
  (hasReturned() && returned?.place?.pages) || {}

function save(): void {
  if (targetY !== undefined) return
  const place: Place = { scrollY, pages: Object.fromEntries(shownPages) }
  history.replaceState({ place }, '')
}

function noteReturn(): void {
  clearTimeout(saving)
  const place: Place | undefined = history.state?.place
  returned = { href: location.href, place }
  targetY = place?.scrollY
}

/** Call it when the page of another address has been rendered. */
export function seekPlace(): void {
  if (!hasReturned()) [returned, targetY] = [undefined, undefined]
  if (targetY === undefined) return
  scrollTo(0, targetY)
  // What is still being loaded may stand above the place.
  if (Math.abs(scrollY - targetY) < 2 && !document.querySelector('.loading')) targetY = undefined
}

/** Call it before the router starts, so that these listeners come before its own. */
export function keepPlaces(): void {
  if (history.state !== null) noteReturn()
  addEventListener('popstate', () => {
    noteReturn()
    // If only the fragment differs, the router renders nothing.
    requestAnimationFrame(seekPlace)
  })
  addEventListener('click', (event) => {
    if (event.target instanceof Element && event.target.closest('a')) save()
  })
  addEventListener('scroll', () => {
    clearTimeout(saving)
    saving = setTimeout(save, SAVE_AFTER_MS)
  })
  // Whoever has begun to read must not be carried elsewhere.
  const stay = (): void => {
    targetY = undefined
  }
  for (const type of ['wheel', 'pointerdown', 'keydown']) addEventListener(type, stay)
  new ResizeObserver(seekPlace).observe(document.body)
}
