/** The fields of requests about bank accounts, legal details and statements. */
import { z } from 'zod'
import {
  accountNumberPattern,
  bankCodePattern,
  HOLDER_LENGTH_MAX,
  legalLimits,
} from '../../common/ledger/payouts.ts'
import { isCountry } from '../../common/orders/countries.ts'
import * as field from '../../roles/api/fields.ts'
import { formText, optionalFormText } from '../../roles/api/order-fields.ts'
import { percent } from './money-fields.ts'

/** Banks print numbers in groups, and text that is copied from them has invisible characters. */
const compact = (text: string): string =>
  text
    .normalize('NFKC')
    .replace(/[\s.\p{Pd}\p{Cf}]/gu, '')
    .replace(/[a-z]/g, (letter) => letter.toUpperCase())

/** Norway has the shortest. */
const IBAN_LENGTH_MIN = 15

/** ISO 13616: with its first four characters moved to the end and A = 10, it leaves 1 modulo 97. */
function isIban(number: string): boolean {
  const digits = [...number.slice(4), ...number.slice(0, 4)].map((one) => Number.parseInt(one, 36))
  return number.length >= IBAN_LENGTH_MIN && BigInt(digits.join('')) % 97n === 1n
}

function numberProblem(number: string): string | undefined {
  if (!accountNumberPattern.test(number)) return 'must have 4 to 34 letters and digits'
  const beginsLikeIban = /^[A-Z]{2}\d{2}/.test(number) && isCountry(number.slice(0, 2))
  if (!beginsLikeIban || isIban(number)) return undefined
  return 'is not a valid IBAN. Look for a wrong or missing character'
}

export const newBankAccount = z.strictObject({
  holder: formText([1, HOLDER_LENGTH_MAX], 'Ada Lovelace').refine(
    // The operator opens it in a spreadsheet, which may begin a new cell there.
    (name) => !name.includes(';'),
    { error: 'must not have a semicolon' },
  ),
  number: z
    .string(field.notText)
    .overwrite((text) => compact(text).replace(/^IBAN:?/, ''))
    .refine(...field.without(numberProblem))
    .meta({
      description: 'An IBAN, or the number at its bank. Spaces, dots and hyphens do not count.',
      examples: ['DE89 3704 0044 0532 0130 00'],
    }),
  bankCode: z
    .string(field.notText)
    .overwrite(compact)
    .refine((code) => bankCodePattern.test(code), {
      error: 'must have at most 20 letters and digits',
    })
    .meta({ description: 'A BIC, a routing number or a sort code.', examples: ['COBADEFFXXX'] })
    .default(''),
  password: field.presentPassword,
})

export const newLegalDetails = z.strictObject({
  name: formText([1, legalLimits.name], 'Lovelace Lamps Ltd'),
  addressLines: z
    .array(formText([1, legalLimits.lineLength], '12 Main Street', ', '), {
      error: 'must be a list',
    })
    .min(1, { error: 'must not be empty' })
    .max(legalLimits.lines, { error: `must have at most ${legalLimits.lines} lines` }),
  taxId: optionalFormText(legalLimits.taxId, 'GB123456789'),
  taxPercent: percent.meta({
    description: 'The rate that your prices and postage include. At most four decimals.',
  }),
})

const DAYS_MAX = 366
const DAYS = 30
const notDays = { error: `must be an integer from 1 to ${DAYS_MAX}` }

export const days = z
  .string({ error: 'must be given once' })
  .regex(/^[1-9]\d{0,2}$/, notDays)
  .transform(Number)
  .refine((count) => count <= DAYS_MAX, notDays)
  .meta({ type: 'integer', minimum: 1, maximum: DAYS_MAX, default: DAYS })
  .default(DAYS)
