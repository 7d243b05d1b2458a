/**
 * Recognises a country in what people type: a code, or its name in English, in its own language or
 * in a widespread one. The names come from the runtime, so no replica may decide by them.
 */
import { countryCodes } from './countries.ts'

/** ISO 3166-1 alpha-3, in the order of `countryCodes`. */
const longCodes = `
  AND ARE AFG ATG AIA ALB ARM AGO ATA ARG ASM AUT AUS ABW ALA AZE BIH BRB BGD BEL BFA BGR BHR BDI
  BEN BLM BMU BRN BOL BES BRA BHS BTN BVT BWA BLR BLZ CAN CCK COD CAF COG CHE CIV COK CHL CMR CHN
  COL CRI CUB CPV CUW CXR CYP CZE DEU DJI DNK DMA DOM DZA ECU EST EGY ESH ERI ESP ETH FIN FJI FLK
  FSM FRO FRA GAB GBR GRD GEO GUF GGY GHA GIB GRL GMB GIN GLP GNQ GRC SGS GTM GUM GNB GUY HKG HMD
  HND HRV HTI HUN IDN IRL ISR IMN IND IOT IRQ IRN ISL ITA JEY JAM JOR JPN KEN KGZ KHM KIR COM KNA
  PRK KOR KWT CYM KAZ LAO LBN LCA LIE LKA LBR LSO LTU LUX LVA LBY MAR MCO MDA MNE MAF MDG MHL MKD
  MLI MMR MNG MAC MNP MTQ MRT MSR MLT MUS MDV MWI MEX MYS MOZ NAM NCL NER NFK NGA NIC NLD NOR NPL
  NRU NIU NZL OMN PAN PER PYF PNG PHL PAK POL SPM PCN PRI PSE PRT PLW PRY QAT REU ROU SRB RUS RWA
  SAU SLB SYC SDN SWE SGP SHN SVN SJM SVK SLE SMR SEN SOM SUR SSD STP SLV SXM SYR SWZ TCA TCD ATF
  TGO THA TJK TKL TLS TKM TUN TON TUR TTO TUV TWN TZA UKR UGA UMI USA URY UZB VAT VCT VEN VGB VIR
  VNM VUT WLF WSM XKX YEM MYT ZAF ZMB ZWE`
  .trim()
  .split(/\s+/)

/** Common names that runtimes lack, or that only some have. */
const otherNames: Readonly<Record<string, readonly string[]>> = {
  AE: ['UAE'],
  CD: ['Democratic Republic of the Congo', 'DR Congo'],
  CG: ['Republic of the Congo'],
  CI: ['Ivory Coast'],
  CN: ["People's Republic of China"],
  CV: ['Cabo Verde', 'Cape Verde'],
  CZ: ['Czech Republic'],
  EE: ['Eesti Vabariik'],
  GB: ['UK', 'Great Britain', 'England', 'Scotland', 'Wales', 'Northern Ireland'],
  KR: ['Korea', 'Republic of Korea'],
  MM: ['Myanmar', 'Burma'],
  NL: ['Holland'],
  RU: ['Russian Federation'],
  TR: ['Turkey', 'Türkiye'],
  US: ['United States of America', 'America'],
}

const widespread = ['ar', 'de', 'es', 'fr', 'it', 'pt', 'ru', 'zh']

/** Without case, Latin accents, punctuation and an article: `the U.S.A.` is `usa`. */
function keyOf(text: string): string {
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/^\s*the\s|[\u0300-\u036f]/g, '')
    .replaceAll('&', 'and')
    .replace(/\bsaint\b/g, 'st')
    .replace(/[^\p{L}\p{M}\p{N}]/gu, '')
}

type Entry = readonly [key: string, code: string]

function namesIn(
  language: string,
  codes = countryCodes,
  style: 'long' | 'short' = 'long',
): Entry[] {
  const names = new Intl.DisplayNames([language, 'en'], { type: 'region', style })
  return codes.map((code) => [keyOf(names.of(code) ?? code), code])
}

function inEnglish(): Entry[] {
  const given = countryCodes.flatMap((code, place) =>
    [code, longCodes[place] ?? code, ...(otherNames[code] ?? [])].map(
      (name): Entry => [keyOf(name), code],
    ),
  )
  return [...namesIn('en'), ...namesIn('en', countryCodes, 'short'), ...given]
}

/** It leaves out a name that stands for several countries. */
function inOtherLanguages(): Entry[] {
  const languageOf = (region: string): string =>
    new Intl.Locale('und', { region }).maximize().language
  const own = [...Map.groupBy(countryCodes, languageOf)].flatMap(([its, codes]) =>
    namesIn(its, codes),
  )
  const byKey = Map.groupBy([...own, ...widespread.flatMap((one) => namesIn(one))], ([key]) => key)
  return [...byKey.values()].flatMap(([first, ...others]) =>
    others.every(([, code]) => code === first[1]) ? [first] : [],
  )
}

let english: ReadonlyMap<string, string> | undefined
let others: ReadonlyMap<string, string> | undefined

/** Its two-letter code: `USA` is US, and `Eesti` is EE. Undefined: no country is called so. */
export function countryIn(text: string): string | undefined {
  const key = keyOf(text)
  english ??= new Map(inEnglish())
  if (english.has(key)) return english.get(key)
  others ??= new Map(inOtherLanguages())
  return others.get(key)
}
