/** Countries, by their two-letter codes. The list is fixed, because runtimes know different ones. */

/** ISO 3166-1, and XK, which postal services use for Kosovo. */
export const countryCodes: readonly string[] = `
  AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR BS
  BT BV BW BY BZ CA CC CD CF CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE
  EG EH ER ES ET FI FJ FK FM FO FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW GY HK HM
  HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW KY KZ LA LB LC
  LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ MR MS MT MU MV MW MX MY MZ NA
  NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM PN PR PS PT PW PY QA RE RO RS RU RW
  SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TC TD TF TG TH TJ TK TL TM TN TO
  TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS XK YE YT ZA ZM ZW`
  .trim()
  .split(/\s+/)

/** Of an address whose country was a text that nobody could recognise. Its `region` has that text. */
export const UNKNOWN_COUNTRY = 'ZZ'

const known: ReadonlySet<string> = new Set(countryCodes)

export const isCountry = (code: string): boolean => known.has(code)

/** What is wrong with a code in capitals, as a message that follows the name of the field. */
export function countryProblem(code: string): string | undefined {
  if (isCountry(code)) return undefined
  return code === 'UK'
    ? 'must be GB for the United Kingdom'
    : 'must be the two-letter code of a country, as in US'
}

let names: Intl.DisplayNames | undefined

/** In English, for people. Never store it: it depends on the runtime. */
export function countryName(code: string): string {
  names ??= new Intl.DisplayNames('en', { type: 'region' })
  return isCountry(code) ? (names.of(code) ?? code) : code
}
