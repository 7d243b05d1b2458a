/**
 * The order of an address in each country, from Google's address data (libaddressinput, CC BY 4.0).
 * The test of address.ts compares this table with that data.
 *
 * A layout has the name (N), the street (A), the city (C), the state (S) and the postal code (Z).
 * A slash begins a new line. Each layout has all five, also where the data leaves one out, so
 * nothing that a buyer has written is missing on the parcel.
 */

/** Also for the countries of which the data says nothing. */
const usualLayout = 'N/A/ZCS'

const countriesByLayout: Readonly<Record<string, string>> = {
  'N/A/C/S/Z': 'EG IE KR RU UA',
  'N/A/C/SZ': 'CN HK ID JM KP MN PA SC SR TH TV VN',
  'N/A/C/ZS': 'PH',
  'N/A/CS/Z': 'AF AI BR CU FK GB GG GS HN IM IO IQ JE JP KE LK NA PN SD SH SZ TC VG ZA',
  'N/A/CSZ':
    'AE AS AU BB BD BF BH BM BN BS BT CA CC CO CX FM GI GU HM IL JO KH KN KY LB LS MH MM MO MP ' +
    'MT MV MW NF NP NR NZ PK PR PW SA SG SO TW UM US VC VI',
  'N/A/CZ/S': 'IN NG PE',
  'N/A/CZS': 'PG VE',
  'N/A/S/CZ': 'KI LV',
  'N/A/SC/Z': 'CR',
  'N/A/Z/C/S': 'AM',
  'N/A/Z/CS': 'AL EC MU NI OM',
  'N/A/ZC/S': 'AR BY CL CV MY SV UZ',
  'N/A/ZSC': 'RO',
  'N/ACSZ': 'CI',
  'N/CS/A/Z': 'HU',
  'N/S/C/A/Z': 'IR',
  'N/ZACS': 'GN',
  'Z/S/C/A/N': 'KZ',
}

/** In their own scripts, these go from the largest place to the name. In Latin letters they do not. */
const inEastAsianScript: Readonly<Record<string, string>> = {
  'SC/A/N/Z': 'KR',
  'Z/S/C/A/N': 'HK KP',
  'Z/SC/A/N': 'CN JP MO TW',
}
const eastAsianLetter = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u

/** `sample`: some text of the address, which tells its script. */
export function layoutOf(country: string, sample: string): string {
  const findIn = (table: Readonly<Record<string, string>>): string | undefined =>
    Object.entries(table).find(([, countries]) => countries.split(' ').includes(country))?.[0]
  const inOwnScript = eastAsianLetter.test(sample) ? findIn(inEastAsianScript) : undefined
  return inOwnScript ?? findIn(countriesByLayout) ?? usualLayout
}
