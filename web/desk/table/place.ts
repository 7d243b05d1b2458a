/**
 * Where the seller is in a list: search, filters, sorting and page. The URL holds all of it, so Back
 * and a reload return there.
 */
import { useEffect } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'

export type Place<Name extends string> = {
  /** As in the URL, so they may be any text. */
  readonly values: Readonly<Record<Name, string>>
  /** Changes with the values, but not with the page. */
  readonly key: string
  /** Undefined on the first page. */
  readonly cursor: string | undefined
  /** Goes to the first page of another list. */
  change(values: Partial<Record<Name, string>>): void
  turnTo(cursor: string | undefined): void
}

const lastUrls = new Map<string, string>()

/** For a link back to the list at `path`: where the seller has left it. */
export const backTo = (path: string): string => lastUrls.get(path) ?? path

/** A value that equals its default is left out of the URL. */
export function usePlace<Name extends string>(defaults: Record<Name, string>): Place<Name> {
  const { path, url, query, route } = useLocation()
  useEffect(() => void lastUrls.set(path, url), [path, url])
  const names = Object.keys(defaults) as Name[]
  const values = { ...defaults }
  for (const name of names) values[name] = query[name] ?? defaults[name]
  function go(wanted: Record<Name, string>, cursor: string | undefined): void {
    const search = new URLSearchParams()
    for (const name of names) if (wanted[name] !== defaults[name]) search.set(name, wanted[name])
    if (cursor !== undefined) search.set('cursor', cursor)
    // Replaces the entry in the history, or Back would go through every letter of a search.
    route(search.size === 0 ? path : `${path}?${search}`, true)
  }
  return {
    values,
    key: JSON.stringify(values),
    cursor: query.cursor || undefined,
    change: (changed) => go({ ...values, ...changed }, undefined),
    turnTo: (cursor) => go(values, cursor),
  }
}

/** `text` if it is the value of an option, and otherwise that of the first one. */
export function oneOf<Value extends string>(
  options: readonly [readonly [Value, string], ...(readonly [Value, string])[]],
  text: string,
): Value {
  return (options.find(([value]) => value === text) ?? options[0])[0]
}

/** The cursor in the `next` of a page. */
export function cursorIn(next: string | null): string | undefined {
  return new URL(next ?? '', location.origin).searchParams.get('cursor') ?? undefined
}
