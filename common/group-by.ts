/** Like `Map.groupBy`, which older browsers lack. Entries without a key are left out. */
export function groupBy<Entry, Key>(
  entries: Iterable<Entry>,
  keyOf: (entry: Entry) => Key | undefined,
): Map<Key, [Entry, ...Entry[]]> {
  const groups = new Map<Key, [Entry, ...Entry[]]>()
  for (const entry of entries) {
    const key = keyOf(entry)
    if (key !== undefined && groups.get(key)?.push(entry) === undefined) groups.set(key, [entry])
  }
  return groups
}
