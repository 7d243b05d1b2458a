/**
 * Links to the tracking pages of the large carriers. A seller's words only choose among these
 * pages, so no link leads anywhere else. No link has a part of the buyer's address.
 */

const dhl = 'https://www.dhl.com/global-en/home/tracking.html?submit=1&tracking-id='
const dpdUk = 'https://track.dpd.co.uk/search?reference='
const evri = 'https://www.evri.com/track/parcel/'
const hermes = 'https://www.myhermes.de/empfangen/sendungsverfolgung/sendungsinformation#'
const dpd = 'https://tracking.dpd.de/status/en_US/parcel/'
const ups = 'https://www.ups.com/track?tracknum='

/** The number follows the address of the page. Names are in small letters, and without spaces. */
const carriers: readonly (readonly [names: string, page: string])[] = [
  ['australiapost auspost', 'https://auspost.com.au/mypost/track/details/'],
  ['austrianpost osterreichischepost postat', 'https://www.post.at/sv/sendungssuche?snr='],
  ['bpost', 'https://track.bpost.cloud/btr/web/#/search?itemCode='],
  [
    'canadapost postescanada',
    'https://www.canadapost-postescanada.ca/track-reperage/en#/search?searchFor=',
  ],
  ['chronopost', 'https://www.chronopost.fr/tracking-no-cms/suivi-page?listeNumerosLT='],
  ['deutschepost', 'https://www.deutschepost.de/de/s/sendungsverfolgung.html?piececode='],
  ['dhl dhlexpress dhlpaket dhlecommerce deutschepostdhl', dhl],
  ['dpd', dpd],
  ['dpduk', dpdUk],
  ['evri hermesuk', evri],
  ['fedex federalexpress', 'https://www.fedex.com/fedextrack/?trknbr='],
  ['gls', 'https://gls-group.eu/GROUP/en/parcel-tracking?match='],
  ['hermes myhermes', hermes],
  [
    'japanpost',
    'https://trackings.post.japanpost.jp/services/srv/search/direct?locale=en&reqCodeNo1=',
  ],
  ['laposte colissimo', 'https://www.laposte.fr/outils/suivre-vos-envois?code='],
  ['nzpost newzealandpost', 'https://www.nzpost.co.nz/tools/tracking?trackid='],
  ['ontrac', 'https://www.ontrac.com/tracking/?number='],
  ['parcelforce', 'https://www.parcelforce.com/track-trace?trackNumber='],
  ['postnl', 'https://jouw.postnl.nl/track-and-trace/'],
  ['purolator', 'https://www.purolator.com/en/shipping/tracker?searchValue='],
  ['royalmail', 'https://www.royalmail.com/track-your-item#/tracking-results/'],
  [
    'swisspost schweizerischepost lapostesuisse',
    'https://www.post.ch/swisspost-tracking?formattedParcelCodes=',
  ],
  ['ups unitedparcelservice', ups],
  [
    'usps uspostalservice unitedstatespostalservice',
    'https://tools.usps.com/go/TrackConfirmAction?tLabels=',
  ],
]

/** Two companies share each of these names. A parcel for Britain is with the British one. */
const inBritain: Readonly<Record<string, string>> = { [dpd]: dpdUk, [hermes]: evri }

const NAME_WORDS_MAX = 4

/** Of the first carrier that is named in whole words, as in `U.P.S. Ground` or `Fed Ex`. */
function pageOf(carrier: string): string | undefined {
  const plain = carrier.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase()
  const words = plain.match(/\p{L}+/gu) ?? []
  for (const at of words.keys()) {
    for (let count = NAME_WORDS_MAX; count > 0; count--) {
      const name = words.slice(at, at + count).join('')
      const found = carriers.find(([names]) => names.split(' ').includes(name))
      if (found) return found[1]
    }
  }
  return undefined
}

export type Tracking = { readonly carrier: string | null; readonly trackingNumber: string | null }

/**
 * Undefined for other carriers, and for a text that is not one tracking number. `country` is where
 * the parcel goes.
 */
export function trackingUrl(tracking: Tracking, country?: string): string | undefined {
  const number = (tracking.trackingNumber ?? '').replace(/[\s.-]/g, '').toUpperCase()
  // Only letters and digits are left, so nothing needs escaping. USPS has the longest numbers.
  if (!/^(?=.*\d)[A-Z\d]{8,34}$/.test(number)) return undefined
  // No other carrier's numbers can be told from their form.
  const page = pageOf(tracking.carrier ?? '') ?? (/^1Z.{16}$/.test(number) ? ups : undefined)
  if (page === undefined) return undefined
  return ((country === 'GB' && inBritain[page]) || page) + number
}
