/** What every site has around its pages: the header, the choice of the page, and short messages. */
import { signal } from '@preact/signals'
import { Compass, type LucideIcon, X } from 'lucide-preact'
import { type ComponentChildren, type ComponentType, render } from 'preact'
import { useEffect, useLayoutEffect } from 'preact/hooks'
import { LocationProvider, Route, Router, useLocation } from 'preact-iso/router'
import type { SiteName, SitePath } from '../../common/site-paths.ts'
import { applyBrand, BrandLink, brand } from './brand/brand.tsx'
import { Button, Empty, Notice, type Tone } from './components.tsx'
import { keepPlaces, seekPlace } from './place.ts'
import { problemText } from './words.ts'
import './style.css'
import './components.css'
import './frame.css'

export type SitePage<Path extends string = string> = {
  /** `/items/:id` gives the page the property `id`. */
  readonly path: Path
  readonly page: ComponentType<{ readonly id: string }>
  /** With this, the header links to the page. */
  readonly link?: {
    readonly text: string
    readonly icon: LucideIcon
    readonly count?: () => number
  }
}

/** No list fits this while a path is missing, and the compiler's message names the path. */
type Lacking<Path> = [Path] extends [never] ? unknown : { readonly lacksPageFor: Path }

/** It compiles only if `pages` have exactly the paths of common/site-paths.ts. */
export function pagesOf<Name extends SiteName, Path extends SitePath<Name>>(
  _site: Name,
  pages: readonly SitePage<Path>[] & Lacking<Exclude<SitePath<Name>, NoInfer<Path>>>,
): readonly SitePage[] {
  return pages
}

type Site = {
  /** Follows the name of the marketplace. */
  readonly name?: string
  readonly pages: readonly SitePage[]
  /** In the header, before and after the links. */
  readonly middle?: ComponentChildren
  readonly end?: ComponentChildren
  /** Right below the header, from edge to edge. */
  readonly notice?: ComponentChildren
  /** Above and below every page. */
  readonly banner?: ComponentChildren
  readonly footer?: ComponentChildren
}

export function startSite(site: Site): void {
  try {
    decodeURIComponent(location.pathname)
  } catch {
    // The router would fail at a path such as /items/%.
    history.replaceState(null, '', '/not-found')
  }
  applyBrand(brand.value)
  // What the server has written for those who run no script.
  document.querySelector('.scriptless')?.remove()
  keepPlaces()
  render(
    <LocationProvider>
      <Frame {...site} />
    </LocationProvider>,
    document.body,
  )
}

const content = () => document.querySelector('main')

function onRouteChange(): void {
  // They are about the first page. A browser would share its address in place of the new one.
  const ofFirstPage = 'link[rel="canonical"], script[type="application/ld+json"]'
  for (const element of document.querySelectorAll(ofFirstPage)) element.remove()
  // A screen reader then reads the new page. Whoever types into the header goes on typing.
  if (!(document.activeElement instanceof HTMLInputElement))
    content()?.focus({ preventScroll: true })
}

function Frame({ name, pages, middle, end, notice, banner, footer }: Site) {
  const { path: current, url } = useLocation()
  useLayoutEffect(seekPlace, [url])
  return (
    <>
      <header class="site-header">
        <button type="button" class="button primary skip" onClick={() => content()?.focus()}>
          Skip to content
        </button>
        <div class="wrap">
          <BrandLink siteName={name} />
          {middle}
          <nav aria-label="Main">
            {pages.map(
              ({ path, link }) =>
                link && <NavLink key={path} {...link} path={path} isCurrent={path === current} />,
            )}
          </nav>
          {end}
        </div>
        {notice}
      </header>
      <main class="wrap stack wide" tabIndex={-1}>
        {banner}
        <Router onRouteChange={onRouteChange}>
          {[
            ...pages.map(({ path, page }) => <Route key={path} path={path} component={page} />),
            <Route key="none" default component={NotFound} />,
          ]}
        </Router>
      </main>
      {footer}
      <Toasts />
    </>
  )
}

function NavLink(
  props: NonNullable<SitePage['link']> & { readonly path: string; readonly isCurrent: boolean },
) {
  const { path, text, icon: Icon, isCurrent } = props
  const count = props.count?.() ?? 0
  return (
    <a href={path} aria-current={isCurrent && 'page'}>
      <Icon size={20} />
      <span class="link-text">{text}</span> {count > 0 && <span class="count">{count}</span>}
    </a>
  )
}

export function useTitle(title: string): void {
  const { name } = brand.value
  useEffect(() => {
    document.title = `${title} · ${name}`
  }, [title, name])
}

/** The heading of a page, with buttons beside it. */
export function Heading({
  title,
  children,
}: {
  readonly title: string
  readonly children?: ComponentChildren
}) {
  useTitle(title)
  return (
    <div class="row spread">
      <h1>{title}</h1>
      {children}
    </div>
  )
}

export function NotFound() {
  return (
    <>
      <Heading title="Not found" />
      <Empty icon={Compass} title="Page not found">
        <a class="button primary" href="/">
          Go to the home page
        </a>
      </Empty>
    </>
  )
}

type Toast = {
  readonly id: number
  readonly tone: Tone
  readonly text: string
  readonly subject: string
}

const toasts = signal<readonly Toast[]>([])
const shownMs = 5_000
let lastId = 0

const dismiss = (id: number): void => {
  toasts.value = toasts.value.filter((one) => one.id !== id)
}

/**
 * Says what has just happened, in place of an earlier message with the same `subject`. Bad news
 * stays three times as long.
 */
export function toast(text: string, tone: Tone = 'good', subject: string = text): void {
  lastId += 1
  const id = lastId
  toasts.value = [
    ...toasts.value.filter((one) => one.subject !== subject).slice(-2),
    { id, tone, text, subject },
  ]
  setTimeout(() => dismiss(id), tone === 'bad' ? 3 * shownMs : shownMs)
}

export const toastProblem = (error: unknown): void => toast(problemText(error), 'bad')

function Toasts() {
  return (
    <section class="toasts" aria-label="Messages" aria-live="polite">
      {toasts.value.map(({ id, tone, text }) => (
        <Notice
          key={id}
          tone={tone}
          action={<Button look="quiet" icon={X} label="Dismiss" onClick={() => dismiss(id)} />}
        >
          {text}
        </Notice>
      ))}
    </section>
  )
}
