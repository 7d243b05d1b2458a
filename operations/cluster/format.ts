/** Formats lists, durations and numbers for the messages of several commands. */
import { plural } from '../../common/plural.ts'
import type { Column } from '../../platform/terminal/table.ts'

/** `member 1`, `members 1, 2 and 3` */
export function formatList(noun: string, items: readonly unknown[]): string {
  const list = new Intl.ListFormat('en-GB').format(items.map(String))
  return `${plural(items.length, noun)} ${list}`
}

/** `25 ms`, `12.4 s`, `3 min` */
export function formatDuration(durationMs: number): string {
  if (durationMs < 1_000) return `${Math.round(durationMs)} ms`
  const seconds = durationMs / 1_000
  return seconds < 100 ? `${seconds.toFixed(1)} s` : `${Math.round(seconds / 60)} min`
}

/** `90 min`, `26 hours`, `3 days` */
export function formatAge(ageMs: number): string {
  const hours = Math.floor(ageMs / 3_600_000)
  if (hours >= 48) return `${Math.floor(hours / 24)} days`
  return hours < 2 ? `${Math.floor(ageMs / 60_000)} min` : `${hours} hours`
}

/** Shows a dash where the number is not known. */
export function numberColumn<Row>(
  title: string,
  value: (row: Row) => number | undefined,
): Column<Row> {
  return { title, value: (row) => String(value(row) ?? '-'), align: 'right' }
}

/** `4 kB`, `270 MB`, `14.2 GB` */
export function formatSize(sizeBytes: number): string {
  if (sizeBytes >= 1e9) return `${(sizeBytes / 1e9).toFixed(1)} GB`
  return sizeBytes >= 1e6 ? `${Math.round(sizeBytes / 1e6)} MB` : `${Math.ceil(sizeBytes / 1e3)} kB`
}
