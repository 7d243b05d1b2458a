/** Tells the compiler that a group of `Map.groupBy` always has a first entry. */
interface MapConstructor {
  groupBy<Key, Entry>(
    entries: Iterable<Entry>,
    keyOf: (entry: Entry, index: number) => Key,
  ): Map<Key, [Entry, ...Entry[]]>
}
