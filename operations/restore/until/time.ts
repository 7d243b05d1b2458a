/** Reads the time that follows `--until`, and writes times so that nobody mistakes their zone. */
import { DAY_MS } from '../../../common/time.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { shownTime } from '../../../roles/cli/output.ts'

/** Unix ms. `now` takes all that the store has, whatever the clock says. */
export type Until = number | 'now'

const MINUTE_MS = 60_000

/** A backup's name has hyphens instead of the colons. */
const pattern =
  /^(\d{4}-\d\d-\d\d)(?:T| +)(\d\d?)([:-])(\d\d)(?:\3(\d\d)(?:[.,](\d+))?)? *(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?$/i

/** Without a zone, it is the local time, as the commands print it. Throws UsageError. */
export function parseUntil(text: string): Until {
  if (text.trim().toLowerCase() === 'now') return 'now'
  const [, day, hour = '', , minute, second = '00', fraction = '', zone] =
    pattern.exec(text.trim()) ?? []
  const ms = fraction.padEnd(3, '0').slice(0, 3)
  const iso = `${day}T${hour.padStart(2, '0')}:${minute}:${second}.${ms}Z`
  // This also refuses February 30, which Date would turn into a day in March.
  if (new Date(iso).toJSON() !== iso) throw noTime(text)
  if (zone === undefined) return inLocalZone(iso, text)
  const [, sign, hours = 0, minutes = 0] = /^([+-])(\d\d):?(\d\d)?$/.exec(zone) ?? []
  if (Number(hours) > 14 || Number(minutes) > 59) throw noTime(text)
  const offsetMinutes = (sign === '-' ? -1 : 1) * (60 * Number(hours) + Number(minutes))
  return Date.parse(iso) - offsetMinutes * MINUTE_MS
}

function noTime(text: string): UsageError {
  return new UsageError(`--until needs a date and a time of day, and ${JSON.stringify(text)} is not that. Write it like this:
  In this machine's zone, ${localZone()}:  --until '${shownTime(new Date().toISOString())}'
  With a zone:  --until ${new Date().toISOString().slice(0, 19)}Z, or +01:00 instead of the Z
  All that the store has:  --until now`)
}

/** Where the clocks change, a reading of them may mean two moments, or none. */
function inLocalZone(iso: string, text: string): number {
  const readingMs = Date.parse(iso)
  const offsetAt = (unixMs: number): number => new Date(unixMs).getTimezoneOffset() * MINUTE_MS
  const offsets = new Set([offsetAt(readingMs - DAY_MS), offsetAt(readingMs + DAY_MS)])
  const [first, second] = [...offsets]
    .map((offsetMs) => readingMs + offsetMs)
    .filter((unixMs) => unixMs - offsetAt(unixMs) === readingMs)
  if (first === undefined) {
    throw new UsageError(
      `There was no ${text} in ${localZone()}, because the clocks went forward. Give another time.`,
    )
  }
  if (second === undefined) return first
  throw new UsageError(`${text} came twice in ${localZone()}, because the clocks went back. Say which you mean:
  The first:   --until ${new Date(first).toISOString()}
  The second:  --until ${new Date(second).toISOString()}`)
}

const localZone = (): string => new Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC'

/** `2027-01-04 22:30:52 (Europe/Berlin)` */
export function timeWithZone(unixMs: number): string {
  return `${shownTime(new Date(unixMs).toISOString())} (${localZone()})`
}
