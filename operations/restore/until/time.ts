/** Reads the time that follows `--until`, and writes times so that nobody mistakes their zone. */
import { UsageError } from '../../../roles/cli/failures.ts'
import { shownTime } from '../../../roles/cli/output.ts'

/** Unix ms. `now` takes all that the repository has, whatever the clock says. */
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
  if (zone === undefined) return inLocalZone(iso.slice(0, -1), text)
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
function inLocalZone(reading: string, text: string): number {
  const zone = zoneName()
  // Temporal would take a TZ such as JST-9 for UTC. Date gives it a fixed offset, as in our output.
  if (zone === undefined || zone === 'Etc/Unknown') return Date.parse(reading)
  const clock = Temporal.PlainDateTime.from(reading)
  const first = clock.toZonedDateTime(zone, { disambiguation: 'earlier' })
  const second = clock.toZonedDateTime(zone, { disambiguation: 'later' })
  if (first.equals(second)) return first.epochMilliseconds
  if (!first.toPlainDateTime().equals(clock)) {
    throw new UsageError(
      `There was no ${text} in ${zone}, because the clocks went forward. Give another time.`,
    )
  }
  throw new UsageError(`${text} came twice in ${zone}, because the clocks went back. Say which you mean:
  The first:   --until ${new Date(first.epochMilliseconds).toISOString()}
  The second:  --until ${new Date(second.epochMilliseconds).toISOString()}`)
}

const zoneName = (): string | undefined => new Intl.DateTimeFormat().resolvedOptions().timeZone
const localZone = (): string => zoneName() ?? 'UTC'

/** `2027-01-04 22:30:52 (Europe/Berlin)` */
export function timeWithZone(unixMs: number): string {
  return `${shownTime(new Date(unixMs).toISOString())} (${localZone()})`
}
