import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { trackingUrl } from './tracking.ts'

const hostOf = (carrier: string | null, trackingNumber = 'AB123456785GB', country?: string) => {
  const url = trackingUrl({ carrier, trackingNumber }, country)
  return url && new URL(url).host
}

it('a link has the number without its spaces [J26]', () =>
  expect(trackingUrl({ carrier: 'USPS', trackingNumber: '9400 1000 0000 0034 0434' })).toBe(
    'https://tools.usps.com/go/TrackConfirmAction?tLabels=94001000000000340434',
  ))

it.each([
  ['U.P.S. Ground', 'www.ups.com'],
  ['UPS®', 'www.ups.com'],
  ['United States Postal Service', 'tools.usps.com'],
  ['usps_first_class', 'tools.usps.com'],
  ['Fed Ex SmartPost via USPS', 'www.fedex.com'],
  ['Deutsche Post', 'www.deutschepost.de'],
  ['Deutsche Post DHL', 'www.dhl.com'],
  ['Tracked 48 (RoyalMail)', 'www.royalmail.com'],
  ['La Poste – Colissimo', 'www.laposte.fr'],
  ['La Poste Suisse', 'www.post.ch'],
  ['Österreichische Post', 'www.post.at'],
  ['Post NL', 'jouw.postnl.nl'],
  ['DPD (UK)', 'track.dpd.co.uk'],
  ['https://ups.elsewhere.example/?', 'www.ups.com'],
  ['Pickups and Cups', undefined],
  ['constructor', undefined],
  ['Demo Post', undefined],
  [null, undefined],
])('the carrier "%s" leads to %s [J26]', (carrier, host) => expect(hostOf(carrier)).toBe(host))

it('the country tells companies of one name apart', () => {
  const hostsIn = (country: string) =>
    ['DPD', 'Hermes', 'GLS'].map((carrier) => hostOf(carrier, '15501234567890', country))
  expect(hostsIn('GB')).toEqual(['track.dpd.co.uk', 'www.evri.com', 'gls-group.eu'])
  expect(hostsIn('DE')).toEqual(['tracking.dpd.de', 'www.myhermes.de', 'gls-group.eu'])
})

it('a number of UPS needs no carrier', () =>
  expect(hostOf(null, '1z 999 aa1 01 2345 6784')).toBe('www.ups.com'))

it.each([
  '',
  'follows tomorrow',
  '12345678, 12345679',
  '1Z999AA10123456784 1Z999AA10123456785',
  '../../12345678',
  '12345678&next=elsewhere',
  'https://elsewhere.example/12345678',
])('"%s" is no tracking number [J26]', (text) => expect(hostOf('Evri', text)).toBeUndefined())

it('a seller adds only letters and digits to the address of a page [J26]', () =>
  fc.assert(
    fc.property(fc.string({ unit: 'binary', maxLength: 3 }), (odd) => {
      const url = trackingUrl({ carrier: `Evri / ${odd}`, trackingNumber: `1234${odd}5678` })
      if (url) expect(url).toMatch(/^https:\/\/www\.evri\.com\/track\/parcel\/[A-Z\d]+$/)
    }),
  ))
