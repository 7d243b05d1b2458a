import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { shownTime } from '../../../roles/cli/output.ts'
import { parseUntil, timeWithZone } from './time.ts'

beforeEach(() => void vi.stubEnv('TZ', 'Europe/Berlin'))
afterEach(() => void vi.unstubAllEnvs())

it.each([
  ['2027-01-04 22:30:52', '2027-01-04T21:30:52.000Z'],
  ['2027-07-04 9:05', '2027-07-04T07:05:00.000Z'],
  ['2027-01-04T22:30', '2027-01-04T21:30:00.000Z'],
  ['2027-01-04T22:30:52.682Z', '2027-01-04T22:30:52.682Z'],
  ['2027-01-04T22-30-52.682Z', '2027-01-04T22:30:52.682Z'],
  ['2027-01-04 22:30 UTC', '2027-01-04T22:30:00.000Z'],
  ['2027-01-04T22:30:52,5+05:30', '2027-01-04T17:00:52.500Z'],
  ['2027-01-04 22:30-0800', '2027-01-05T06:30:00.000Z'],
  ['2027-01-04 22:30-08', '2027-01-05T06:30:00.000Z'],
  ['2027-10-31 03:00', '2027-10-31T02:00:00.000Z'],
])('%s means %s', (text, iso) => {
  expect(parseUntil(text)).toBe(Date.parse(iso))
})

it('takes a time as the commands print it, and names its zone', () => {
  const iso = '2027-01-04T21:30:52.000Z'
  expect(parseUntil(shownTime(iso))).toBe(Date.parse(iso))
  expect(timeWithZone(Date.parse(iso))).toBe('2027-01-04 22:30:52 (Europe/Berlin)')
  expect(parseUntil('Now')).toBe('now')
})

it.each(['JST-9', 'UTC+3', ''])('takes a printed time also if TZ="%s" names no zone', (zone) => {
  vi.stubEnv('TZ', zone)
  const iso = '2027-01-04T21:30:52.000Z'
  expect(parseUntil(shownTime(iso))).toBe(Date.parse(iso))
})

it.each([
  '',
  '2027-01-04',
  '22:30',
  '01/04/2027 22:30',
  '1799101852',
  '2027-02-30 12:00',
  '2027-01-04 24:30',
  '2027-01-04 10:30 PM',
  '2027-01-04 22:30 CST',
  '2027-01-04 22:30+25:00',
])('refuses "%s", and shows what to write', (text) => {
  expect(() => parseUntil(text)).toThrow(/needs a date and a time of day.*Europe\/Berlin/s)
})

it('refuses a time that the clocks have skipped or repeated', () => {
  expect(() => parseUntil('2027-03-28 02:30')).toThrow('the clocks went forward')
  expect(() => parseUntil('2027-10-31 02:30')).toThrow(
    /came twice.*--until 2027-10-31T00:30:00.000Z.*--until 2027-10-31T01:30:00.000Z/s,
  )
})
