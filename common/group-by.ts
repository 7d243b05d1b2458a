/** Like `Map.groupBy`, but leaves out the entries whose key is undefined. */
export function groupByKnown<Entry, Key>(
  entries: Iterable<Entry>,
  keyOf: (entry: Entry) => Key | undefined,
): Map<Key, [Entry, ...Entry[]]> {
  const groups = Map.groupBy(entries, keyOf)
  groups.delete(undefined)
  return groups as Map<Key, [Entry, ...Entry[]]>
}
