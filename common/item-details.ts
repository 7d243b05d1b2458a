/**
 * The descriptive fields of an item, each declared once. REST, gRPC, rows, the feed, import, export,
 * the command line and the consortium all carry them as one record, and take their rules from here.
 *
 * How to add one: "Adding a field to an item" in CONTRIBUTING.md.
 */
import { contentProblem, readContent } from './content.ts'
import { parseRate, percentOf } from './ledger/rates.ts'
import { exemptionIn, exemptions } from './orders/withdrawal.ts'
import { codePointLength, nfc, textProblem, tidyName } from './unicode.ts'

export type DetailRule = {
  /** For the API's documentation, and for the help of the command line. */
  readonly about: string
  readonly example: string
  /** In code points. */
  readonly lengthMax: number
  /** It may have paragraphs. Lists and search results leave it out. */
  readonly isLong?: true
  /** All items of a listing have the same value. */
  readonly isShared?: true
  /** Buyers and other marketplaces do not see it. */
  readonly isPrivate?: true
  /** Variants that are put up together begin with the same value, as they do with the price. */
  readonly isInherited?: true
  /** Only some texts are values. `read` gives the one spelling that is stored, or undefined. */
  readonly form?: { readonly read: (text: string) => string | undefined; readonly problem: string }
  /** What imported files call its column, besides its own name. */
  readonly columns: readonly string[]
}

const exemptionNames = Object.keys(exemptions).join(', ')

const rules = {
  description: {
    about: 'Plain text. An empty line separates paragraphs',
    example: 'Light and waterproof.\n\nMade in Portugal.',
    lengthMax: 10_000,
    isLong: true,
    isShared: true,
    columns: ['long description', 'product description', 'item description', 'details', 'body'],
  },
  barcode: {
    about: 'The code on the package, such as an EAN, UPC or ISBN',
    example: '4006381333931',
    lengthMax: 64,
    isPrivate: true,
    columns: ['ean', 'ean13', 'upc', 'gtin', 'isbn'],
  },
  taxRate: {
    about: 'The tax that the price includes, such as 7%, if not the rate of your legal details',
    example: '7%',
    lengthMax: 10,
    isPrivate: true,
    isInherited: true,
    form: {
      read(text) {
        const ppm = parseRate(text)
        return ppm === undefined ? undefined : `${percentOf(ppm)}%`
      },
      problem: 'must be a percentage from 0 to 100 with at most four decimals, such as 7%',
    },
    columns: ['tax percent', 'tax rate percent', 'vat rate', 'vat percent', 'vat rate percent'],
  },
  content: {
    about:
      'How much it contains, such as 500 g. Buyers then see the price per kilo, litre or metre',
    example: '500 g',
    lengthMax: 24,
    form: { read: readContent, problem: contentProblem },
    columns: ['net content', 'net quantity', 'unit pricing measure'],
  },
  manufacturer: {
    about:
      'Its name, postal address and email. If it is outside the EU, add who is responsible there',
    example: 'Trail Works Lda\nRua do Sol 5, 4000-527 Porto, Portugal\nsafety@trail.example',
    lengthMax: 500,
    isLong: true,
    isShared: true,
    columns: ['manufacturer name'],
  },
  warnings: {
    about: 'Warnings and safety information, as on the product or its package',
    example: 'Not suitable for children under 3 years.',
    lengthMax: 2_000,
    isLong: true,
    isShared: true,
    columns: ['safety warnings', 'safety information'],
  },
  exemption: {
    about: `Why buyers have no right of withdrawal: ${exemptionNames}`,
    example: 'perishable',
    lengthMax: 20,
    isShared: true,
    form: { read: exemptionIn, problem: `must be one of ${exemptionNames}` },
    columns: ['withdrawal exemption'],
  },
} as const satisfies Record<string, DetailRule>

export type DetailName = keyof typeof rules
/** A detail without a value is left out. In an edit, an empty text removes it. */
export type Details = { readonly [Name in DetailName]?: string | undefined }

export const detailRules: Readonly<Record<DetailName, DetailRule>> = rules
export const detailNames = Object.keys(rules) as readonly DetailName[]
export const sharedDetails = detailNames.filter((name) => detailRules[name].isShared)
export const ownDetails = detailNames.filter((name) => !detailRules[name].isShared)
export const inheritedDetails = ownDetails.filter((name) => detailRules[name].isInherited)
/** A variant never takes these from another. */
export const codeDetails = ownDetails.filter((name) => !detailRules[name].isInherited)

/** One entry for each detail, for example the fields of a request. */
export function forEachDetail<Value>(
  make: (name: DetailName, rule: DetailRule) => Value,
): Record<DetailName, Value> {
  const entries = detailNames.map((name) => [name, make(name, detailRules[name])])
  return Object.fromEntries(entries)
}

/** The details that `source` has, without its other fields. Always in the same order. */
export function detailsIn(
  source: Details | null | undefined,
  isWanted: (rule: DetailRule) => boolean = () => true,
): Partial<Record<DetailName, string>> {
  const found: Partial<Record<DetailName, string>> = {}
  for (const name of detailNames) {
    const value = source?.[name]
    if (value !== undefined && isWanted(detailRules[name])) found[name] = value
  }
  return found
}

/** `details` after an edit. */
export function withDetails(details: Details | null, edit: Details | undefined): Details {
  const entries = Object.entries(detailsIn({ ...details, ...detailsIn(edit) }))
  return Object.fromEntries(entries.filter(([, value]) => value !== ''))
}

/** As it is stored. */
export function tidyDetail(name: DetailName, text: string): string {
  const { isLong, form } = detailRules[name]
  return isLong ? tidyParagraphs(text) : (form?.read(tidyName(text)) ?? tidyName(text))
}

/** Lines end with U+000A, and at most one empty line follows another line. */
export function tidyParagraphs(text: string): string {
  // Word processors put soft hyphens and byte order marks into text that people copy from them.
  const lines = text.replace(/[\u00ad\ufeff]/g, '').split(/\r\n?|[\n\u2028\u2029]/)
  return nfc(
    lines
      .map(tidyName)
      .join('\n')
      .replace(/\n{3,}/g, '\n\n')
      .trim(),
  )
}

/** What is wrong with a tidy value, as a message that follows its name. Undefined: nothing. */
export function detailProblem(name: DetailName, text: string): string | undefined {
  const { lengthMax, isLong, form } = detailRules[name]
  if (form && text !== '' && form.read(text) === undefined) return form.problem
  if (codePointLength(text) > lengthMax) return `must be at most ${lengthMax} characters`
  return textProblem(isLong ? text.replaceAll('\n', ' ') : text, 0, lengthMax)
}
