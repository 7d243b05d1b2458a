/**
 * What a group shows to the audit. A *view* has a record for each key: the rows, and the sums of
 * rows, that must agree with each other. One statement reads a record, so its parts are of the same
 * moment however busy the group is.
 */

export type View = {
  readonly keyType: 'text' | 'bigint'
  /** Queries with one column. Together they give every key that any row refers to. */
  readonly keys: readonly string[]
  /** The SQL of each field of a record. It may use `asked.key`. */
  readonly fields: Readonly<Record<string, string>>
  /** Common table expressions, for what no index finds by key. They run once for many keys. */
  readonly shared?: string
}

export type Views = Readonly<Record<string, View>>

/** For a field: the row of a query, or null. */
export const oneRow = (query: string): string => `(SELECT to_jsonb(found) FROM (${query}) found)`

/** For a field: all rows of a query. It must order them, because replicas are compared. */
export const allRows = (query: string): string =>
  `ARRAY(SELECT to_jsonb(found) FROM (${query}) found)`

/** For a field: the sum of `term`, or 0. `from` may end with a condition. */
export const sumOf = (term: string, from: string): string =>
  `(SELECT coalesce(sum(${term}), 0) FROM ${from})`

const withShared = ({ shared }: View): string => (shared ? `WITH ${shared}` : '')

/** Its parameters: the key after which it begins or an empty text, and the limit. */
export function keysSql(view: View): string {
  const after = view.keyType === 'text' ? '$1' : "coalesce(nullif($1, '')::bigint, -1)"
  const next = view.keys.map(
    (query) => `(SELECT DISTINCT key FROM (${query}) AS listed (key)
                 WHERE key > ${after} ORDER BY key LIMIT $2)`,
  )
  return `${withShared(view)}
    SELECT key::text AS text FROM (${next.join(' UNION ')}) AS next ORDER BY key LIMIT $2`
}

/** Its parameter: the keys. */
export function recordsSql(view: View): string {
  const fields = Object.entries(view.fields).map(([name, sql]) => `'${name}', ${sql}`)
  return `${withShared(view)}
    SELECT jsonb_build_object(${fields.join(', ')})::text AS text
    FROM unnest($1::${view.keyType}[]) WITH ORDINALITY AS asked (key, place) ORDER BY place`
}
